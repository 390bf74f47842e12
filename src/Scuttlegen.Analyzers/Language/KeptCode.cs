using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Flow;

namespace Scuttlegen.Analyzers.Language;

/// <summary>
/// Lambdas and method groups that an object keeps in a field or property, as a delegate or in a <c>Lazy</c>, also by way of its
/// constructor. They run when somebody reads that member, not where they are stored.
/// </summary>
internal static class KeptCode
{
    private const int MaxConstructors = 4;

    private static readonly ConditionalWeakTable<IParameterSymbol, StrongBox<ISymbol?>> Keepers = new();

    /// <summary>
    /// The member that keeps the lambda or method group; <see langword="null"/> where that may run at once.
    /// </summary>
    public static ISymbol? KeeperOf(IDelegateCreationOperation code) => KeeperOf(code, code.SemanticModel?.Compilation, 0);

    /// <summary>The member with such code that the operation reads.</summary>
    public static ISymbol? ReadBy(IOperation operation) =>
        operation is IMemberReferenceOperation { Member: var member } && MayKeep(member)
            && !(operation.Parent is ISimpleAssignmentOperation assignment && assignment.Target == operation)
        ? member.OriginalDefinition
        : null;

    private static ISymbol? KeeperOf(IOperation value, Compilation? compilation, int constructors)
    {
        var child = value;
        for (var parent = value.Parent; parent is not null; child = parent, parent = parent.Parent)
        {
            switch (parent)
            {
                case IConversionOperation or IParenthesizedOperation or ICoalesceOperation:
                case IConditionalOperation { Type: not null } conditional when conditional.Condition != child:
                case IArgumentOperation { Parent: IObjectCreationOperation { Type: { } created } } when IsLazy(created):
                case IObjectCreationOperation { Type: { } lazy } when IsLazy(lazy):
                    break;
                case ISimpleAssignmentOperation { Target: IMemberReferenceOperation target, Parent: IExpressionStatementOperation }
                    when target is { Instance: IInstanceReferenceOperation, Member: var member } && MayKeep(member):
                    return member.OriginalDefinition;
                case IFieldInitializerOperation { InitializedFields: [var field] } when MayKeep(field):
                    return field.OriginalDefinition;
                case IPropertyInitializerOperation { InitializedProperties: [var property] } when MayKeep(property):
                    return property.OriginalDefinition;
                case IArgumentOperation { Parameter: { ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Constructor } } parameter }
                    when compilation is not null && constructors < MaxConstructors:
                    return Keepers.GetValue(parameter.OriginalDefinition, key => new(KeeperOf(key, compilation, constructors + 1))).Value;
                default:
                    return null;
            }
        }

        return null;
    }

    /// <summary>The member in which a constructor puts its parameter, if it does nothing else with that.</summary>
    private static ISymbol? KeeperOf(IParameterSymbol parameter, Compilation compilation, int constructors)
    {
        var constructor = (IMethodSymbol)parameter.ContainingSymbol;
        if (!Bodies.For(compilation).HasSource(constructor) || constructor.DeclaringSyntaxReferences is not [var declaration])
            return null;
        var uses = Bodies.For(compilation).Of(constructor, CancellationToken.None)
            .SelectMany(static root => root.Descendants())
            .OfType<IParameterReferenceOperation>()
            .Where(use => SymbolEqualityComparer.Default.Equals(use.Parameter, parameter)).ToList();
        // Other members see the parameters of a primary constructor, too.
        var names = declaration.GetSyntax().DescendantNodes().OfType<IdentifierNameSyntax>();
        if (uses.Count != names.Count(name => name.Identifier.ValueText == parameter.Name))
            return null;
        var keepers = uses
            .Where(static use => use.Parent is not INameOfOperation && !LanguageEffects.ComparesWithNothing(use.Parent))
            .Select(use => KeeperOf(use, compilation, constructors))
            .ToList();
        return keepers is [{ } only] ? only : null;
    }

    // Of a record's properties, not every read is written in the source; nor is one through an interface known by the property.
    private static bool MayKeep(ISymbol member) => !member.IsStatic && member switch
    {
        IFieldSymbol { AssociatedSymbol: null } field => IsCode(field.Type),
        IPropertySymbol { IsVirtual: false, IsAbstract: false, IsOverride: false, ContainingType: { IsRecord: false } owner } property =>
            IsCode(property.Type) && AutoProperties.HasNoBodies(property)
                && !owner.AllInterfaces.Any(slot => !slot.GetMembers(property.Name).IsEmpty),
        _ => false,
    };

    private static bool IsCode(ITypeSymbol type) => type.TypeKind == TypeKind.Delegate || IsLazy(type);

    private static bool IsLazy(ITypeSymbol type) =>
        type is { Name: "Lazy", ContainingNamespace: { Name: nameof(System), ContainingNamespace.IsGlobalNamespace: true } };
}
