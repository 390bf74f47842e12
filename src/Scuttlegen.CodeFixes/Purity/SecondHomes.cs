using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Finds out whether a state may hold one object in two places, as after <c>state.Leader = state.Players[0]</c>. A change in place shows
/// in both, but a copy would reach only one. Only three kinds of store are safe: of a new object, of one that goes back to its own member,
/// and of one that the method removes from its old place.
/// </summary>
internal sealed class SecondHomes(CopyPlan plan, Compilation compilation)
{
    public bool ExistFor(ITypeSymbol type)
    {
        var stores = StateTypes.TypesIn(compilation.Assembly.GlobalNamespace)
            .Where(plan.IsState)
            .SelectMany(Sharing.MembersOf)
            .Where(member => ObjectSources.Holds(Sharing.TypeOf(member), type))
            .Distinct(SymbolEqualityComparer.Default)
            .SelectMany(StoresIn)
            .SelectMany(store => new ObjectSources(type, plan, compilation).Of(store.Value), static (store, source) => (store, source))
            .ToList();
        return !stores.TrueForAll(static one => IsSafe(one.store, one.source))
            || stores.Where(static one => one.source is { IsNew: true, Local: not null })
                .GroupBy(static one => one.source.Local, static one => one.store, SymbolEqualityComparer.Default)
                .Any(static ofLocal => ofLocal.Any(store => ofLocal.Any(store.IsRepeatedBy)));
    }

    private static bool IsSafe(Store store, ObjectSource source)
    {
        if (source.Member is not { } member)
            return source.IsNew;
        var isAppended = store.Appends || source.IsAppended;
        return (Sharing.Same(member, store.Member) && !isAppended) || IsRemoved(member, store.Value.Syntax);
    }

    private static bool IsRemoved(ISymbol member, SyntaxNode store) => store.FirstAncestorOrSelf<MemberDeclarationSyntax>()!
        .DescendantNodes().OfType<IdentifierNameSyntax>()
        .Where(name => name.Identifier.ValueText == member.Name)
        .Select(static name => name.Parent is MemberAccessExpressionSyntax access && access.Name == name ? access : (ExpressionSyntax)name)
        .Any(use => !IsCollection(member)
            ? use.Parent is AssignmentExpressionSyntax { OperatorToken.Text: "=" } assignment && assignment.Left == use
            : CallsOn(use).Any(Removes));

    private static bool IsCollection(ISymbol member) => CollectionCalls.ShapeOf(Sharing.TypeOf(member)) != CollectionShape.None;

    private static bool Removes(string call) =>
        call.StartsWith("Remove", StringComparison.Ordinal) || call is "Clear" or "Pop" or "Dequeue";

    private static IEnumerable<string> CallsOn(SyntaxNode value) =>
        value.Parent is MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax call } access
            ? CallsOn(call).Prepend(access.Name.Identifier.Text)
            : [];

    private IEnumerable<Store> StoresIn(ISymbol member)
    {
        var assigned =
            from found in References.To(member, compilation, plan.Cancellation)
            let stored = StoredIn(found.Use)
            where stored is not null
            select (Value: found.Model.GetOperation(stored, plan.Cancellation), Appends: stored.Parent is ArgumentSyntax);
        var positional =
            from found in References.CreationsOf(member.ContainingType, compilation, plan.Cancellation)
            from argument in (found.Model.GetOperation(found.Creation, plan.Cancellation) as IObjectCreationOperation)?.Arguments ?? []
            where argument.Parameter?.Name == member.Name
            select (Value: (IOperation?)argument.Value, Appends: false);
        return assigned.Concat(positional).Where(static one => one.Value is not null)
            .Select(one => new Store(member, one.Value!, one.Appends));
    }

    private static ExpressionSyntax? StoredIn(ExpressionSyntax holder) => holder.Parent switch
    {
        AssignmentExpressionSyntax assignment when assignment.Left == holder => Unwrapped(assignment.Right),
        ElementAccessExpressionSyntax element when element.Expression == holder => StoredIn(element),
        MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax { Parent: not MemberAccessExpressionSyntax } call } access
            when ObjectSources.Appends(access.Name.Identifier.Text) && !IsAssignedCopy(call) =>
            call.ArgumentList.Arguments is [.., var last] ? Unwrapped(last.Expression) : null,
        _ => null,
    };

    // In 'Cards = Cards.Add(card)', the assignment is the store.
    private static bool IsAssignedCopy(InvocationExpressionSyntax call) => call.Parent is AssignmentExpressionSyntax or ArgumentSyntax;

    private static ExpressionSyntax Unwrapped(ExpressionSyntax value) => value switch
    {
        ParenthesizedExpressionSyntax inner => Unwrapped(inner.Expression),
        PostfixUnaryExpressionSyntax { OperatorToken.Text: "!" } forgiven => Unwrapped(forgiven.Operand),
        _ => value,
    };

    private sealed record Store(ISymbol Member, IOperation Value, bool Appends)
    {
        private bool WasMoved => IsCollection(Member) && IsRemoved(Member, Value.Syntax);

        // Stores in two branches exclude each other.
        public bool IsRepeatedBy(Store other)
        {
            var (first, second) = (Value.Syntax, other.Value.Syntax);
            if (first == second || (Sharing.Same(Member, other.Member) && !other.Appends) || WasMoved)
                return false;
            if (first.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.Contains(second) != true)
                return true;
            return second.SpanStart > first.SpanStart && first.FirstAncestorOrSelf<StatementSyntax>()?.Parent?.Contains(second) != false;
        }
    }
}
