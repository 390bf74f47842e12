using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Expressions for the first value of a state, written inside its type.</summary>
internal static class InitialValues
{
    private static readonly string[] FirstValues = ["Initial", "Empty"];

    /// <summary>The value of the state's Fluxor feature. Without a feature: <c>new()</c>, then constructors with empty values.</summary>
    public static IEnumerable<string> Of(INamedTypeSymbol state, Compilation compilation, CancellationToken cancellation)
    {
        if (FluxorFeatures.StartOf(state, compilation, cancellation) is { } start)
        {
            if (OfFeature(start, state, compilation, cancellation) is { } value)
                yield return value;
            yield break;
        }

        var constructors = state.InstanceConstructors
            .Where(constructor => constructor.Parameters is not [{ Type: var only }] || !SymbolEqualityComparer.Default.Equals(only, state))
            .OrderByDescending(static constructor => constructor.Parameters.Length)
            .ToList();
        if (constructors.Exists(static constructor => constructor.Parameters.IsEmpty))
            yield return "new()";
        foreach (var constructor in constructors)
        {
            var needed = constructor.Parameters.Where(static parameter => !parameter.IsOptional);
            var values = needed.Select(static parameter => ValueOf(parameter.Type)).ToList();
            if (values.Count > 0 && !values.Contains(null))
                yield return $"new({string.Join(", ", values)})";
        }
    }

    /// <summary>The value that a Fluxor feature begins with, or <see langword="null"/> if its code cannot be moved.</summary>
    public static string? OfFeature(IMethodSymbol start, INamedTypeSymbol state, Compilation compilation, CancellationToken cancellation)
    {
        if (start.MethodKind == MethodKind.Constructor)
            return "new()";
        if (start.IsStatic)
            return start.Name + "()";

        var method = (MethodDeclarationSyntax)start.DeclaringSyntaxReferences[0].GetSyntax(cancellation);
        var value = method.ExpressionBody?.Expression ?? (method.Body?.Statements is [ReturnStatementSyntax only] ? only.Expression : null);
        return value is null ? null : MovedInto(state, value, compilation, cancellation);
    }

    /// <summary>
    /// A feature's expression as it is written inside the state. All peers must begin alike, so an argument that needs a service of the
    /// feature becomes an empty value, with the old expression in a comment.
    /// </summary>
    private static string? MovedInto(
        INamedTypeSymbol state, ExpressionSyntax value, Compilation compilation, CancellationToken cancellation)
    {
        var model = compilation.GetSemanticModel(value.SyntaxTree);
        var target = state.DeclaringSyntaxReferences[0];
        var there = compilation.GetSemanticModel(target.SyntaxTree);
        var changes = new Dictionary<SyntaxNode, string>();
        foreach (var name in value.DescendantNodesAndSelf().OfType<SimpleNameSyntax>().Where(IsUnqualified))
        {
            switch (model.GetSymbolInfo(name, cancellation).Symbol)
            {
                case INamedTypeSymbol type:
                    changes[name] = NameOf(type);
                    break;
                case IFieldSymbol { IsConst: true, DeclaredAccessibility: Accessibility.Private } constant
                    when constant.DeclaringSyntaxReferences[0].GetSyntax(cancellation)
                        is VariableDeclaratorSyntax { Initializer.Value: LiteralExpressionSyntax literal }:
                    changes[name] = literal.ToString();
                    break;
                case { IsStatic: true, ContainingType: { } owner } member when compilation.IsSymbolAccessibleWithin(member, state):
                    changes[name] = $"{NameOf(owner)}.{name}";
                    break;
                case IFieldSymbol or IPropertySymbol or IMethodSymbol or IParameterSymbol { ContainingSymbol.Name: ".ctor" }:
                    if (name.AncestorsAndSelf().FirstOrDefault(IsGivenToObject) is not { } given
                        || model.GetTypeInfo(given, cancellation).ConvertedType is not { } needed || ValueOf(needed) is not { } empty)
                        return null;
                    changes[given] = $"{empty} /* TODO: dispatch an action with {given} */";
                    break;
            }
        }

        var outermost = changes.Where(change => !change.Key.Ancestors().Any(changes.ContainsKey)).Select(change =>
            new TextChange(new TextSpan(change.Key.SpanStart - value.SpanStart, change.Key.Span.Length), change.Value));
        return SourceText.From(value.ToString()).WithChanges(outermost).ToString();

        string NameOf(INamedTypeSymbol type) => type.ToMinimalDisplayString(there, target.Span.Start);
    }

    private static bool IsUnqualified(SimpleNameSyntax name) => name.Parent switch
    {
        MemberAccessExpressionSyntax access => access.Expression == name || access.Expression is InstanceExpressionSyntax,
        AssignmentExpressionSyntax assignment => assignment.Right == name,
        _ => name.Parent is not (NameColonSyntax or QualifiedNameSyntax or MemberBindingExpressionSyntax),
    };

    private static bool IsGivenToObject(SyntaxNode value) =>
        value.Parent is ArgumentSyntax or AssignmentExpressionSyntax && value.Parent.Parent?.Parent is BaseObjectCreationExpressionSyntax;

    private static string? ValueOf(ITypeSymbol type)
    {
        if (type.NullableAnnotation == NullableAnnotation.Annotated || type.OriginalDefinition.SpecialType == SpecialType.System_Nullable_T)
            return "null";
        if (type.SpecialType == SpecialType.System_String)
            return "\"\"";
        if (type.SpecialType == SpecialType.System_Boolean)
            return "false";
        if (type.SpecialType is >= SpecialType.System_SByte and <= SpecialType.System_Double)
            return "0";
        if (InitialOrders.SortsByCulture(type) && SortedEmpty.MethodFor((INamedTypeSymbol)type) is { } method)
            return $"{FullName(type)}.Empty.{method}({ComparerFor(type)})";
        if (CrdtTypes.IsInLibrary(type) && !type.GetMembers("Empty").IsEmpty)
            return type.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat) + ".Empty";
        if (type is INamedTypeSymbol named && Started(named) is { } started)
            return started;
        if (type.AllInterfaces.Append(type).Any(static part => part.SpecialType == SpecialType.System_Collections_IEnumerable))
            return IsDictionary(type) ? FullName(type) + ".Empty" : "[]";
        return type.IsValueType ? "default" : null;
    }

    /// <summary>The first value that the type declares itself.</summary>
    private static string? Started(INamedTypeSymbol type)
    {
        if (type.DeclaringSyntaxReferences.IsEmpty)
            return null;
        if (FirstValues.FirstOrDefault(name => type.GetMembers(name).Any(static member => member.IsStatic)) is { } member)
            return $"{type.Name}.{member}";
        var canBeMade = type.InstanceConstructors.Any(static constructor =>
            constructor is { Parameters.IsEmpty: true, DeclaredAccessibility: Accessibility.Public });
        return canBeMade && type.TypeKind == TypeKind.Class ? "new()" : null;
    }

    private static string FullName(ITypeSymbol type) => type.ToDisplayString(SymbolDisplayFormat.FullyQualifiedFormat);

    private static string ComparerFor(ITypeSymbol sorted) =>
        $"global::{(InitialOrders.HasStringKeys(sorted) ? "System" : "Scuttlegen")}.{InitialOrders.ComparerFor(sorted, FullName)}";

    private static bool IsDictionary(ITypeSymbol type) => type is INamedTypeSymbol { Arity: 2 };
}
