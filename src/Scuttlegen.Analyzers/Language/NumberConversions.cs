using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Language;

/// <summary>
/// Finds the conversions between numbers that differ between runtimes: those of the language, and those of generic math.
/// <c>Apis.txt</c> lists the members that always convert between the same types.
/// </summary>
internal static class NumberConversions
{
    [Flags]
    private enum Kinds
    {
        None = 0,
        Binary = 1,
        Decimal = 2,
        BigInteger = 4,
        SmallInteger = 8,
        Integer = 16,
        Unknown = Binary | Decimal | BigInteger,
    }

    public static IEnumerable<LanguageEffect> EffectsOf(IOperation operation) =>
        from risk in Risks(operation)
        let name = $"{NameOf(risk.From)} to {NameOf(risk.To)}"
        from condition in ConditionOn(risk.From, risk.To).Concat(ConditionOn(risk.To, risk.From)).DefaultIfEmpty()
        select new LanguageEffect(EffectCategory.RuntimeVersion, risk.To, name, AdviceFor(operation, risk.From, risk.To), condition);

    /// <summary>Whether only extreme values differ: whole numbers of over 15 digits, or in browsers, those out of range.</summary>
    public static bool IsDoubtful(IOperation operation)
    {
        if (WholeOperandOf(operation) is not null)
            return !UsesFloat(operation);
        return Risks(operation).ToList() is [_, ..] risks && risks.TrueForAll(static risk => KindOf(risk.To) == Kinds.Integer);
    }

    /// <summary>Whether a rounding or a conversion gives the same whole number on every runtime.</summary>
    public static bool IsExact(IOperation operation)
    {
        // .NET 10 keeps 7 digits of a float, and 15 of a double.
        var limit = UsesFloat(operation) ? 1e7 : 1e15;
        var digits = (operation as IInvocationOperation)?.Arguments.FirstOrDefault(static one => one.Parameter?.Name == "digits");
        return digits switch
        {
            null => WholeOperandOf(operation) < limit,
            { Value.ConstantValue.Value: int count } => count == 0 || WholeOperandOf(operation) * Math.Pow(10, count) < limit,
            _ => false,
        };
    }

    /// <summary>Whether a generic helper's conversion differs with this type argument.</summary>
    public static bool Differs(ITypeSymbol argument, TypeUse use) =>
        (KindOf(argument) & (use == TypeUse.ConvertedWithExact ? Kinds.Binary : Kinds.Decimal | Kinds.BigInteger)) != 0;

    /// <summary>Whether a call in a library is a conversion of generic math that differs. The types are given by full name.</summary>
    public static bool Differs(string method, string from, string to) =>
        Creates(method) && Differs(KindOf(from), KindOf(to), mayOverflow: false);

    /// <summary>The method of <c>StableMath</c> for a conversion. A smaller type still needs its cast.</summary>
    public static string? ReplacementFor(ITypeSymbol from, ITypeSymbol to) => (from.SpecialType, Underlying(to).SpecialType) switch
    {
        (SpecialType.System_Decimal, SpecialType.System_Single or SpecialType.System_Double) => "ToDouble",
        (not (SpecialType.System_Single or SpecialType.System_Double), _) => null,
        (_, SpecialType.System_Decimal) => "ToDecimal",
        (_, >= SpecialType.System_Char and <= SpecialType.System_Int32) => "ToInt32",
        (_, SpecialType.System_Int64) => "ToInt64",
        _ => null,
    };

    private static TypeCondition?[] ConditionOn(ITypeSymbol type, ITypeSymbol other) => type is ITypeParameterSymbol parameter
        ? [new TypeCondition(parameter, KindOf(other).HasFlag(Kinds.Binary) ? TypeUse.ConvertedWithBinary : TypeUse.ConvertedWithExact)]
        : [];

    private static string AdviceFor(IOperation operation, ITypeSymbol from, ITypeSymbol to) => ReplacementFor(from, to) switch
    {
        _ when operation.ConstantValue.HasValue => "write the number with the suffix m",
        var method when KindOf(to) == Kinds.Integer =>
            $"use {(method is null ? "checked(…)" : $"StableMath.{method}")}, because browsers differ for NaN and for values out of range",
        { } method => $"use Scuttlegen.Numerics.StableMath.{method}, which keeps the result of .NET 10",
        null => "",
    };

    private static bool Creates(string method) => method is "CreateChecked" or "CreateSaturating" or "CreateTruncating";

    private static IEnumerable<(ITypeSymbol From, ITypeSymbol To)> Risks(IOperation operation) => operation switch
    {
        IConversionOperation { OperatorMethod: null, Conversion.IsImplicit: false } conversion when !IsSettled(conversion) =>
            Risks(conversion.Operand.Type, conversion.Type, mayOverflow: !conversion.IsChecked)
                .Where(risk => !AlwaysFits(conversion, risk.To)),
        IForEachLoopOperation { LoopControlVariable: IVariableDeclaratorOperation variable, Syntax: ForEachStatementSyntax loop }
            when KindOf(variable.Symbol.Type) is not (Kinds.None or Kinds.Unknown) =>
            Risks(operation.SemanticModel.GetForEachStatementInfo(loop).ElementType, variable.Symbol.Type, mayOverflow: true),
        IInvocationOperation call => Risks(call.TargetMethod),
        IMethodReferenceOperation group => Risks(group.Method),
        _ => [],
    };

    private static IEnumerable<(ITypeSymbol From, ITypeSymbol To)> Risks(IMethodSymbol method) =>
        (Creates(method.Name) || method.Name == "ConvertToInteger") && method.Parameters is [var value]
        && method.DeclaringSyntaxReferences.IsEmpty
            ? Risks(value.Type, method.ReturnType, mayOverflow: method.Name == "ConvertToInteger")
            : [];

    private static IEnumerable<(ITypeSymbol From, ITypeSymbol To)> Risks(ITypeSymbol? from, ITypeSymbol? to, bool mayOverflow)
    {
        if (from is null || to is null || SymbolEqualityComparer.Default.Equals(from, to))
            return [];
        (from, to) = (Underlying(from), Underlying(to));
        if (from is INamedTypeSymbol { IsTupleType: true } sources && to is INamedTypeSymbol { IsTupleType: true } targets)
        {
            return sources.TupleElements.Zip(targets.TupleElements, (source, target) => Risks(source.Type, target.Type, mayOverflow))
                .SelectMany(static risks => risks);
        }

        return Differs(KindOf(from), KindOf(to), mayOverflow) ? [(from, to)] : [];
    }

    private static bool Differs(Kinds from, Kinds to, bool mayOverflow)
    {
        return Is(Kinds.Binary, Kinds.Decimal) || Is(Kinds.Decimal | Kinds.BigInteger, Kinds.Binary)
            || (mayOverflow && Is(Kinds.Binary, Kinds.SmallInteger | Kinds.Integer));

        bool Is(Kinds source, Kinds target) => (from & source) != 0 && (to & target) != 0;
    }

    // A cast of a type parameter converts no number. The compiler converts constants, but with the runtime of its SDK.
    private static bool IsSettled(IConversionOperation conversion) => conversion switch
    {
        { Type.TypeKind: TypeKind.TypeParameter } or { Operand: ITupleOperation or { Type.TypeKind: TypeKind.TypeParameter } } => true,
        { ConstantValue.Value: decimal number } => number % 1 == 0 && Math.Abs(number) < 1_000_000,
        _ => conversion.ConstantValue.HasValue,
    };

    // NaN becomes 0 in a small integer on every runtime.
    private static bool AlwaysFits(IConversionOperation conversion, ITypeSymbol target)
    {
        if (KindOf(target) is not (Kinds.SmallInteger or Kinds.Integer))
            return IsExact(conversion);
        var range = RangeReader.RangeOf(conversion.Operand);
        return range.Fits(target) && (KindOf(target) == Kinds.SmallInteger || !range.MayBeNaN);
    }

    /// <summary>If the operation rounds a whole number, or converts one to or from a decimal: how large the number can be.</summary>
    private static double? WholeOperandOf(IOperation operation)
    {
        if (operation.Type is not { } type || KindOf(type) is not (Kinds.Binary or Kinds.Decimal) || type.Name == "Half")
            return null;
        return OperandOf(operation) is { } value && RangeReader.RangeOf(value) is { IsWhole: true } range ? range.Magnitude : null;
    }

    private static IOperation? OperandOf(IOperation operation) => operation switch
    {
        IConversionOperation conversion => conversion.Operand,
        IObjectCreationOperation { Arguments: [var value] } => value.Value,
        IInvocationOperation { TargetMethod.Name: "ToDecimal" or "ToDouble" or "ToSingle" or "Round" } call =>
            call.Arguments.FirstOrDefault(static argument => argument.Parameter?.Ordinal == 0)?.Value,
        _ => null,
    };

    private static bool UsesFloat(IOperation operation) => new[] { operation.Type, OperandOf(operation)?.Type }
        .Any(static type => type is not null && Underlying(type).SpecialType == SpecialType.System_Single);

    private static Kinds KindOf(ITypeSymbol type) => Underlying(type) switch
    {
        { SpecialType: >= SpecialType.System_Char and <= SpecialType.System_UInt16 } => Kinds.SmallInteger,
        { SpecialType: >= SpecialType.System_Int32 and <= SpecialType.System_UInt64 } => Kinds.Integer,
        { TypeKind: TypeKind.TypeParameter } => Kinds.Unknown,
        INamedTypeSymbol { IsValueType: true } number => KindOf($"{number.ContainingNamespace?.FullName()}.{number.Name}"),
        _ => Kinds.None,
    };

    private static Kinds KindOf(string type) => type switch
    {
        "System.Half" or "System.Single" or "System.Double" or "System.Numerics.Complex" => Kinds.Binary,
        "System.Decimal" => Kinds.Decimal,
        "System.Numerics.BigInteger" => Kinds.BigInteger,
        _ => Kinds.None,
    };

    private static ITypeSymbol Underlying(ITypeSymbol type) => type switch
    {
        INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T, TypeArguments: [var held] } => Underlying(held),
        INamedTypeSymbol { EnumUnderlyingType: { } number } => number,
        _ => type,
    };

    private static string NameOf(ITypeSymbol type) => type.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat);
}
