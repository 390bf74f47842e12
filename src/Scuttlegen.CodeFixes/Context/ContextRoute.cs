using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Brings a <c>ReplayContext</c> from reducers and guards to the methods that they call, as a last parameter.</summary>
internal sealed class ContextRoute(Compilation compilation, CancellationToken cancellation)
{
    private readonly Dictionary<MethodDeclarationSyntax, ContextParameter?> _parameters = [];
    private readonly List<NodeEdit> _edits = [];
    private readonly List<string> _changed = [];

    /// <summary>An offer of <paramref name="edits"/>, and of those that bring the context to all places that were asked for.</summary>
    public Offer OfferOf(string title, string key, FixKind kind, IEnumerable<NodeEdit> edits, params string[] mustCompile) =>
        new(title, key, kind, [.. edits, .. _edits]) { MustCompile = [.. mustCompile, .. _changed] };

    /// <summary>
    /// The name that the context has at a place, after the edits. <see langword="null"/> if other code leads there too: that has no context
    /// to pass.
    /// </summary>
    public string? NameAt(ExpressionSyntax place, SemanticModel model)
    {
        if (MethodAround(place) is not { } method || model.GetDeclaredSymbol(method, cancellation) is not { } symbol)
            return null;
        if (!_parameters.TryGetValue(method, out var parameter))
        {
            // Noted first, because the method may be among its own callers.
            _parameters[method] = parameter = ContextParameter.For(method, model, cancellation, isHelper: !GetsContext(symbol));
            if (parameter is { Exists: false } && !Add(parameter, method, symbol))
                _parameters[method] = parameter = null;
        }

        if (parameter is null || !parameter.IsVisibleAt(place, model))
            return null;
        _edits.AddRange(Unstatic.Around(place, model, cancellation).Select(static function => new NodeEdit(function, Unstatic.Edit)));
        return parameter.Name;
    }

    /// <summary>Whether calls lead from a reducer or a guard to the place.</summary>
    public bool IsReached(SyntaxNode place, SemanticModel model) => IsReached(place, model, []);

    /// <summary>Whether stores call the method, and pass it a context if it takes one.</summary>
    public static bool GetsContext(IMethodSymbol method) => method.GetAttributes()
        .Any(static data => data.Is(Attributes.Reducer) || data.Is(Attributes.Guard));

    private static MethodDeclarationSyntax? MethodAround(SyntaxNode place) =>
        place.FirstAncestorOrSelf<MemberDeclarationSyntax>() as MethodDeclarationSyntax;

    private bool IsReached(SyntaxNode place, SemanticModel model, HashSet<MethodDeclarationSyntax> seen) =>
        MethodAround(place) is { } method && seen.Add(method) && model.GetDeclaredSymbol(method, cancellation) is { } symbol
        && (GetsContext(symbol) || References.To(symbol, compilation, cancellation).Any(found => IsReached(found.Use, found.Model, seen)));

    private bool Add(ContextParameter parameter, MethodDeclarationSyntax method, IMethodSymbol symbol)
    {
        var uses = References.To(symbol, compilation, cancellation).ToList();
        if (uses.Count == 0 && !GetsContext(symbol))
            return false;
        foreach (var (use, model) in uses)
        {
            if (use.Parent is not InvocationExpressionSyntax call || NameAt(call, model) is not { } name)
                return false;
            _edits.Add(NodeEdit.Of(call, current => parameter.Pass(current, name)));
        }

        ImmutableArray<string> usings = parameter.NeedsUsing ? ["Scuttlegen"] : [];
        _edits.Add(NodeEdit.Of(method, parameter.AddTo) with { Usings = usings });
        _changed.Add(symbol.Name);
        return true;
    }
}
