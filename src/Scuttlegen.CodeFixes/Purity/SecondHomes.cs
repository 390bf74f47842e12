using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;
using Scuttlegen.Analyzers.Usage;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Finds code that puts one object into two places of a state, as <c>state.Leader = state.Players[0]</c> does. A change in place shows in
/// both places, but a copy would reach only one.
/// </summary>
internal sealed class SecondHomes(CopyPlan plan, Compilation compilation)
{
    public bool ExistFor(ITypeSymbol type) => StateTypes.TypesIn(compilation.Assembly.GlobalNamespace)
        .Where(plan.IsState)
        .SelectMany(Sharing.MembersOf)
        .Where(member => Sharing.Reaches(Sharing.TypeOf(member), type))
        .SelectMany(member => References.To(member, compilation, plan.Cancellation))
        .Select(found => StoredIn(found.Use) is { } value ? found.Model.GetOperation(value, plan.Cancellation) : null)
        .OfType<IOperation>()
        .Where(value => Sharing.Same(value.Type, type))
        .GroupBy(static value => Variables.NamedBy(value) ?? (object)value)
        .Any(static stores => stores.Any(store => IsStoredAgain(store, stores) || StaysInItsList(store)));

    private static ExpressionSyntax? StoredIn(ExpressionSyntax holder) => holder.Parent switch
    {
        AssignmentExpressionSyntax assignment when assignment.Left == holder => assignment.Right,
        ElementAccessExpressionSyntax element => StoredIn(element),
        MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax call } access => access.Name.Identifier.Text switch
        {
            "Add" or "TryAdd" or "Insert" or "Enqueue" or "Push" or "SetItem" => call.ArgumentList.Arguments.LastOrDefault()?.Expression,
            var name when CollectionCalls.IsConversion(name) => StoredIn(call),
            _ => null,
        },
        _ => null,
    };

    // Stores in two branches exclude each other. A variable that is assigned again holds another object by then.
    private static bool IsStoredAgain(IOperation store, IEnumerable<IOperation> all) => Variables.Resolve(store) != store
        && store.Syntax.FirstAncestorOrSelf<StatementSyntax>()?.Parent is BlockSyntax block
        && all.Any(other => other.Syntax.SpanStart > store.Syntax.SpanStart && block.Contains(other.Syntax));

    private static bool StaysInItsList(IOperation store)
    {
        var isWrittenBack = store.Syntax.Parent is AssignmentExpressionSyntax { Left: ElementAccessExpressionSyntax }
            || store.Parent?.Parent is IInvocationOperation { TargetMethod.Name: "SetItem" };
        var isMoved = Removes(store.Syntax.FirstAncestorOrSelf<MemberDeclarationSyntax>()!);
        return !isWrittenBack && !isMoved && IsElement(Variables.Resolve(store));
    }

    private static bool Removes(SyntaxNode method) => method.DescendantTokens()
        .Any(static token => token.Text is "Remove" or "RemoveAt" or "RemoveAll" or "RemoveRange" or "Clear" or "Pop" or "Dequeue");

    private static bool IsElement(IOperation value) => value switch
    {
        IPropertyReferenceOperation reference => !Sharing.IsStored(reference.Property) && !reference.Property.IsStatic,
        IInvocationOperation call when call.TargetMethod.DeclaringSyntaxReferences.Any(static code => Removes(code.GetSyntax())) => false,
        IInvocationOperation => Sharing.SourcesOf(value).Any(from => !Sharing.Same(from, value.Type) && Sharing.Reaches(from, value.Type!)),
        _ => value is IArrayElementReferenceOperation or ILocalReferenceOperation { Local.IsForEach: true },
    };
}
