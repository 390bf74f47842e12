using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// A method whose changes of the state all become copies. A helper hands its copy to the caller: as its result, or through <c>ref</c>
/// or <c>out</c> if it has a result already.
/// </summary>
internal sealed class MethodCopy(CopyScope scope)
{
    private BlockSyntax? _body;

    public CopyScope Scope => scope;

    public bool ReturnsInput => scope.IsReducer || (!scope.Method.ReturnsVoid && Results.All(IsInput));

    public bool TakesReference => scope.ChangedInput is not null && !scope.Method.ReturnsVoid && !ReturnsInput;

    private IEnumerable<ExpressionSyntax?> Results => scope.Declaration.Body?
        .DescendantNodes(static node => node is not (ExpressionSyntax or LocalFunctionStatementSyntax))
        .OfType<ReturnStatementSyntax>()
        .Select(static exit => exit.Expression) ?? [scope.Declaration.ExpressionBody!.Expression];

    /// <summary>Walks the method until it has declared every local that its new lines use.</summary>
    public void Rewrite()
    {
        int known;
        do
        {
            known = scope.UsedNames.Count;
            scope.Replacements.Clear();
            scope.Searches.Clear();
            scope.Aliases = Inputs();
            _body = new StatementWalk(scope).RewriteBody(TakesReference);
        }
        while (scope.UsedNames.Count > known && !scope.IsRefused);

        if (scope.ChangedInput is null || ReturnsInput)
            return;
        scope.Require(scope.Method is { MethodKind: MethodKind.Ordinary, IsVirtual: false, IsOverride: false, IsAsync: false });
        scope.Require(scope.ChangedInput is IParameterSymbol { RefKind: RefKind.None } or IMethodSymbol);
        scope.Require(Sharing.TypeOf(scope.ChangedInput).IsReferenceType);
        scope.Require(!ContextRoute.GetsContext(scope.Method) && !Attributes.Has(scope.Method, Attributes.Verifier));
    }

    /// <summary>
    /// Another attempt for a helper such as <c>Deal(game, player)</c>, which changes an element of another input's list. The helper takes
    /// the element's index instead.
    /// </summary>
    public MethodCopy? WithIndexes()
    {
        var other = new CopyScope(scope.Declaration, scope.Model, scope.Plan, scope.Original);
        foreach (var element in scope.ChangedInputs.OfType<IParameterSymbol>())
        {
            var lists = Inputs().Variables.SelectMany(input => ListsOf(input, element.Type)).ToList();
            if (lists is not [var list] || element.NullableAnnotation == NullableAnnotation.Annotated)
                continue;
            other.ChangedInput = list.Variable;
            var index = other.NewName(scope.Declaration, element.Name + "Index");
            other.ElementInputs.Add(element, other.PlaceOf(list.Variable).Dot(list.Member!).At(index));
        }

        return other.ElementInputs.Count == 0 || scope.IsReducer ? null : new MethodCopy(other);
    }

    public NodeEdit Edit()
    {
        var edit = NodeEdit.Of(scope.Original.Declaration, old => WithSignature(WithBody(scope.ElementInputs.Aggregate(old, TakeIndex))));
        var position = scope.Declaration.SpanStart;
        var model = scope.Original.Model;
        if (scope.UsedNames.Any(CollectionCalls.IsConversion))
            edit = edit.With(CollectionTypes.ReferenceTo("ImmutableList", position, model));
        if (scope.UsedNames.Overlaps(["ToList", "ToArray", "Where", "FirstOrDefault", "ElementAtOrDefault"]))
            edit = edit.With(TypeReference.At(position, "System.Linq", nameof(Enumerable), model));
        if (scope.CanUseUpdates && scope.UsedNames.Overlaps(["Update", "UpdateAt", "UpdateExisting"]))
            edit = edit.With(TypeReference.At(position, "Scuttlegen.Extensions", "ImmutableExtensions", model));
        if (scope.UsedNames.Overlaps([nameof(StringComparer), nameof(ArgumentException)]))
            edit = edit.With(TypeReference.StringComparer(position, model));
        return edit;
    }

    private IEnumerable<Place> ListsOf(ISymbol input, ITypeSymbol element) => Sharing.MembersOf(Sharing.TypeOf(input))
        .Select(scope.PlaceOf(input).Dot)
        .Where(list => CollectionCalls.ShapeOf(list.Type) == CollectionShape.List && Sharing.Same(list.At("0").Type, element));

    private static BaseMethodDeclarationSyntax TakeIndex(BaseMethodDeclarationSyntax method, KeyValuePair<IParameterSymbol, Place> element)
    {
        var old = method.ParameterList.Parameters[element.Key.Ordinal];
        return method.ReplaceNode(old, SyntaxFactory.ParseParameterList($"(int {element.Value.Key})").Parameters[0].WithTriviaFrom(old));
    }

    private bool IsInput(ExpressionSyntax? result) => result switch
    {
        WithExpressionSyntax copy => scope.ChangesReplay && IsInput(copy.Expression),
        ThisExpressionSyntax => scope.ChangedInput is IMethodSymbol,
        _ => result is IdentifierNameSyntax && Sharing.Same(scope.SymbolOf(result), scope.ChangedInput),
    };

    private Aliases Inputs()
    {
        var aliases = scope.Method.IsStatic ? Aliases.None : Aliases.None.With(scope.Method, Origin.Unknown(scope.Method));
        foreach (var parameter in scope.Method.Parameters)
        {
            var isAction = scope.IsReducer && parameter.Ordinal > 0;
            aliases = aliases.With(parameter, isAction ? Origin.Unshared : Origin.Unknown(parameter));
        }

        return scope.ElementInputs.Aggregate(aliases, static (all, element) => all.With(element.Key, new Origin(element.Value, [])));
    }

    private BaseMethodDeclarationSyntax WithBody(BaseMethodDeclarationSyntax method) =>
        _body is null
            ? method
            : method.WithExpressionBody(null).WithSemicolonToken(default).WithBody(LongLines.WrapIn(_body, scope.Original.Declaration));

    private BaseMethodDeclarationSyntax WithSignature(BaseMethodDeclarationSyntax declaration)
    {
        if (scope.ChangedInput is not { } input || (ReturnsInput && !scope.Method.ReturnsVoid))
            return declaration;
        var method = (MethodDeclarationSyntax)declaration;
        var type = Sharing.TypeOf(input).ToMinimalDisplayString(scope.Original.Model, scope.Declaration.SpanStart);
        if (!TakesReference)
            return method.WithReturnType(SyntaxFactory.ParseTypeName(type).WithTriviaFrom(method.ReturnType));

        if (input is IMethodSymbol)
        {
            var all = method.ParameterList.Parameters.Select(static old => old.ToString()).Prepend($"out {type} {scope.This.Text}");
            var list = SyntaxFactory.ParseParameterList($"({string.Join(", ", all)})");
            return method.WithParameterList(list.WithTriviaFrom(method.ParameterList));
        }

        var parameter = method.ParameterList.Parameters[((IParameterSymbol)input).Ordinal];
        var keyword = SyntaxFactory.Token(default, SyntaxKind.RefKeyword, [SyntaxFactory.Space]);
        return method.ReplaceNode(parameter, parameter.WithoutTrivia().AddModifiers(keyword).WithTriviaFrom(parameter));
    }
}
