using System.Collections.Concurrent;
using System.Reflection;
using Scuttlegen.Crdt;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>A public method that changes a CRDT.</summary>
/// <param name="Method">The method.</param>
/// <param name="Nested">What it does to the value under a key, if it takes a function for that.</param>
internal sealed record CrdtOperation(MethodInfo Method, CrdtOperation? Nested = null)
{
    private static readonly ConcurrentDictionary<Type, CrdtOperation[]> Known = new();

    public bool IsMutator => Method.ReturnType.Name == typeof(Mutation<,>).Name;

    public static CrdtOperation[] Of(Type type) => Known.GetOrAdd(type, static type =>
    [
        .. type.GetMethods(BindingFlags.Public | BindingFlags.Instance).OrderBy(method => method.MetadataToken)
            .Where(method => method.ReturnType == type || method.ReturnType.Name == typeof(Mutation<,>).Name)
            .Where(method => method.Name != "Remove" || CanRemove(type))
            .Where(method => !Forwards(method))
            .SelectMany(method => method.IsGenericMethod ? WithEachNested(method) : [new CrdtOperation(method)]),
    ]);

    /// <summary>Whether the type has no removal that it refuses.</summary>
    public static bool CanRemove(Type type)
    {
        if (type.Name != typeof(ORMap<,>).Name)
            return true;
        var empty = type.GetProperty("Empty")!.GetValue(null);
        var failure = Xunit.Record.Exception(() => type.GetMethod("Observe")!.Invoke(empty, ["a"]));
        return failure?.InnerException is not NotSupportedException;
    }

    public override string ToString() =>
        $"{Method.Name}({string.Join(", ", Method.GetParameters().Select(parameter => parameter.Name))}) {Nested}".TrimEnd();

    /// <summary>Of the writes with the context, only those of last-writer-wins values are operations of their own.</summary>
    private static bool Forwards(MethodInfo method) =>
        method.GetParameters().Any(parameter => parameter.ParameterType == typeof(ReplayContext))
        && !method.DeclaringType!.Name.StartsWith("LWW", StringComparison.Ordinal)
        && method.Name != "SetValue";

    private static IEnumerable<CrdtOperation> WithEachNested(MethodInfo update) =>
        from nested in Of(update.DeclaringType!.GenericTypeArguments[1])
        where nested.IsMutator
        select new CrdtOperation(update.MakeGenericMethod(nested.Method.ReturnType.GenericTypeArguments[1]), nested);
}
