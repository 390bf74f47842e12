using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Turns changes in place into changed copies. A method is rewritten whole or not at all, together with the helpers that change its state
/// and their other callers. The classes that are copied become records.
/// </summary>
internal sealed class CopyPlan(Compilation compilation, CancellationToken cancellation)
{
    // Each step binds and walks the method again, while the user waits for the list of fixes.
    private const int MostLowerings = 16;

    private readonly Dictionary<ISymbol, MethodCopy> _copies = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<ISymbol, bool> _heldTwice = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<ISymbol, bool> _comparers = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<ISymbol, string?> _memberComparers = new(SymbolEqualityComparer.Default);
    private readonly List<(IMethodSymbol Caller, IMethodSymbol Helper)> _calls = [];
    private readonly List<MethodCopy> _included = [];
    private readonly List<MethodCopy> _unfinished = [];
    private readonly HashSet<MethodCopy> _recursive = [];

    public CancellationToken Cancellation => cancellation;

    /// <summary>The end of the fix's title: the consequences that the user may not expect.</summary>
    public string Note =>
        (Classes.Any() ? " (copied classes become records, which compare by value)" : "")
        + (ReadOnlyMembers.Any(InitOnly.MayChangeFormat) ? " " + ReplayNote.OfField : "")
        + (_included.Exists(static copy => copy.Scope.ChangesReplay) ? " " + ReplayNote.OfReducer : "");

    /// <summary>The names whose uses could break.</summary>
    public IEnumerable<string> Names =>
        _included.Select(static copy => copy.Scope.Method.Name).Concat(Classes.Select(static type => type.Name));

    private IEnumerable<ISymbol> Members => _included.SelectMany(static copy => copy.Scope.CopiedMembers);

    private IEnumerable<ISymbol> ReadOnlyMembers =>
        _included.SelectMany(copy => copy.Scope.CopiedMembers.Where(member => !CanSet(member, copy.Scope.Method)));

    private IEnumerable<INamedTypeSymbol> Classes =>
        Members.Select(static member => member.ContainingType).Where(static type => type is { IsRecord: false, IsValueType: false });

    /// <summary>Whether the project has the runtime's <c>Update</c> methods. It may have only the analyzers.</summary>
    public bool HasUpdates => compilation.GetTypeByMetadataName("Scuttlegen.Extensions.ImmutableExtensions") is not null;

    /// <summary>A type that could not be copied, because the state may hold one of its objects twice.</summary>
    public ISymbol? HeldTwice => _heldTwice.FirstOrDefault(static known => known.Value).Key;

    /// <summary>Code that would give another result once the copied classes are records.</summary>
    public SyntaxNode? FindComparison() => Classes.Distinct<INamedTypeSymbol>(SymbolEqualityComparer.Default)
        .Select(type => new ReferenceComparisons(type, compilation, cancellation).FindFirst())
        .FirstOrDefault(static comparison => comparison is not null);

    public SemanticModel ModelOf(SyntaxTree tree) => Bodies.For(compilation).ModelOf(tree);

    public bool IsState(ITypeSymbol? type) => StateTypes.For(compilation).Contains(type);

    public bool IsHeldTwice(ITypeSymbol type) =>
        IsState(type) && Cached(_heldTwice, type, () => new SecondHomes(this, compilation).ExistFor(type));

    /// <summary>The <see cref="KeyComparer"/> that a copy of the collection needs, or null if that is not known.</summary>
    public string? ComparerOf(Place collection)
    {
        if (!MayHaveComparer(collection.Type))
            return KeyComparer.Ordinal;
        return collection.Member is { } member
            ? Cached(_memberComparers, member, () => KeyComparer.Of(member, compilation, cancellation))
            : null;
    }

    private bool MayHaveComparer(ITypeSymbol type)
    {
        if (KnownCollections.IsImmutable(type) || !CollectionCalls.HasKeys(type))
            return false;
        return Cached(_comparers, type, () => References.FilesWith(compilation, cancellation, "Comparer").Any(model =>
            model.SyntaxTree.GetRoot(cancellation).DescendantNodes().OfType<ArgumentListSyntax>()
                .Select(static arguments => arguments.Parent).OfType<ExpressionSyntax>()
                .Where(value => Sharing.Same(model.GetTypeInfo(value, cancellation).Type, type))
                .Any(value => FilledCopy.HasOwnComparer(value, model, cancellation))));
    }

    public SyntaxNode? DeclarationOf(ISymbol symbol) =>
        symbol.DeclaringSyntaxReferences is [var reference, ..] && compilation.ContainsSyntaxTree(reference.SyntaxTree)
            ? reference.GetSyntax(cancellation)
            : null;

    public void AddCall(IMethodSymbol caller, IMethodSymbol helper) => _calls.Add((caller, helper));

    public MethodCopy? CopyAround(SyntaxNode node) => node.FirstAncestorOrSelf<BaseMethodDeclarationSyntax>() is { } method
        ? CopyOf(ModelOf(node.SyntaxTree).GetDeclaredSymbol(method, cancellation)!)
        : null;

    public MethodCopy? CopyOf(IMethodSymbol method)
    {
        if (_copies.TryGetValue(method.OriginalDefinition, out var copy))
        {
            if (!_unfinished.Contains(copy))
                return copy;
            _recursive.Add(copy);
            return null;
        }

        if (DeclarationOf(method) is not BaseMethodDeclarationSyntax declaration || declaration is { Body: null, ExpressionBody: null })
            return null;
        var model = ModelOf(declaration.SyntaxTree);
        copy = new MethodCopy(new CopyScope(declaration, model, this));
        var errors = model.GetDiagnostics(declaration.Span, cancellation)
            .RemoveAll(static one => one.DefaultSeverity != DiagnosticSeverity.Error);
        copy.Scope.Require(errors.All(ReadOnlyAssignments.IsError));
        copy.Scope.Require(errors.IsEmpty || ReadOnlyAssignments.IsRunByReducer(method, compilation, cancellation));
        if (copy.Scope.IsRefused)
            return copy;

        copy = RewriteWithObjectsOrIndexes(copy);
        for (var step = 0; step < MostLowerings && copy.Scope.IsRefused; step++)
        {
            if (new Lowering(copy.Scope).Next() is not { } lowered)
                break;
            copy = RewriteWithObjectsOrIndexes(new MethodCopy(lowered));
        }

        return copy;
    }

    private MethodCopy RewriteWithObjectsOrIndexes(MethodCopy copy)
    {
        Rewrite(copy);
        return copy.Scope.IsRefused && copy.WithIndexes() is { } second ? Rewrite(second) : copy;
    }

    private MethodCopy Rewrite(MethodCopy copy)
    {
        _copies[copy.Scope.Method] = copy;
        _unfinished.Add(copy);
        copy.Rewrite();
        _unfinished.Remove(copy);
        copy.Scope.Require(!_recursive.Contains(copy) || copy.Scope.ChangedInput is null);
        return copy;
    }

    /// <summary>Adds a method, and those that must change with it. False if one of them cannot be rewritten.</summary>
    public bool Include(MethodCopy? copy)
    {
        if (copy is not { Scope: { IsRefused: false, HasChanges: true } scope })
            return false;
        if (_included.Contains(copy))
            return true;
        _included.Add(copy);
        var helpers = _calls.Where(call => Sharing.Same(call.Caller, scope.Method)).ToList();
        if (!helpers.TrueForAll(call => Include(CopyOf(call.Helper))))
            return false;
        if (scope.ChangedInput is null)
            return true;

        // Callers that use a reducer's result get the same result as before.
        return References.To(scope.Method, compilation, cancellation)
            .Where(found => !scope.IsReducer || found.Use.Parent?.Parent is ExpressionStatementSyntax)
            .All(found => found.Use.Parent is InvocationExpressionSyntax && IncludeCaller(CopyAround(found.Use), scope.Method));
    }

    /// <summary>Adds the methods that change a member or something below it, as far as they can be rewritten.</summary>
    public bool IncludeWritersOf(ISymbol member) => References.To(member, compilation, cancellation)
        .Select(found => CopyAround(found.Use))
        .Where(copy => copy is { Scope.IsRefused: false } && copy.Scope.CopiedMembers.Contains(member))
        .All(Include);

    /// <summary>The edits, or null if a class cannot become a record.</summary>
    public List<NodeEdit>? Edits()
    {
        var parts = Classes.SelectMany(static type => type.DeclaringSyntaxReferences)
            .Where(static part => !References.IsGenerated(part.SyntaxTree))
            .Select(part => part.GetSyntax(cancellation)).OfType<ClassDeclarationSyntax>().ToList();

        // A record would make properties of a primary constructor's parameters.
        if (parts.Exists(static part => part.ParameterList is not null))
            return null;
        if (FindComparison() is not null)
            return null;
        return
        [
            .. _included.Select(static copy => copy.Edit()),
            .. parts.Select(static part => NodeEdit.Of(part, AsRecord)),
            .. ReadOnlyMembers.Select(member => InitOnly.Open(DeclarationOf(member))).OfType<NodeEdit>(),
        ];
    }

    private bool CanSet(ISymbol member, IMethodSymbol method) => member is IPropertySymbol { SetMethod: { } setter }
        ? compilation.IsSymbolAccessibleWithin(setter, method.ContainingType)
        : member is IFieldSymbol { IsReadOnly: false };

    private bool IncludeCaller(MethodCopy? caller, IMethodSymbol helper) =>
        _calls.Exists(call => Sharing.Same(call.Caller, caller?.Scope.Method) && Sharing.Same(call.Helper.OriginalDefinition, helper))
        && Include(caller);

    private static RecordDeclarationSyntax AsRecord(ClassDeclarationSyntax type) => SyntaxFactory.RecordDeclaration(
        SyntaxKind.RecordDeclaration, type.AttributeLists, type.Modifiers,
        SyntaxFactory.Token(SyntaxKind.RecordKeyword).WithTriviaFrom(type.Keyword), default, type.Identifier, type.TypeParameterList,
        null, type.BaseList, type.ConstraintClauses, type.OpenBraceToken, type.Members, type.CloseBraceToken, type.SemicolonToken);

    private static TValue Cached<TKey, TValue>(Dictionary<TKey, TValue> known, TKey key, Func<TValue> compute)
    {
        if (!known.ContainsKey(key))
            known.Add(key, compute());
        return known[key];
    }
}
