using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Generators.Extraction;

/// <summary>What constructors do with their parameters, as far as the source shows it.</summary>
internal static class Constructors
{
    /// <summary>Whether the member holds, after the constructor, just what the parameter was given. What no source shows is trusted.</summary>
    public static bool Keep(ISymbol member, IParameterSymbol parameter, SourceView view) =>
        !view.Shows(parameter) || DeclarationOf(parameter.ContainingSymbol as IMethodSymbol) switch
        {
            TypeDeclarationSyntax type => IsInitializedWith(type, member, parameter, view),
            ConstructorDeclarationSyntax constructor => IsAssigned(constructor, member, parameter, view),
            _ => true,
        };

    /// <summary>Whether a constructor of the type assigns to one of its own parameters, which <see cref="Keep"/> overlooks.</summary>
    public static bool ChangeParameters(INamedTypeSymbol type) => type.InstanceConstructors.Any(static constructor =>
        DeclarationOf(constructor) is ConstructorDeclarationSyntax code && code.DescendantNodes()
            .Select(Writes.TargetOf).OfType<ExpressionSyntax>()
            .SelectMany(static target => target is TupleExpressionSyntax tuple ? tuple.Arguments.Select(a => a.Expression) : [target])
            .Any(target => target is IdentifierNameSyntax name && constructor.Parameters.Any(p => p.Name == name.Identifier.ValueText)));

    /// <summary>The primary constructor of a record. In metadata, only its <c>Deconstruct</c> method tells it from the others.</summary>
    public static IMethodSymbol? PrimaryOf(INamedTypeSymbol type, SourceView view)
    {
        if (view.Shows(type))
            return type.InstanceConstructors.FirstOrDefault(static constructor => DeclarationOf(constructor) is RecordDeclarationSyntax);
        return (from method in type.GetMembers("Deconstruct").OfType<IMethodSymbol>()
                let isGenerated = SourceView.IsCompilerWritten(method)
                where isGenerated || type is { IsRecord: true, IsReferenceType: true }
                orderby isGenerated descending
                from constructor in type.InstanceConstructors
                where view.Has(constructor) && Signature(constructor).SequenceEqual(Signature(method))
                select constructor).FirstOrDefault();

        static IEnumerable<string> Signature(IMethodSymbol method) => method.Parameters.Select(p => $"{TypeNames.InText(p.Type)} {p.Name}");
    }

    /// <summary>The declaration that has the constructor's code: of a partial one, the part that implements it.</summary>
    public static SyntaxNode? DeclarationOf(IMethodSymbol? constructor) =>
        (constructor?.OriginalDefinition.PartialImplementationPart ?? constructor)?.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax();

    /// <summary>A positional member is declared by the parameter itself; one declared by hand must begin with it. One that is inherited is the base constructor's.</summary>
    private static bool IsInitializedWith(TypeDeclarationSyntax type, ISymbol member, IParameterSymbol parameter, SourceView view)
    {
        if (!SymbolEqualityComparer.Default.Equals(member.ContainingType, parameter.ContainingType))
        {
            var arguments = type.BaseList?.Types.OfType<PrimaryConstructorBaseTypeSyntax>().FirstOrDefault()?.ArgumentList;
            return IsPassedOn(arguments, parameter.ContainingType.BaseType, member, parameter, view);
        }

        return member.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax() switch
        {
            PropertyDeclarationSyntax { AccessorList.Accessors: var accessors } =>
                IsPlain(Initializers.Declared(member), parameter)
                && (accessors.All(a => a.Body is null && a.ExpressionBody is null)
                    || (member is IPropertySymbol { SetMethod: null } property
                        && AccessorCode.Of(property).Returned == AccessorCode.OwnField)),
            VariableDeclaratorSyntax field => IsPlain(field.Initializer?.Value, parameter),
            _ => true,
        };
    }

    private static bool IsAssigned(ConstructorDeclarationSyntax constructor, ISymbol member, IParameterSymbol parameter, SourceView view)
    {
        var assigned = constructor.DescendantNodes().OfType<AssignmentExpressionSyntax>().SelectMany(Pairs).Where(pair => NameOf(pair.Target) == member.Name).ToList();

        // What this constructor does not assign, another that it calls may.
        if (assigned.Count > 0) return assigned.All(pair => pair.IsSimple && IsPlain(pair.Value, parameter));
        var type = parameter.ContainingType;
        return constructor.Initializer is { } other && IsPassedOn(
            other.ArgumentList, other.IsKind(SyntaxKind.ThisConstructorInitializer) ? type : type.BaseType, member, parameter, view);
    }

    /// <summary>Whether the parameter is an argument of another constructor as it is, and the member keeps it there.</summary>
    private static bool IsPassedOn(
        ArgumentListSyntax? arguments, INamedTypeSymbol? type, ISymbol member, IParameterSymbol parameter, SourceView view)
    {
        if (arguments is null || type is null) return false;
        var candidates = type.InstanceConstructors.Where(c => c.Parameters.Length >= arguments.Arguments.Count && !SymbolEqualityComparer.Default.Equals(c, parameter.ContainingSymbol)).ToList();
        for (var i = 0; i < arguments.Arguments.Count; i++)
        {
            var argument = arguments.Arguments[i];
            if (!IsPlain(argument.Expression, parameter)) continue;
            var name = argument.NameColon?.Name.Identifier.ValueText;
            var targets = candidates
                .Select(c => name is null ? c.Parameters[i] : c.Parameters.FirstOrDefault(p => p.Name == name))
                .Where(p => p is not null && SymbolEqualityComparer.Default.Equals(p.Type, parameter.Type) && string.Equals(p.Name, member.Name, StringComparison.OrdinalIgnoreCase))
                .ToList();
            if (targets.Count > 0 && targets.All(p => Keep(member, p!, view))) return true;
        }

        return false;
    }

    /// <summary>Whether the expression assigns the member of that name.</summary>
    public static bool Assigns(AssignmentExpressionSyntax assignment, string member) =>
        Pairs(assignment).Any(pair => NameOf(pair.Target) == member);

    /// <summary>The assignments that one expression makes: several if it assigns tuples.</summary>
    public static IEnumerable<(ExpressionSyntax Target, ExpressionSyntax Value, bool IsSimple)> Pairs(AssignmentExpressionSyntax assignment)
    {
        var isSimple = assignment.IsKind(SyntaxKind.SimpleAssignmentExpression);
        if (assignment is { Left: TupleExpressionSyntax targets, Right: TupleExpressionSyntax values } && targets.Arguments.Count == values.Arguments.Count)
            return targets.Arguments.Zip(values.Arguments, (target, value) => (target.Expression, value.Expression, isSimple));
        return [(assignment.Left, assignment.Right, isSimple)];
    }

    private static string? NameOf(ExpressionSyntax target) => target switch
    {
        IdentifierNameSyntax name => name.Identifier.ValueText,
        MemberAccessExpressionSyntax { Expression: ThisExpressionSyntax, Name: var name } => name.Identifier.ValueText,
        _ => null,
    };

    // A null that is refused is not kept either, but then there is no value to read back.
    private static bool IsPlain(ExpressionSyntax? value, IParameterSymbol parameter) => value switch
    {
        ParenthesizedExpressionSyntax inner => IsPlain(inner.Expression, parameter),
        PostfixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.SuppressNullableWarningExpression } forgiven => IsPlain(forgiven.Operand, parameter),
        BinaryExpressionSyntax { RawKind: (int)SyntaxKind.CoalesceExpression, Right: ThrowExpressionSyntax } checkedValue => IsPlain(checkedValue.Left, parameter),
        IdentifierNameSyntax name => name.Identifier.ValueText == parameter.Name,
        _ => false,
    };
}
