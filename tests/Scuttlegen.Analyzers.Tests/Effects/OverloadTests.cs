using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Language;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Effects;

/// <summary>Finds the platform's overloads and siblings of known members by their signatures, and requires a verdict on each.</summary>
public sealed class OverloadTests
{
    private static readonly Compilation Platform = Programs.Compile();

    private static readonly List<IMethodSymbol> Methods = [.. MethodsIn(Platform.GetCompilationNamespace(Text.ContainingNamespace)!)];

    private static ITypeSymbol Text => Platform.GetSpecialType(SpecialType.System_String);

    [Fact]
    public void Each_overload_that_orders_text_by_default_is_reported()
    {
        var calls = Methods.Where(UsesDefaultComparer).Where(IsPure).Select(CallWithText).ToList();
        var program = Programs.Compile(("Test.cs", $"class Calls {{ void Run() {{ {string.Join('\n', calls)} }} }}"));
        var model = program.GetSemanticModel(program.SyntaxTrees[^1]);
        var cancellation = TestContext.Current.CancellationToken;
        var missed = model.SyntaxTree.GetRoot(cancellation).DescendantNodes().OfType<ExpressionStatementSyntax>()
            .Where(call => !ComparerEffects.Of(model.GetOperation(call.Expression, cancellation)!).Any());

        Assert.True(calls.Count > 100);
        AssertNone(missed.Select(static call => call.ToString()));
    }

    [Fact]
    public void Each_overload_that_leaves_out_a_culture_is_reported_or_known_to_need_none()
    {
        string[] sameInAllCultures = ["Boolean", "Char", "DBNull", "Enum", "Guid"];
        string[] needNone =
        [
            "string.ToString()", "System.TimeSpan.ToString()", "System.Convert.ToBoolean(object?)", "System.Convert.ToBoolean(string?)",
            "System.Convert.ToChar(object?)", "System.Convert.ToChar(string)", "System.Convert.ToString(bool)",
            "System.Convert.ToString(char)", "System.Convert.ToString(string?)",
        ];

        // Writers and interpolated strings are judged by the values that they get.
        var unjudged = Methods.Where(static method => method.MethodKind == MethodKind.Ordinary && LeavesOutCulture(method))
            .Where(static method => !method.Parameters.Any(static parameter => parameter.Name == "handler"))
            .Where(method => !sameInAllCultures.Contains(method.ContainingType.Name))
            .Where(static method => ApiTable.Instance.Judge(method) is { Category: EffectCategory.Pure, WholeType: true });

        AssertNone(unjudged.Select(static method => method.ToDisplayString()).Except(needNone));
    }

    [Fact]
    public void Each_overload_of_a_query_says_whether_the_order_shows()
    {
        string[] keepOrSetOrder =
        [
            "Append", "AsEnumerable", "Cast", "Concat", "CountBy", "DefaultIfEmpty", "Distinct", "Empty", "Except", "FullJoin", "GroupBy",
            "GroupJoin", "InfiniteSequence", "Intersect", "Join", "LeftJoin", "OfType", "Order", "OrderBy", "OrderByDescending",
            "OrderDescending", "Prepend", "Range", "Repeat", "Reverse", "RightJoin", "Select", "SelectMany", "Sequence", "Shuffle",
            "ThenBy", "ThenByDescending", "ToArray", "ToList", "ToLookup", "Union", "Where",
        ];
        var unjudged = Methods.Where(static method => method.ContainingType.Name == nameof(Enumerable))
            .Where(method => PassesIndex(method) || !keepOrSetOrder.Contains(method.Name))
            .Where(static method => !HasFlow(method, ApiFlows.OrderBound | ApiFlows.OrderFree));

        AssertNone(unjudged.Select(static method => method.ToDisplayString()));
    }

    [Fact]
    public void Each_overload_and_sibling_of_a_method_that_changes_a_collection_has_a_flow()
    {
        var ofCollections = Methods.Where(static method => IsMutableCollection(method.ContainingType)).ToList();
        var changing = ofCollections.Where(static one => HasFlow(one, ApiFlows.Mutates)).Select(static one => one.Name).ToHashSet();

        // An instance method without a result changes its receiver by default. Reverse and Split can also be queries.
        var unjudged = ofCollections.Where(method => changing.Contains(method.Name) && (method.IsStatic || !method.ReturnsVoid))
            .Where(static method => method.ReturnType.Name is not ("IEnumerable" or "SpanSplitEnumerator"))
            .Where(static method => IsPure(method) && ApiTable.Instance.FlowOf(method) is null);

        AssertNone(unjudged.Select(static method => method.ToDisplayString()));
    }

    private static void AssertNone(IEnumerable<string> members)
    {
        var list = string.Join('\n', members.Distinct());
        Assert.True(list.Length == 0, $"No verdict on:\n{list}");
    }

    private static IEnumerable<IMethodSymbol> MethodsIn(ISymbol symbol) => symbol switch
    {
        { DeclaredAccessibility: not Accessibility.Public } => [],
        INamespaceSymbol { ContainingNamespace.Name: "System", Name: not ("Collections" or "Linq" or "Numerics" or "Text") } => [],
        INamespaceOrTypeSymbol container => container.GetMembers().SelectMany(MethodsIn),
        IMethodSymbol { MethodKind: MethodKind.Ordinary or MethodKind.Constructor } method => [method],
        _ => [],
    };

    private static bool IsPure(IMethodSymbol method) => ApiTable.Instance.Judge(method)?.Category == EffectCategory.Pure;

    private static bool HasFlow(IMethodSymbol method, ApiFlows flows) => (ApiTable.Instance.FlowOf(method)?.Kinds & flows) > 0;

    private static bool Takes(IMethodSymbol method, string type) => method.Parameters.Any(parameter => parameter.Type.Name == type);

    private static bool LeavesOut(IMethodSymbol method, string type) => !Takes(method, type)
        && method.ContainingType.GetMembers(method.Name).OfType<IMethodSymbol>().Any(other => Takes(other, type));

    private static bool LeavesOutCulture(IMethodSymbol method) => method.ContainingType.GetMembers(method.Name).OfType<IMethodSymbol>()
        .Where(other => other.Parameters.Length == method.Parameters.Length + 1)
        .Select(static other => other.Parameters.Select(static parameter => parameter.Type.Name))
        .Select(static types => types.Where(static type => type is not ("IFormatProvider" or "CultureInfo")))
        .Any(types => types.SequenceEqual(method.Parameters.Select(static parameter => parameter.Type.Name)));

    private static bool PassesIndex(IMethodSymbol method) => method.Parameters.Any(static parameter =>
        parameter.Type is INamedTypeSymbol { DelegateInvokeMethod.Parameters: [_, { Type.SpecialType: SpecialType.System_Int32 }] });

    private static bool IsMutableCollection(INamedTypeSymbol type) => type.Name is "Builder" or "Array" or "Span" or "MemoryExtensions"
        || (type.ContainingType is null && type.ContainingNamespace.Name is "Generic" or "Concurrent" or "ObjectModel");

    private static bool UsesDefaultComparer(IMethodSymbol method)
    {
        // The tables use a comparer only for equality. The interfaces require a comparer, or are asynchronous.
        if (method.ContainingType.Name
            is "Hashtable" or "ListDictionary" or "NameValueCollection" or "IStructuralComparable" or "IOrderedAsyncEnumerable")
            return false;

        var comparesNumbers = method.Name is "Min" or "Max" && method.ReturnType.IsValueType;
        if (comparesNumbers || Takes(method, "Comparison") || Takes(method, "Builder"))
            return false;
        return Takes(method, "IComparer") || LeavesOut(method, "IComparer")
            || method.TypeParameters.Any(static parameter => parameter.ConstraintTypes is [{ Name: "IComparable" }]);
    }

    /// <summary>A call with strings for all type parameters, and <see langword="null"/> for a comparer.</summary>
    private static string CallWithText(IMethodSymbol definition)
    {
        var type = OfText(definition.ContainingType);
        var method = type.GetMembers(definition.Name).OfType<IMethodSymbol>()
            .Single(one => SymbolEqualityComparer.Default.Equals(one.OriginalDefinition, definition));
        var name = method.Name;
        if (method.Arity > 0)
        {
            method = method.Construct([.. Enumerable.Repeat(Text, method.Arity)]);
            name += $"<{string.Join(", ", method.TypeArguments)}>";
        }

        var types = method.Parameters.Select(static one => one.Type.Name == "Array" ? "string[]" : one.Type.ToDisplayString());
        var arguments = string.Join(", ", types.Select(static one => $"default({one})"));
        return method switch
        {
            { MethodKind: MethodKind.Constructor } => $"new {type}({arguments});",
            { IsStatic: true } => $"{type}.{name}({arguments});",
            _ => $"default({type}).{name}({arguments});",
        };
    }

    private static INamedTypeSymbol OfText(INamedTypeSymbol type) => type switch
    {
        { ContainingType: { } outer } => OfText(outer).GetTypeMembers(type.Name).Single(),
        { Arity: 0 } => type,
        _ => type.Construct([.. Enumerable.Repeat(Text, type.Arity)]),
    };
}
