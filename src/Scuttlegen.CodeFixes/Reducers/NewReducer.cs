using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Writes a reducer beside the others of its state, or else in the store. It throws until the user writes its body.</summary>
internal static class NewReducer
{
    public static IEnumerable<Offer> ForAction(SyntaxNode declaration, SemanticModel model, CancellationToken cancellation) =>
        model.GetDeclaredSymbol(declaration, cancellation) is INamedTypeSymbol action
            ? Declarations.StoresIn(model.Compilation).SelectMany(store => OffersFor(action, store, model, cancellation))
            : [];

    public static IEnumerable<Offer> ForCall(SyntaxNode value, SemanticModel model, CancellationToken cancellation)
    {
        if (value.Ancestors().OfType<InvocationExpressionSyntax>().FirstOrDefault(StoreSymbols.IsDispatch) is not { } call)
            return [];

        // The toolkit's actions, such as the edits of a table, get their reducers from the state.
        if (model.GetTypeInfo(value, cancellation).Type is not INamedTypeSymbol { Arity: 0 } action || Namespaces.IsOfToolkit(action))
            return [];
        return StoreSymbols.ReceiverOf(call, model, cancellation) is { } store ? OffersFor(action, store, model, cancellation) : [];
    }

    private static IEnumerable<Offer> OffersFor(ITypeSymbol action, ITypeSymbol store, SemanticModel model, CancellationToken cancellation)
    {
        if (StoreSymbols.StateOf(store) is not { } root || !CanName(store.ContainingAssembly, action))
            yield break;

        var marks = ActionMark.EditsFor(action, model, cancellation).ToList();
        foreach (var state in StatesFor(action, root))
        {
            var sibling = Reducers.In(model.Compilation)
                .Where(reducer => SymbolEqualityComparer.Default.Equals(reducer.ContainingAssembly, store.ContainingAssembly))
                .FirstOrDefault(reducer => SymbolEqualityComparer.Default.Equals(reducer.Parameters[0].Type, state));
            var home = Declarations.Of((ISymbol?)sibling ?? store, cancellation).FirstOrDefault()?
                .FirstAncestorOrSelf<TypeDeclarationSyntax>();
            if (home is null || Declarations.ModelOf(home, model.Compilation) is not { } there)
                continue;

            var title = $"Create reducer of '{state.Name}' for '{action.Name}'";
            yield return new Offer(title, title, FixKind.NeedsChoice, [AddTo(home, state, action, there), .. marks]);
        }
    }

    private static bool CanName(IAssemblySymbol project, ITypeSymbol action) => project.Modules
        .SelectMany(static module => module.ReferencedAssemblies)
        .Append(project.Identity)
        .Contains(action.ContainingAssembly.Identity);

    /// <summary>The root state, and each slice that has a type of its own. Local actions change only local slices.</summary>
    private static IEnumerable<ITypeSymbol> StatesFor(ITypeSymbol action, ITypeSymbol root)
    {
        var isLocal = Attributes.Has(action, Attributes.LocalAction);
        var slices = StoreSymbols.OwnSlicesOf(root)
            .GroupBy(static slice => slice.Type, SymbolEqualityComparer.Default)
            .Where(static ofType => ofType.Count() == 1)
            .Select(static ofType => ofType.First())
            .Where(slice => Attributes.IsLocalSlice(slice) == isLocal)
            .Select(static slice => slice.Type);
        return isLocal
            ? slices
            : slices.Where(static type => type is { IsRecord: true, DeclaringSyntaxReferences.IsEmpty: false }).Prepend(root);
    }

    private static NodeEdit AddTo(TypeDeclarationSyntax home, ITypeSymbol state, ITypeSymbol action, SemanticModel model)
    {
        var position = home.Members.LastOrDefault()?.SpanStart ?? home.SpanStart;
        var attribute = TypeReference.At(position, "Scuttlegen", Attributes.Reducer, model);
        var exception = TypeReference.At(position, "System", nameof(NotImplementedException), model);
        var stateName = state.ToMinimalDisplayString(model, position);
        var actionName = action.ToMinimalDisplayString(model, NullableFlowState.NotNull, position);
        var name = "On" + action.Name;
        for (var number = 2; !model.LookupSymbols(position, name: name).IsEmpty; number++)
            name = $"On{action.Name}{number}";

        var line = Layout.NewLineOf(home.SyntaxTree.GetRoot());
        var indented = $"{line}{Layout.IndentationOf(home)}    ";
        var text = $"[{AttributeMark.Short(attribute.Name)}]{indented}"
            + $"{Visibility.For(state, action)} static {stateName} {name}({stateName} state, {actionName} action) =>{indented}"
            + $"    throw new {exception.Name}();";
        var edit = NodeEdit.Of(home, old => old.Members.Count == 0
            ? InitialStateFix.WithFirstMember(old, text)
            : old.AddMembers(SyntaxFactory.ParseMemberDeclaration($"{indented}{text}{line}")!));
        return edit.With(attribute).With(exception);
    }
}
