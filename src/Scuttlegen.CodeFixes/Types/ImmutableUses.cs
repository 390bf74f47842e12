using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.CodeFixes;

/// <summary>Adapts the code around a member whose collection becomes immutable: its new values, and its readers.</summary>
internal sealed class ImmutableUses(ISymbol member, string comparer, SemanticModel model, CancellationToken cancellation)
{
    private readonly HashSet<ISymbol> _holders = new(SymbolEqualityComparer.Default) { member };
    private readonly HashSet<SyntaxNode> _values = [];
    private readonly List<NodeEdit> _edits = [];
    private bool _isRefused;

    /// <summary>The edits of one file, or null if it would lose a comparer or a change.</summary>
    public List<NodeEdit>? Edits(IEnumerable<ExpressionSyntax> values)
    {
        var nodes = model.SyntaxTree.GetRoot(cancellation).DescendantNodes().ToList();
        nodes.ForEach(FindLocal);
        var ofLocals = nodes.OfType<AssignmentExpressionSyntax>()
            .Where(assignment => SymbolOf(assignment.Left) is ILocalSymbol && IsHeld(assignment.Left))
            .Select(static assignment => assignment.Right);
        foreach (var value in values.Concat(ofLocals))
            Convert(value);
        foreach (var use in nodes.OfType<ExpressionSyntax>().Where(IsHeld))
            AdaptReader(use);
        return _isRefused ? null : _edits;
    }

    private ISymbol? SymbolOf(SyntaxNode node) => model.GetSymbolInfo(node, cancellation).Symbol;

    /// <summary>Whether the expression is the member's collection or one inside it, so that its type changes too.</summary>
    private bool IsHeld(ExpressionSyntax value) =>
        IsBelowMember(value) && CollectionTypes.Immutable.NewNameOf(model.GetTypeInfo(value, cancellation).Type) is not null;

    private bool IsBelowMember(ExpressionSyntax value) => value switch
    {
        ElementAccessExpressionSyntax element => IsBelowMember(element.Expression),
        MemberAccessExpressionSyntax access => IsBelowMember(access.Name),
        IdentifierNameSyntax name =>
            _holders.Any(holder => holder.Name == name.Identifier.ValueText && Sharing.Same(SymbolOf(name), holder)),
        _ => false,
    };

    private void FindLocal(SyntaxNode node)
    {
        switch (node)
        {
            case VariableDeclarationSyntax { Parent: StatementSyntax, Variables: [{ Initializer.Value: var value } variable] } declaration
                when IsHeld(value):
                _holders.Add(model.GetDeclaredSymbol(variable, cancellation)!);
                _edits.Add(NodeEdit.Of(declaration.Type, static old => SyntaxFactory.ParseTypeName("var").WithTriviaFrom(old)));
                break;
            case DeclarationExpressionSyntax { Designation: SingleVariableDesignationSyntax variable, Parent.Parent.Parent: var call }
                when call is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access } && IsHeld(access.Expression):
                _holders.Add(model.GetDeclaredSymbol(variable, cancellation)!);
                break;
        }
    }

    private void Convert(ExpressionSyntax value)
    {
        // new Game { Deck = { 1, 2 } } adds to the member's first value.
        var addsElements = value is InitializerExpressionSyntax { Parent: AssignmentExpressionSyntax };
        _isRefused |= addsElements && !BeginsAsEmptyList();
        var type = addsElements ? Sharing.TypeOf(member) : model.GetTypeInfo(value, cancellation).ConvertedType;
        if (!_values.Add(value) || IsHeld(value) || CollectionTypes.Immutable.NewNameOf(type) is not { } name)
            return;
        if (value is LiteralExpressionSyntax or AssignmentExpressionSyntax)
            return;
        var keys = Sharing.Same(type, Sharing.TypeOf(member)) ? comparer : KeyComparer.Ordinal;
        _isRefused |= keys == KeyComparer.Ordinal
            ? FilledCopy.HasOwnComparer(value, model, cancellation)
            : KeyComparer.Of(value, model, cancellation) != keys;

        var isStack = type!.Name == "Stack";
        var call = FilledCopy.ChangeIn(value, isStack);
        if (CollectionTypes.Immutable.ChangesArgumentsOf(type))
            ConvertElements(call ?? value, CollectionTypes.ArgumentsOf(type).Last());
        if (call is not null && IsHeld(FilledCopy.OriginalOf(call)!))
        {
            _edits.Add(NodeEdit.Of(value, old => FilledCopy.Shorten(old, isStack)));
            return;
        }

        var creation = new CollectionCreation(name, type, CollectionTypes.Immutable) { Comparer = keys };
        if ((creation.EditOf(value, model, cancellation) ?? FilledCopy.EditOf(value, member, creation, model, cancellation)) is { } edit)
            _edits.Add(edit);
    }

    private bool BeginsAsEmptyList()
    {
        var declaration = member.DeclaringSyntaxReferences[0].GetSyntax(cancellation);
        var first = declaration.ChildNodes().OfType<EqualsValueClauseSyntax>().FirstOrDefault()?.Value;
        return member.ContainingType.InstanceConstructors.All(static constructor => constructor.IsImplicitlyDeclared)
            && first is CollectionExpressionSyntax { Elements.Count: 0 }
                or BaseObjectCreationExpressionSyntax { ArgumentList.Arguments.Count: 0, Initializer: null };
    }

    private void ConvertElements(ExpressionSyntax value, ITypeSymbol type)
    {
        bool IsElement(SyntaxNode node) => node is ExpressionSyntax
            && Sharing.Same(model.GetTypeInfo(node, cancellation).ConvertedType, type)
            && node.Parent switch
            {
                AssignmentExpressionSyntax entry => entry.Right == node,
                var parent => parent is ArgumentSyntax or InitializerExpressionSyntax or ExpressionElementSyntax or LambdaExpressionSyntax,
            };

        foreach (var element in value.DescendantNodes(node => !IsElement(node)).Where(IsElement))
            Convert((ExpressionSyntax)element);
    }

    private void AdaptReader(ExpressionSyntax use)
    {
        var call = (use.Parent as MemberAccessExpressionSyntax)?.Parent as InvocationExpressionSyntax;
        if (call is not null && SymbolOf(call) is IMethodSymbol method)
        {
            _isRefused |= CollectionCalls.Changes(method);
            if (method.Name == "Peek")
                _edits.Add(NodeEdit.Of(call, FirstElement));
            if (IsConversionForKey(call, method))
                _edits.Add(NodeEdit.Of(call, static old => ((MemberAccessExpressionSyntax)old.Expression).Expression));
        }
        else if (!_values.Contains(use) && NeedsCopy(model.GetOperation(use, cancellation)))
        {
            var isArray = use.Parent is ArgumentSyntax && model.GetTypeInfo(use, cancellation).Type is IArrayTypeSymbol;
            var copy = isArray ? $"{use}.ToArray()" : $"[.. {use}]";
            _edits.Add(NodeEdit.Of(use, old => SyntaxFactory.ParseExpression(copy).WithTriviaFrom(old)));
        }
    }

    // CollectionCopy wrote this conversion, because a Dictionary has no TryGetKey.
    private bool IsConversionForKey(InvocationExpressionSyntax call, IMethodSymbol method) => CollectionCalls.IsConversion(method.Name)
        && call.Parent is MemberAccessExpressionSyntax { Name.Identifier.Text: "TryGetKey" }
        && call.ArgumentList.Arguments.ToString() == $"StringComparer.{comparer}";

    // The receiver keeps its mutable type: a method that only reads, or another member of a changed copy.
    private bool NeedsCopy(IOperation? use) => use?.Parent switch
    {
        IArgumentOperation { Parameter: { DeclaringSyntaxReferences.IsEmpty: true } parameter } =>
            parameter.OriginalDefinition.Type is IArrayTypeSymbol
            && (parameter.ContainingType.Name == nameof(String)
                || parameter.ContainingSymbol.Name is "IndexOf" or "Exists" or "TrueForAll"),
        IArgumentOperation { Parameter: { } parameter } => CollectionCalls.OnlyReads(parameter, model.Compilation, cancellation),
        ISimpleAssignmentOperation { Parent.Parent: IWithOperation } entry => entry.Value == use && use.Type!.Name != "Stack",
        _ => false,
    };

    private static ExpressionSyntax FirstElement(InvocationExpressionSyntax peek) =>
        SyntaxFactory.ParseExpression($"{((MemberAccessExpressionSyntax)peek.Expression).Expression}[0]").WithTriviaFrom(peek);
}
