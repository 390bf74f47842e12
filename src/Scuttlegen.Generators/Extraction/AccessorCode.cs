using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Generators.Extraction;

/// <summary>What a property's accessors do, as far as their syntax and the names of the type's members show it.</summary>
internal sealed class AccessorCode
{
    /// <summary>The name under which accessors reach the backing field of their own property.</summary>
    public const string OwnField = "field";

    /// <summary>The name that stands for the property that is overridden.</summary>
    public const string Overridden = "base";

    private readonly IPropertySymbol _property;
    private readonly SyntaxNode? _getter;
    private readonly SyntaxNode? _setter;

    private AccessorCode(IPropertySymbol property, SyntaxNode? getter, SyntaxNode? setter)
    {
        _property = property;
        _getter = getter;
        _setter = setter;
    }

    public static AccessorCode Of(IPropertySymbol property)
    {
        var definition = property.OriginalDefinition;
        SyntaxNode? getter = null, setter = null;
        var implementation = definition.PartialImplementationPart?.DeclaringSyntaxReferences ?? [];
        foreach (var reference in definition.DeclaringSyntaxReferences.Concat(implementation))
        {
            if (reference.GetSyntax() is not PropertyDeclarationSyntax declaration) continue;
            getter ??= (SyntaxNode?)declaration.ExpressionBody ?? BodyOf(declaration, SyntaxKind.GetAccessorDeclaration);
            setter ??= BodyOf(declaration, SyntaxKind.SetAccessorDeclaration) ?? BodyOf(declaration, SyntaxKind.InitAccessorDeclaration);
        }

        return new AccessorCode(property, getter, setter);
    }

    /// <summary>The field whose value the getter returns as it is, or <see langword="null"/> if it works something out.</summary>
    public string? Returned => _getter switch
    {
        null => OwnField,
        ArrowExpressionClauseSyntax arrow => NameOf(arrow.Expression),
        BlockSyntax { Statements: [ReturnStatementSyntax { Expression: { } value }] } => NameOf(value),
        _ => null,
    };

    /// <summary>The field into which the setter puts just what it is given, or <see langword="null"/> if it changes the value.</summary>
    public string? Assigned
    {
        get
        {
            if (_setter is null) return OwnField;
            var assignments = _setter.DescendantNodes().OfType<AssignmentExpressionSyntax>().ToList();
            return assignments.Count == 1 && assignments[0].IsKind(SyntaxKind.SimpleAssignmentExpression) && IsValue(assignments[0].Right)
                ? NameOf(assignments[0].Left)
                : null;
        }
    }

    /// <summary>
    /// Whether the setter can run again wherever the value is read: it puts what it is given into one field or throws, and reads nothing
    /// else of the instance. So it checks the value, and changes nothing.
    /// </summary>
    public bool SetterCanRunAgain
    {
        get
        {
            if (_setter is null) return true;
            return Assigned is { } target && !Nodes(_setter).Any(node => node switch
            {
                ThisExpressionSyntax => node.Parent is not MemberAccessExpressionSyntax,
                AssignmentExpressionSyntax => false,
                IdentifierNameSyntax name => name.Identifier.ValueText != target && MembersOf(name).Any(),
                _ => Writes.TargetOf(node) is not null,
            });
        }
    }

    /// <summary>Whether an accessor may read or write that field: it names it, or calls a method that may.</summary>
    public bool MayTouch(StoredField field) =>
        SymbolEqualityComparer.Default.Equals(field.Symbol, _property)
        || new[] { _getter, _setter }.OfType<SyntaxNode>().SelectMany(Nodes).OfType<IdentifierNameSyntax>()
            .Any(name => name.Identifier.ValueText == field.Symbol?.Name || MembersOf(name).Any(member => member is IMethodSymbol));

    /// <summary>Whether the setter writes to a member of that name.</summary>
    public bool WritesTo(string member) =>
        _setter is not null && Nodes(_setter).Any(node => Writes.NameOf(Writes.TargetOf(node)) == member);

    private static SyntaxNode? BodyOf(PropertyDeclarationSyntax property, SyntaxKind kind)
    {
        var accessor = property.AccessorList?.Accessors.FirstOrDefault(a => a.IsKind(kind));
        return (SyntaxNode?)accessor?.Body ?? accessor?.ExpressionBody;
    }

    // What nameof mentions is not used.
    private static IEnumerable<SyntaxNode> Nodes(SyntaxNode body) =>
        body.DescendantNodes(node =>
            node is not InvocationExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.ValueText: "nameof" } });

    private string? NameOf(ExpressionSyntax expression)
    {
        switch (expression)
        {
            case ParenthesizedExpressionSyntax inner:
                return NameOf(inner.Expression);
            case MemberAccessExpressionSyntax { Expression: BaseExpressionSyntax, Name: var name }:
                return name.Identifier.ValueText == _property.Name ? Overridden : null;
        }

        // The keyword 'field' is an identifier to older compilers, and an expression of its own to newer ones.
        return Writes.NameOf(expression) ?? (expression.ToString() == OwnField ? OwnField : null);
    }

    private static bool IsValue(ExpressionSyntax expression) => expression switch
    {
        ParenthesizedExpressionSyntax inner => IsValue(inner.Expression),
        PostfixUnaryExpressionSyntax forgiven => forgiven.IsKind(SyntaxKind.SuppressNullableWarningExpression) && IsValue(forgiven.Operand),
        BinaryExpressionSyntax { Right: ThrowExpressionSyntax } required => IsValue(required.Left),
        ConditionalExpressionSyntax { WhenFalse: ThrowExpressionSyntax } choice => IsValue(choice.WhenTrue),
        ConditionalExpressionSyntax { WhenTrue: ThrowExpressionSyntax } choice => IsValue(choice.WhenFalse),
        IdentifierNameSyntax name => name.Identifier.ValueText == "value",
        _ => false,
    };

    /// <summary>The members of the instance that a name may mean.</summary>
    private IEnumerable<ISymbol> MembersOf(IdentifierNameSyntax name)
    {
        // After a dot the name is another object's, but for those after 'this' and 'base'.
        if (name.Parent is MemberBindingExpressionSyntax or NameColonSyntax or NameEqualsSyntax) yield break;
        if (name.Parent is MemberAccessExpressionSyntax access && access.Name == name
            && access.Expression is not (ThisExpressionSyntax or BaseExpressionSyntax)) yield break;
        foreach (var part in _property.ContainingType.WithBases())
        {
            foreach (var member in part.GetMembers(name.Identifier.ValueText))
            {
                if (!member.IsStatic && member is not ITypeSymbol) yield return member;
            }
        }
    }
}
