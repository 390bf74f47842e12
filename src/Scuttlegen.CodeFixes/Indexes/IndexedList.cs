using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Language;
using Scuttlegen.Analyzers.Usage;

namespace Scuttlegen.CodeFixes;

/// <summary>A list in a reducer's state whose items have ids. The reducer's first statement can search it.</summary>
internal sealed class IndexedList(IOperation list, ITypeSymbol idType)
{
    /// <summary>The list's expression, such as <c>state.Board.Cards</c>.</summary>
    public string Path => list.Syntax.ToString();

    public ITypeSymbol IdType => idType;

    public bool HasFindIndex => CanCall("FindIndex");

    public bool NeedsLinq => !HasFindIndex && !CanCall("ToList");

    /// <summary>The list that is given this index; <see langword="null"/> if it cannot be searched by id.</summary>
    public static IndexedList? Of(IOperation index)
    {
        if (index.Parent is not IArgumentOperation { Parent: { } use })
            return null;

        // The id of its first item does not identify a range.
        if (use is IInvocationOperation { TargetMethod.Name: "RemoveRange" })
            return null;

        var list = OriginalOf(use.ChildOperations.First());
        if (!IsPartOfState(list))
            return null;
        if (list.Type is not INamedTypeSymbol { TypeArguments: [{ NullableAnnotation: not NullableAnnotation.Annotated } item] })
            return null;
        if (item.GetMembers("Id") is not [IPropertySymbol { DeclaredAccessibility: Accessibility.Public } id])
            return null;

        return CanReplaceIndex(id.Type) ? new IndexedList(list, id.Type) : null;
    }

    private bool CanCall(string method) =>
        !list.SemanticModel!.LookupSymbols(list.Syntax.SpanStart, list.Type, method, includeReducedExtensionMethods: true).IsEmpty;

    // These types compare by value, and accept no int. With a number as the id, callers that pass an index would still compile.
    private static bool CanReplaceIndex(ITypeSymbol id) => id.IsRecord
        ? id.GetMembers(WellKnownMemberNames.ImplicitConversionName).IsEmpty
        : id.ToDisplayString() is "System.Guid" or "string";

    /// <summary>The list of which a value is a copy in the same order, or else the value itself.</summary>
    private static IOperation OriginalOf(IOperation value) => value switch
    {
        IArgumentOperation argument => OriginalOf(argument.Value),
        IConversionOperation { OperatorMethod: null } conversion => OriginalOf(conversion.Operand),
        IInvocationOperation { TargetMethod.Name: "ToList" or "ToBuilder" } copy
            when copy.ChildOperations.Count == 1 => OriginalOf(copy.ChildOperations.First()),
        ILocalReferenceOperation local when UnusedValueOf(local) is { } initial => OriginalOf(initial),
        _ => value,
    };

    // An earlier use may have sorted the copy.
    private static IOperation? UnusedValueOf(ILocalReferenceOperation local) =>
        UsesOf(local).First() == local ? Locals.OnlyValueOf(local) : null;

    private static bool IsPartOfState(IOperation value) => value switch
    {
        IParameterReferenceOperation { Parameter: { Ordinal: 0, ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Ordinary } } } =>
            !UsesOf(value).Any(Locals.IsWritten),
        IPropertyReferenceOperation { Property.NullableAnnotation: NullableAnnotation.Annotated } => false,
        IPropertyReferenceOperation { Arguments: [], Instance: { } owner } => IsPartOfState(owner),
        _ => false,
    };

    private static IEnumerable<IOperation> UsesOf(IOperation variable) => variable.Root().Descendants()
        .Where(use => SymbolEqualityComparer.Default.Equals(Locals.NamedBy(use), Locals.NamedBy(variable)));
}
