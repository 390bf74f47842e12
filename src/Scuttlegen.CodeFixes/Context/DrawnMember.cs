using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// A property such as <c>Id { get; init; } = Guid.NewGuid()</c>. Reducers set it where they create the object. The initializer stays, for
/// all other code that creates one.
/// </summary>
/// <param name="Name">The property's name, as it is written.</param>
/// <param name="Value">The initializer's expression.</param>
/// <param name="Way">What replaces the draw in it.</param>
internal sealed record DrawnMember(string Name, ExpressionSyntax Value, Replacement Way)
{
    /// <summary>The property whose initializer holds <paramref name="sink"/>, if reducers can set it in the same way.</summary>
    public static IPropertySymbol? Around(SyntaxNode sink, SemanticModel model, CancellationToken cancellation) =>
        sink.FirstAncestorOrSelf<PropertyDeclarationSyntax>() is { } declaration
        && model.GetDeclaredSymbol(declaration, cancellation) is { } property && Of(property, model.Compilation, cancellation) is not null
            ? property
            : null;

    /// <summary>
    /// The edits of all creations that reducers lead to. Each sets all drawn members of its type. <see langword="null"/> if one of them
    /// cannot be changed.
    /// </summary>
    public static List<NodeEdit>? SetAtCreations(
        IPropertySymbol property, ContextRoute route, Compilation compilation, CancellationToken cancellation)
    {
        var edits = new List<NodeEdit>();
        foreach (var (creation, model) in References.CreationsOf(property.ContainingType, compilation, cancellation))
        {
            var assigned = (creation.Initializer?.Expressions ?? []).OfType<AssignmentExpressionSyntax>()
                .Select(static assignment => assignment.Left.ToString()).ToList();

            // An initial state, a constructor or an accessor may run in a replay, and has no context.
            var mayBeReplayed =
                creation.FirstAncestorOrSelf<MemberDeclarationSyntax>() is not (MethodDeclarationSyntax or GlobalStatementSyntax);
            if (assigned.Contains(property.Name) || !(mayBeReplayed || route.IsReached(creation, model)))
                continue;

            var types = References.WithBases(model.GetTypeInfo(creation, cancellation).Type).Reverse().ToList();
            var members = types.SelectMany(static type => type.GetMembers().OfType<IPropertySymbol>())
                .Select(other => Of(other, compilation, cancellation)).OfType<DrawnMember>()
                .Where(member => !assigned.Contains(member.Name)).ToList();
            if (types.Any(type => ConstructorsMayRead(type, members, cancellation)) || route.NameAt(creation, model) is not { } context)
                return null;
            var assignments = members.Select(member => member.AssignmentFrom(context, types.Last())).ToList();
            edits.Add(NodeEdit.Of(creation, current => WithAssignments(current, assignments)));
        }

        return edits;
    }

    private static DrawnMember? Of(IPropertySymbol property, Compilation compilation, CancellationToken cancellation)
    {
        if (property is not { IsStatic: false, SetMethod: not null, DeclaringSyntaxReferences: [var reference] }
            || reference.GetSyntax(cancellation) is not PropertyDeclarationSyntax { Initializer.Value: var value } declaration
            || !compilation.ContainsSyntaxTree(reference.SyntaxTree)
            || declaration.AccessorList?.Accessors.All(static accessor => accessor is { Body: null, ExpressionBody: null }) != true
            // The expression is copied to other places, where names may mean something else.
            || value.DescendantNodes().OfType<ArgumentSyntax>().Any(static argument => argument.Expression is not LiteralExpressionSyntax))
        {
            return null;
        }

        // Guid.NewGuid().ToString("N"), DateTime.UtcNow.Date
        var model = compilation.GetSemanticModel(reference.SyntaxTree);
        for (var part = value; part is not null; part = ReceiverOf(part))
        {
            if (Replacement.For(part, model, cancellation) is { Arguments: not ArgumentPolicy.SortKey } way)
                return new DrawnMember(declaration.Identifier.Text, value, way);
        }

        return null;
    }

    private static ExpressionSyntax? ReceiverOf(ExpressionSyntax part) =>
        (part as MemberAccessExpressionSyntax)?.Expression ?? (part as InvocationExpressionSyntax)?.Expression;

    /// <summary>A constructor runs before the member is set again, and would keep the first value.</summary>
    private static bool ConstructorsMayRead(INamedTypeSymbol type, List<DrawnMember> members, CancellationToken cancellation) =>
        type.InstanceConstructors.SelectMany(static constructor => constructor.DeclaringSyntaxReferences)
            .Select(reference => reference.GetSyntax(cancellation)).OfType<ConstructorDeclarationSyntax>()
            .SelectMany(static constructor => constructor.DescendantNodes())
            .Any(node => node switch
            {
                ThisExpressionSyntax => node.Parent is not MemberAccessExpressionSyntax,
                SimpleNameSyntax name => members.Exists(member => member.Name == name.Identifier.Text)
                    || type.GetMembers(name.Identifier.ValueText).Any(static member => member is IMethodSymbol { IsStatic: false }),
                _ => false,
            });

    private static BaseObjectCreationExpressionSyntax WithAssignments(BaseObjectCreationExpressionSyntax creation, List<string> assignments)
    {
        if (creation.Initializer is not { Expressions: [var first, ..] } initializer)
        {
            var made = (BaseObjectCreationExpressionSyntax)SyntaxFactory.ParseExpression($"new() {{ {string.Join(", ", assignments)} }}");
            return creation.WithInitializer(null).WithTrailingTrivia(SyntaxFactory.Space).WithInitializer(made.Initializer)
                .WithTrailingTrivia(creation.GetTrailingTrivia());
        }

        // They come first, each laid out as the first one was.
        var gap = initializer.OpenBraceToken.TrailingTrivia;
        var comma = SyntaxFactory.Token(SyntaxKind.CommaToken)
            .WithTrailingTrivia(gap.Any(SyntaxKind.EndOfLineTrivia) ? Layout.NewLineOf(creation) : SyntaxFactory.Space);
        var added = assignments.SelectMany(text =>
            new SyntaxNodeOrToken[] { SyntaxFactory.ParseExpression(text).WithLeadingTrivia(Layout.IndentationOf(first)), comma });
        var all = SyntaxFactory.SeparatedList<ExpressionSyntax>(added.Concat(initializer.Expressions.GetWithSeparators()));
        return creation.WithInitializer(initializer.WithExpressions(all));
    }

    private string AssignmentFrom(string context, INamedTypeSymbol created)
    {
        // Types that inherit one id property must not share its draws.
        var way = Way with { Name = $"{created.Name}.{Name}" };
        return $"{Name} = {Value.ReplaceNode(way.Node, way.Apply(way.Node, context))}";
    }
}
