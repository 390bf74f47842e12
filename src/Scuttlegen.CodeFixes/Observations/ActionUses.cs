using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.CodeFixes;

/// <summary>All uses of a positional action and of its members, in its own project and in those that build on it.</summary>
internal sealed class ActionUses
{
    private readonly string? _id;

    // The name of the action, and its aliases.
    private readonly List<string> _names;

    private ActionUses(INamedTypeSymbol action, RecordDeclarationSyntax declaration, SemanticModel model)
    {
        Action = action;
        Declaration = declaration;
        Model = model;
        _id = action.GetDocumentationCommentId();
        _names = [action.Name];
    }

    public INamedTypeSymbol Action { get; }

    public RecordDeclarationSyntax Declaration { get; }

    /// <summary>The model of the file that declares the action.</summary>
    public SemanticModel Model { get; }

    public SeparatedSyntaxList<ParameterSyntax> Parameters => Declaration.ParameterList?.Parameters ?? default;

    /// <summary>Each file that uses the action has one of these words. A <c>new(…)</c> in a dispatch names no type.</summary>
    public string[] Words => [.. _names, "Dispatch", .. Parameters.Select(static parameter => parameter.Identifier.ValueText)];

    /// <summary>The reducers, guards and hooks that take the action.</summary>
    public List<(MethodDeclarationSyntax Method, SemanticModel Model)> Handlers { get; } = [];

    public List<IObjectCreationOperation> Creations { get; } = [];

    /// <summary>The places that name a member of the action.</summary>
    public List<SimpleNameSyntax> MemberUses { get; } = [];

    /// <summary>Whether other code names the type, such as a pattern or inactive code. It would overlook a new action.</summary>
    public bool HasOtherUses { get; private set; }

    /// <summary>Returns <see langword="null"/> unless the action is a record with one declaration in this solution.</summary>
    public static async Task<ActionUses?> FindAsync(INamedTypeSymbol action, Solution solution, CancellationToken cancellation)
    {
        if (action.DeclaringSyntaxReferences.Where(static part => !References.IsGenerated(part.SyntaxTree)).ToList() is not [var only]
            || await only.GetSyntaxAsync(cancellation).ConfigureAwait(false) is not RecordDeclarationSyntax declaration
            || solution.GetDocument(only.SyntaxTree) is not { } document)
            return null;

        var uses = new ActionUses(action, declaration, (await document.GetSemanticModelAsync(cancellation).ConfigureAwait(false))!);
        var home = document.Project.Id;
        foreach (var id in solution.GetProjectDependencyGraph().GetProjectsThatTransitivelyDependOnThisProject(home).Prepend(home))
        {
            var compilation = await solution.GetProject(id)!.GetCompilationAsync(cancellation).ConfigureAwait(false);
            if (compilation is null)
                continue;
            uses._names.AddRange(References.FilesWith(compilation, cancellation, action.Name).SelectMany(uses.AliasesIn));
            foreach (var model in References.FilesWith(compilation, cancellation, uses.Words))
                uses.Read(model, cancellation);
        }

        return uses;
    }

    /// <summary>Each project may have a symbol of its own for the action.</summary>
    public bool IsAction(ISymbol? type) => type?.Name == Action.Name && type.GetDocumentationCommentId() == _id;

    public bool HasHandler(string attribute) =>
        Handlers.Exists(handler => Attributes.Has(handler.Model.GetDeclaredSymbol(handler.Method)!, attribute));

    private IEnumerable<string> AliasesIn(SemanticModel model) => model.SyntaxTree.GetRoot()
        .DescendantNodes(static node => node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax).OfType<UsingDirectiveSyntax>()
        .Select(directive => model.GetDeclaredSymbol(directive))
        .Where(alias => IsAction(alias?.Target))
        .Select(static alias => alias!.Name);

    private static bool IsHandler(IMethodSymbol? method) => method?.GetAttributes()
        .Any(static data => data.AttributeClass?.ContainingNamespace.ToDisplayString() == "Scuttlegen") == true;

    private void Read(SemanticModel model, CancellationToken cancellation)
    {
        var (root, words) = (model.SyntaxTree.GetRoot(cancellation), Words);
        HasOtherUses |= UnseenText.InactiveCodeOf(root).Any(code => _names.Exists(code.Contains));
        foreach (var node in root.DescendantNodes())
        {
            if (node is BaseObjectCreationExpressionSyntax && IsAction(model.GetTypeInfo(node, cancellation).Type))
                ReadCreation(model.GetOperation(node, cancellation));
            else if (node is SimpleNameSyntax name && words.Contains(name.Identifier.ValueText))
                ReadName(name, model, cancellation);
        }
    }

    private void ReadCreation(IOperation? operation)
    {
        if (operation is IObjectCreationOperation creation)
            Creations.Add(creation);
        else
            HasOtherUses = true;
    }

    private void ReadName(SimpleNameSyntax name, SemanticModel model, CancellationToken cancellation)
    {
        var symbol = model.GetSymbolInfo(name, cancellation).Symbol;
        if (IsAction(symbol?.ContainingType) && name.Parent is not NameColonSyntax { Parent: ArgumentSyntax })
            MemberUses.Add(name);
        if (!IsAction(symbol))
            return;

        var user = name.Ancestors().First(static node => node is not NameSyntax);
        if (user is ParameterSyntax { Parent.Parent: MethodDeclarationSyntax method }
            && IsHandler(model.GetDeclaredSymbol(method, cancellation)))
            Handlers.Add((method, model));
        else if (user is not (ObjectCreationExpressionSyntax or UsingDirectiveSyntax or NameEqualsSyntax))
            HasOtherUses = true;
    }
}
