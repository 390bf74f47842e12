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
            .SelectMany(method => method.IsGenericMethod ? WithEachNested(method) : [new CrdtOperation(method)]),
        .. ExtensionsOf(type),
    ]);

    public override string ToString() =>
        $"{Method.Name}({string.Join(", ", Method.GetParameters().Select(parameter => parameter.Name))}) {Nested}".TrimEnd();

    private static IEnumerable<CrdtOperation> ExtensionsOf(Type type) =>
        typeof(ContextWriteExtensions).GetMethods(BindingFlags.Public | BindingFlags.Static).OrderBy(method => method.MetadataToken)
            .Where(method => method.ReturnType.GenericTypeArguments[0].Name == type.Name)
            .Select(method => new CrdtOperation(method.MakeGenericMethod(type.GenericTypeArguments)));

    private static IEnumerable<CrdtOperation> WithEachNested(MethodInfo update) =>
        Of(update.DeclaringType!.GenericTypeArguments[1]).Where(nested => nested.IsMutator)
            .Select(nested => new CrdtOperation(update.MakeGenericMethod(nested.Method.ReturnType.GenericTypeArguments[1]), nested));
}
