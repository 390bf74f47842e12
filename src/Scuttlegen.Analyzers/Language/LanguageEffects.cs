using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Language;

/// <summary>All effects that an operation has by itself, and the exemptions from what <c>Apis.txt</c> says that depend on its operands.</summary>
internal static class LanguageEffects
{
    private const string WeakTable = "ConditionalWeakTable";

    // By kind first: nearly all operations have none, and asking every source of effects about each of them is most of what finding that out would cost.
    public static IEnumerable<LanguageEffect> Of(IOperation operation, ISymbol member, Compilation compilation) => operation.Kind switch
    {
        OperationKind.Invocation => TextEffects.Of(operation).Concat(ComparerEffects.Of(operation)).Concat(RegexEffects.Of(operation)).Concat(DateEffects.Of(operation))
            .Concat(NumberConversions.EffectsOf(operation))
            .Concat(SerializerUses.EffectsOf(operation)).Concat(MemoryEffects.Of(operation)).Concat(StatementEffects.Of(operation, member, compilation)),
        OperationKind.ObjectCreation => ComparerEffects.Of(operation).Concat(RegexEffects.Of(operation)).Concat(StatementEffects.Of(operation, member, compilation)),
        OperationKind.FieldReference or OperationKind.PropertyReference or OperationKind.CollectionExpression => ComparerEffects.Of(operation).Concat(StatementEffects.Of(operation, member, compilation)),
        OperationKind.Interpolation or OperationKind.InterpolatedStringAppendFormatted or OperationKind.InterpolatedStringAppendLiteral or OperationKind.InterpolatedStringAppendInvalid
            or OperationKind.Binary or OperationKind.CompoundAssignment => TextEffects.Of(operation).Concat(DateEffects.Of(operation)).Concat(StatementEffects.Of(operation, member, compilation)),
        OperationKind.Conversion or OperationKind.Loop or OperationKind.MethodReference =>
            NumberConversions.EffectsOf(operation).Concat(StatementEffects.Of(operation, member, compilation)),
        _ => StatementEffects.Of(operation, member, compilation),
    };

    /// <summary>Whether the table's verdict on a member does not hold for this use of it.</summary>
    public static bool IsExempt(in Verdict verdict, ISymbol api, IOperation? operation) =>
        IsQuestionForNothing(operation) || verdict.Category switch
    {
        EffectCategory.Culture => TextEffects.IsExempt(api, operation) || IsOwnMessage(api, operation) || IsInvariantCulture(operation)
            || IsStaticWritten(api, operation) || IsCaseOfPlainLetters(operation),
        // Writing to the console is reported as I/O. The line break that it writes adds nothing.
        EffectCategory.Environment =>
            operation is IInvocationOperation { Instance: IPropertyReferenceOperation { Property.ContainingType.Name: nameof(Console) } },
        EffectCategory.InputOutput => IsOnNullLogger(operation),
        EffectCategory.Randomness => KeysGivenLater.IsMadeBy(operation),
        EffectCategory.Concurrency => FinishedTasks.IsAsked(operation),
        EffectCategory.RegexTimeout => RegexEffects.IsInfinite(operation),
        // Which objects are compared, the flow of objects tells.
        EffectCategory.Identity => IsFollowed(operation) || IdentityIdioms.IsHarmless(operation)
            || operation is IObjectCreationOperation { Type.Name: WeakTable } or ICollectionExpressionOperation { Type.Name: WeakTable },
        EffectCategory.Unsafe => HashUses.IsHashed(operation),
        EffectCategory.RuntimeVersion => operation is not null && NumberConversions.IsExact(operation),
        // With styles, the styles decide.
        EffectCategory.TimeZone => DateEffects.IsUtc(operation) || operation is IInvocationOperation { TargetMethod.Name: "Parse" or "TryParse" or "ParseExact" or "TryParseExact" } parsing && parsing.Arguments.Any(static argument => argument.Parameter?.Type.Name == "DateTimeStyles"),
        _ => false,
    };

    /// <summary>Whether nothing shows that this use of an effect makes peers differ.</summary>
    public static bool IsDoubtful(EffectCategory category, IOperation operation) => category switch
    {
        EffectCategory.Culture => TextEffects.IsDoubtful(operation) || IsMessageOfHeldException(operation),
        EffectCategory.Concurrency => Locks.IsOnlyLocking(operation),
        EffectCategory.Reflection => ReflectionUses.IsDoubtful(operation),
        EffectCategory.TimeZone => SerializerUses.ReadsOnlyOffsets(operation),
        EffectCategory.Serializer => SerializerUses.IsDoubtful(operation),
        // A weak table that is filled by a static function usually only remembers what that function returns.
        EffectCategory.Identity =>
            operation is IInvocationOperation { TargetMethod: { Name: "GetValue", ContainingType.Name: WeakTable } } call
            && (call.Arguments[1].Value as IDelegateCreationOperation)?.Target
            is IAnonymousFunctionOperation { Symbol.IsStatic: true } or IMethodReferenceOperation { Method.IsStatic: true },
        EffectCategory.RuntimeVersion => NumberConversions.IsDoubtful(operation),
        EffectCategory.Unsafe => MemoryEffects.IsRentedForParts(operation),
        _ => false,
    };

    private static bool IsOnNullLogger(IOperation? operation)
    {
        if (operation is not IInvocationOperation { TargetMethod.ContainingNamespace.Name: "Logging" } call)
            return false;
        var logger = MemberUse.Strip(call.Instance ?? call.Arguments.FirstOrDefault()?.Value);
        if (logger is ILocalReferenceOperation local)
            logger = MemberUse.Strip(Locals.OnlyValueOf(local));
        return logger?.Type is { Name: "NullLogger" or "NullLoggerFactory", ContainingNamespace.Name: "Abstractions" }
            || IsOnNullLogger(logger);
    }

    // Of the ASCII letters, cultures only differ in the cases of 'i'.
    private static bool IsCaseOfPlainLetters(IOperation? operation) =>
        operation is IInvocationOperation { TargetMethod.Name: "ToUpper" or "ToLower" } call
        && (call.Instance ?? call.Arguments.FirstOrDefault()?.Value)?.ConstantValue.Value is (char or string) and var letters
        && letters.ToString().All(static letter => letter is < '\u0080' and not ('i' or 'I'));

    // The text of an exception of ours is what we gave it.
    private static bool IsOwnMessage(ISymbol api, IOperation? operation) =>
        api is IPropertySymbol { Name: "Message" } && operation is IPropertyReferenceOperation { Instance.Type: { } type } && !type.DeclaringSyntaxReferences.IsEmpty;

    // action.Error.Message: most exceptions get their text when they are created, and that was before the reducer ran.
    private static bool IsMessageOfHeldException(IOperation operation) =>
        operation is IPropertyReferenceOperation { Property.Name: nameof(Exception.Message), Instance: IPropertyReferenceOperation held }
        && held.Instance is IParameterReferenceOperation { Parameter: { Ordinal: 1, ContainingSymbol: var method } }
        && Attributes.Has(method, Attributes.Reducer);

    // Setting the default culture reads none. The rule on static state reports it.
    private static bool IsStaticWritten(ISymbol api, IOperation? operation) =>
        api.IsStatic && operation?.Parent is ISimpleAssignmentOperation assignment && assignment.Target == operation;

    /// <summary>Whether the operation is <c>new CultureInfo("")</c> or <c>CultureInfo.GetCultureInfo("")</c>.</summary>
    private static bool IsInvariantCulture(IOperation? operation) => operation is { Type.Name: "CultureInfo" } && operation switch
    {
        IInvocationOperation { Arguments: [var name] } => IsEmptyText(name),
        IObjectCreationOperation { Arguments: [var name, ..] } => IsEmptyText(name),
        _ => false,
    };

    private static bool IsEmptyText(IArgumentOperation argument) =>
        argument.Value is { ConstantValue: { HasValue: true, Value: "" } } or IFieldReferenceOperation { Field.Name: nameof(string.Empty) };

    private static bool IsFollowed(IOperation? operation) => operation is not null
        && (operation is IBinaryOperation { OperatorKind: BinaryOperatorKind.Equals or BinaryOperatorKind.NotEquals }
            || IdentityIdioms.IsReferenceEquals(operation));

    // Whether an object is there, no operator of its type answers in its own way.
    private static bool IsQuestionForNothing(IOperation? operation) =>
        operation is IBinaryOperation { OperatorKind: BinaryOperatorKind.Equals or BinaryOperatorKind.NotEquals }
        && ComparesWithNothing(operation);

    public static bool ComparesWithNothing(IOperation? operation) => operation switch
    {
        IInvocationOperation { TargetMethod: { Name: "ReferenceEquals" or "Equals", IsStatic: true, Parameters: [_, _] } } call =>
            call.Arguments.Any(static argument => IsNothing(argument.Value)),
        IBinaryOperation binary => IsNothing(binary.LeftOperand) || IsNothing(binary.RightOperand),
        _ => false,
    };

    private static bool IsNothing(IOperation? operation) => MemberUse.Strip(operation) is { ConstantValue: { HasValue: true, Value: null } } or IDefaultValueOperation;
}
