using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.Analyzers.State;

/// <summary>Finds the values that a struct's constructor would set, in a first state that does not call it.</summary>
internal static class StructDefaults
{
    public static bool IsWrittenWithoutParameters(IMethodSymbol constructor) =>
        constructor is { IsImplicitlyDeclared: false, Parameters.IsEmpty: true };

    /// <summary>The constructor whose defaults are lost, if there is one.</summary>
    public static IMethodSymbol? FindSkipped(INamedTypeSymbol type, FirstState first)
    {
        if (!type.IsValueType || !first.HasSource(type) || type.InstanceConstructors.Any(first.Uses))
            return null;
        if (first.ValuesOf(type).Any(IsChosen))
            return null;
        return type.InstanceConstructors
            .Where(static made => !made.IsImplicitlyDeclared)
            .OrderBy(static made => made.Parameters.Length)
            .FirstOrDefault(made => made.Parameters.Any(HasDefault) || first.CodeOf(made).Any(SetsDefault));
    }

    public static bool IsZero(object? constant) => constant
        is null or false or 0 or 0L or 0U or 0UL or 0F or 0D or 0M or '\0' or (byte)0 or (sbyte)0 or (short)0 or (ushort)0;

    private static bool IsChosen(IOperation value) =>
        value is IDefaultValueOperation or IWithOperation or IObjectCreationOperation { Initializer: not null };

    private static bool HasDefault(IParameterSymbol parameter) =>
        parameter.HasExplicitDefaultValue && !IsZero(parameter.ExplicitDefaultValue);

    private static bool SetsDefault(IOperation value)
    {
        var isStored = value.Parent switch
        {
            IFieldInitializerOperation or IPropertyInitializerOperation => true,
            ISimpleAssignmentOperation { Target: IMemberReferenceOperation } assignment => assignment.Value == value,
            _ => value.Parent is IArgumentOperation { Parent: IInvocationOperation { TargetMethod.MethodKind: MethodKind.Constructor } },
        };
        return isStored && !IsDefault(value) && !value.DescendantsAndSelf().OfType<IParameterReferenceOperation>().Any();
    }

    private static bool IsDefault(IOperation value) => value switch
    {
        { ConstantValue: { HasValue: true, Value: var constant } } => IsZero(constant),
        IConversionOperation conversion => IsDefault(conversion.Operand),
        IFieldReferenceOperation { Field.Name: "Empty" or "Zero" or "MinValue" } => value.Type?.ContainingNamespace?.Name == "System",
        _ => value is IDefaultValueOperation,
    };
}
