using System.Collections.Concurrent;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Language;
using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries;

/// <summary>Judges the source's uses of members of other assemblies by their IL. This is all that the engine sees of the folder.</summary>
internal sealed class LibraryCalls
{
    /// <summary>How far the expressions behind an argument are followed.</summary>
    private const int MaxDepth = 4;

    /// <summary>A longer chain of calls is shown without its middle.</summary>
    private const int MaxShown = 6;

    /// <summary>The effects that a given culture or seed does not rule out.</summary>
    private const EffectCategory Grave = EffectCategory.Clock | EffectCategory.Randomness | EffectCategory.InputOutput
        | EffectCategory.TimeZone | EffectCategory.InputMutation;

    private static readonly ApiFlow Unordered = new(ApiFlows.Unordered, []);

    private readonly Compilation _compilation;
    private readonly LibraryFiles _files;
    private readonly Tables _tables;
    private readonly Answers _answers;
    private readonly ConcurrentDictionary<ISymbol, bool> _hashed = new(SymbolEqualityComparer.Default);

    // The names of the interfaces that this project implements, such as a library's IClock.
    private readonly Lazy<HashSet<string>> _implemented;

    public LibraryCalls(Compilation compilation, AnalyzerOptions? options)
    {
        (_compilation, _files, _tables) = (compilation, new LibraryFiles(compilation, options), new Tables(AllowList.TableFor(options)));
        _answers = new Answers(_files, _tables);
        Objects = new(compilation, _files, _tables);
        _implemented = new(() =>
        [
            .. State.StateTypes.TypesIn(compilation.Assembly.GlobalNamespace)
                .SelectMany(static type => type.Interfaces)
                .Select(static type => Symbols.TypeOf(type).Name),
        ]);
    }

    /// <summary>Follows the objects that a library is given.</summary>
    public Objects.LibraryObjects Objects { get; }

    /// <inheritdoc cref="Answers.Steps"/>
    public long Steps => _answers.Steps;

    /// <summary>
    /// The effects of a use for which the table has no verdict, or only a harmless one that a library may have overridden.
    /// </summary>
    /// <param name="use">The use.</param>
    /// <param name="isListed">Whether the table calls the member pure, or the member that it overrides.</param>
    /// <param name="site">Where the use stands.</param>
    /// <param name="operation">The operation that has the use.</param>
    /// <param name="cancellation">Stops the work.</param>
    public IEnumerable<Effect> EffectsOf(
        MemberUse use, bool isListed, SyntaxNode site, IOperation? operation, CancellationToken cancellation)
    {
        if (isListed && !FillsSlotOfPlatform(use, operation, cancellation))
            return [];
        var api = (use.Member is IMethodSymbol { AssociatedSymbol: { } owner } ? owner : use.Member).OriginalDefinition;
        var trust = isListed ? Trust.Some : Assertions.TrustIn(api, _compilation);
        if (trust == Trust.Full)
            return [];

        var given = IsWritten(use.Member, operation) ? ArgumentsOf(operation!).Select(static one => one.Value).ToList() : [];
        var isInvariant = given.Exists(IsInvariantCulture);
        var isSeeded = IsOwnGenerator(operation, cancellation)
            && given.Exists(static seed => seed.Type?.SpecialType is >= SpecialType.System_Int32 and <= SpecialType.System_UInt64);
        if (Ask(use, operation, 0, cancellation) is not { } outcome)
            return trust == Trust.None ? [Describe(new Chain(EffectCategory.UnverifiedCall, ""), isCertain: false)] : [];

        // Iterators and fields that can be set lose track of an argument. The draws behind them most likely use the given generator.
        var ofReceiver = SourceOf(use.Receiver) is IObjectCreationOperation made ? made.Arguments : [];
        if (given.Concat(ofReceiver.Select(static one => one.Value)).Any(argument => IsOwnGenerator(argument, cancellation)))
            outcome = outcome.Map(static one => one.Names.Last().StartsWith("Random.Next", StringComparison.Ordinal) ? one.Doubted() : one);

        var chains = outcome.Chains.Where(Matters).OrderBy(static chain => chain.Length).ThenBy(static chain => chain.Category).ToList();
        var certain = chains.FindAll(chain => IsCertain(chain, outcome));
        // Of doubtful chains, one that ends in a named effect tells most.
        var shown = certain.Count > 0 ? certain : chains.OrderBy(static one => one.Category >= EffectCategory.UnorderedEnumeration).Take(1);
        var onlyChanges = chains is [{ Category: EffectCategory.InputMutation }] && !isListed;
        return shown.Select(chain => Describe(chain, isCertain: certain.Count > 0, onlyChanges));

        bool Matters(Chain chain) => chain.Category switch
        {
            EffectCategory.Recursion => false,
            _ when (chain.Category & FactsReader.Lost) != 0 && use is { Member.Name: ".ctor", SetAgain: { } again }
                && chain.StoredIn?.All(again.Replaces) == true => false,
            // The caller has asked for a fixed result. Doubts about fallbacks, settings, caches and other languages are then noise.
            _ when (isInvariant || isSeeded) && !IsCertain(chain, outcome) && (chain.Category & Grave) == 0 => false,
            EffectCategory.HashCode when ShowsHashCode(outcome) => !HashUses.IsHidden(operation, _compilation),
            // A hash table shows its hash codes only in its order, and the rule on order follows that.
            EffectCategory.HashCode =>
                trust == Trust.None && !IsHashed(api.ContainingType, cancellation) && !IsHashed(operation?.Type, cancellation),
            EffectCategory.Culture when !IsWritten(use.Member, operation) && TextEffects.IsExempt(api, operation) => false,
            EffectCategory.UnverifiedCall or EffectCategory.InputMutation or EffectCategory.StaticWrite
                or EffectCategory.UnorderedEnumeration => trust == Trust.None,
            _ => trust == Trust.None || IsCertain(chain, outcome) || isListed,
        };

        Effect Describe(Chain chain, bool isCertain, bool isOnlyChange = false)
        {
            var names = chain.Names.ToList();
            var name = isListed && chain.Rest is not null ? names[0] : MemberNames.Of(api);
            names.RemoveAll(one => one == name || one.Length == 0);
            if (names.Count > MaxShown)
                names = [.. names.Take(2), "…", .. names.Skip(names.Count - 3)];
            var advice = isCertain ? AdviceFor(chain, isInvariant) : "";
            var mayBeReplaced = isCertain && chain.OpenTypes.Any(type => _implemented.Value.Contains(type));
            return new Effect(isCertain ? chain.Category : EffectCategory.UnverifiedCall, api, api, advice, site, name, mayBeReplaced)
            {
                Inside = string.Concat(names.Select(static one => " → " + one)),
                IsOnlyChange = isOnlyChange,
                // A call that cannot be verified is mended by listing the called member, so that member is its cause.
                CauseInLibrary = names is [.., var used] ? $"{(isCertain && names is [.., var user, _] ? user : name)} → {used}" : null,
            };
        }
    }

    /// <summary>
    /// Says that a collection of a library is unordered, if it finds its elements by their hash codes in code of its own.
    /// </summary>
    public ApiFlow? FlowOf(ISymbol symbol) => IsHashed(symbol as ITypeSymbol, CancellationToken.None) ? Unordered : null;

    /// <summary>
    /// Whether the value is a new object of a library's subclass of <see cref="Random"/>. Its code decides whether its draws repeat, and
    /// its seed is judged where it is created.
    /// </summary>
    public bool IsOwnGenerator(IOperation? value, CancellationToken cancellation) =>
        SourceOf(value) is IObjectCreationOperation { Type: var type }
        && Subtypes.Bases(type).Any(static parent => parent is { Name: nameof(Random), ContainingNamespace.Name: nameof(System) })
        && LibraryOf(type, cancellation) is not null;

    /// <summary>Empty where the general advice of the rule applies.</summary>
    private static Advice AdviceFor(Chain chain, bool isInvariant) => chain.Category switch
    {
        EffectCategory.Culture when isInvariant => "it does not use the given culture there, so call it before Dispatch",
        EffectCategory.Culture => "pass CultureInfo.InvariantCulture if an overload takes a culture, or call it before Dispatch",
        EffectCategory.Randomness when chain.ApiId is { } id => AdviceForDraw(id),
        _ => "",
    };

    private static Advice AdviceForDraw(string id) =>
        ApiTable.Instance.EntryFor(id, isFlow: false) is { Category: EffectCategory.Randomness } entry ? entry.Advice : "";

    private static bool IsInvariantCulture(IOperation value) =>
        SourceOf(value) is IPropertyReferenceOperation { Property: { Name: "InvariantCulture" or "InvariantInfo", IsStatic: true } };

    private static IOperation? SourceOf(IOperation? value) =>
        MemberUse.Strip(MemberUse.Strip(value) is ILocalReferenceOperation local ? Locals.OnlyValueOf(local) : value);

    /// <summary>Whether a library may have overridden what the table judges, as it may <c>object.ToString</c>.</summary>
    private bool FillsSlotOfPlatform(MemberUse use, IOperation? operation, CancellationToken cancellation)
    {
        if (!(use.IsVirtual || use.Member.IsOverride) || use.Member is not IMethodSymbol slot)
            return false;
        while (slot.OverriddenMethod is { } overridden)
            slot = overridden;
        // For one hole in a text, the engine names both ToString() and IFormattable. The first stands for both.
        return LibraryOf(slot.ContainingType, cancellation) is null
            && (IsWritten(use.Member, operation) || slot.ContainingType.Name is not (nameof(IFormattable) or "ISpanFormattable"));
    }

    private static bool IsCertain(Chain chain, Outcome outcome) => !chain.IsDoubtful && chain.Category switch
    {
        EffectCategory.HashCode => ShowsHashCode(outcome),
        // A logarithm may as well give the size of a buffer.
        EffectCategory.FloatingPoint => outcome.Carries(chain.Category) && outcome.Result!.Type.Name is "System.Double" or "System.Single",
        EffectCategory.RuntimeVersion => outcome.Carries(chain.Category),
        // A counter: the call changes a static number, and returns something that is made of it.
        EffectCategory.StaticRead => outcome.Carries(chain.Category)
            && outcome[EffectCategory.StaticWrite] is { IsDoubtful: false } write && write.Names.Last() == chain.Names.Last(),
        // A change may be that of a cache, or of the caller's own object.
        _ => chain.Category < EffectCategory.UnorderedEnumeration,
    };

    private static bool ShowsHashCode(Outcome outcome) => outcome.Carries(EffectCategory.HashCode);

    private bool IsHashed(ITypeSymbol? type, CancellationToken cancellation) =>
        type?.OriginalDefinition is INamedTypeSymbol { TypeKind: TypeKind.Class or TypeKind.Struct } named
        && LibraryOf(named, cancellation) is not null
        && _hashed.GetOrAdd(named, _ => named.AllInterfaces.Any(static one => one.SpecialType == SpecialType.System_Collections_IEnumerable)
            && (named.GetMembers("ContainsKey") is [_, ..] byKey ? byKey : named.GetMembers("Contains")).OfType<IMethodSymbol>().Any(
                method => method.Parameters.Length == 1
                    && Ask(MemberUse.OnType(method, named), null, 0, cancellation)?[EffectCategory.HashCode] is not null));

    /// <summary>The assembly with the code of a type, unless the table judges the whole type.</summary>
    private Library? LibraryOf(ITypeSymbol? type, CancellationToken cancellation) =>
        type is INamedTypeSymbol { ContainingAssembly: { } assembly }
        && !SymbolEqualityComparer.Default.Equals(assembly, _compilation.Assembly)
        && !_tables.Judges($"T:{type.ContainingNamespace.FullName()}.{type.MetadataName}")
            ? _files.Open(assembly.Name, cancellation)
            : null;

    /// <summary>Returns <see langword="null"/> if the code behind the use is not at hand.</summary>
    private Outcome? Ask(MemberUse use, IOperation? operation, int depth, CancellationToken cancellation)
    {
        var library = LibraryOf(use.Member.ContainingType, cancellation)
            ?? (use.IsVirtual ? LibraryOf(ClassOf(use), cancellation) : null);
        if (library is null || Symbols.MemberOf(use.Member) is not { Signature: var signature } member)
            return null;
        List<IlValue> arguments = [.. signature.Parameters.Select(type => IlValue.Of(member.Close(type)))];
        var first = use.Member.IsStatic || signature.IsConstructor ? 0 : 1;
        if (first == 1)
        {
            var receiver = use.Receiver is { } written
                ? ValueOf(written, depth, cancellation)
                : IlValue.Of(Symbols.TypeOf(use.ReceiverType));
            // A member of an extension block takes its receiver as a parameter, and that may be null.
            arguments = signature.HasThis ? [receiver with { IsNull = false }, .. arguments] : [receiver, .. arguments.Skip(1)];
        }

        foreach (var (ordinal, value) in IsWritten(use.Member, operation) ? ArgumentsOf(operation!) : [])
        {
            if (first + ordinal < arguments.Count)
                arguments[first + ordinal] = ValueOf(value, depth, cancellation);
        }

        return _answers.Of(library, new Question(member, use.IsVirtual, [.. arguments]), cancellation);
    }

    private static ITypeSymbol? ClassOf(MemberUse use) =>
        use.ReceiverType?.Name == nameof(Random) && SourceOf(use.Receiver) is IObjectCreationOperation made ? made.Type : use.ReceiverType;

    /// <summary>Whether the operation names the member itself, so that its operands are the member's arguments.</summary>
    private static bool IsWritten(ISymbol member, IOperation? operation) =>
        SymbolEqualityComparer.Default.Equals(member, UseOf(operation)?.Member);

    private static MemberUse? UseOf(IOperation? operation) => operation switch
    {
        IInvocationOperation call => MemberUse.On(call.TargetMethod, call.Instance, call.IsVirtual),
        IObjectCreationOperation { Constructor: { } constructor } => MemberUse.On(constructor, null, false),
        IPropertyReferenceOperation { Property.GetMethod: { } getter } property =>
            MemberUse.On(getter, property.Instance, !getter.IsStatic),
        IFieldReferenceOperation { Field: { IsStatic: true } field } => MemberUse.On(field, null, false),
        IConversionOperation { OperatorMethod: { } method } => MemberUse.On(method, null, false),
        IBinaryOperation { OperatorMethod: { } method } => MemberUse.On(method, null, false),
        _ => null,
    };

    private static IEnumerable<(int Ordinal, IOperation Value)> ArgumentsOf(IOperation operation) =>
        operation is IConversionOperation or IBinaryOperation
            ? operation.ChildOperations.Select(static (operand, ordinal) => (ordinal, operand))
            : operation.ChildOperations.OfType<IArgumentOperation>()
                .Where(static argument => argument.Parameter?.RefKind is RefKind.None or RefKind.In)
                .Select(static argument => (argument.Parameter!.Ordinal, argument.Value));

    /// <summary>What the source shows of an argument: a constant, that it is not null, or its class.</summary>
    private IlValue ValueOf(IOperation operation, int depth, CancellationToken cancellation)
    {
        var type = Symbols.TypeOf(operation.Type);
        switch (operation)
        {
            case { ConstantValue: { HasValue: true, Value: var constant } }:
                return constant switch
                {
                    null => IlValue.Null,
                    string text => IlValue.Of(text),
                    bool truth => IlValue.Of(truth) with { Type = type },
                    int number => IlValue.Of(number) with { Type = type },
                    _ => IlValue.Of(type),
                };
            case IDefaultValueOperation when type.Name == PlatformCalls.Nullable:
                return IlValue.Null;
            case IConversionOperation { OperatorMethod: null, IsTryCast: false, Operand: var operand } conversion
                when conversion.Conversion is { IsReference: true } or { IsIdentity: true } || conversion.Type is not { IsValueType: true }:
                return Present(ValueOf(operand, depth, cancellation), operand);
            case IConversionOperation { OperatorMethod: null, Operand: var operand } when type.Name == PlatformCalls.Nullable:
                return IlValue.Of(type) with { IsNull = Present(ValueOf(operand, depth, cancellation), operand).IsNull };
            case ILocalReferenceOperation local when depth < MaxDepth && Locals.OnlyValueOf(local) is { } only:
                return ValueOf(only, depth + 1, cancellation);
        }

        var isNew = operation is IObjectCreationOperation or IArrayCreationOperation or ICollectionExpressionOperation
            or IDelegateCreationOperation or IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ImplicitReceiver };
        var declared = IlValue.Of(type) with
        {
            IsNull = isNew || AnnotationOf(operation) == NullableAnnotation.NotAnnotated ? false : null,
            IsExact = operation is IObjectCreationOperation,
            Owner = isNew ? Owner.Call : Owner.Argument,
        };
        if (type.Name == PlatformCalls.Nullable || (operation.Type is { IsValueType: true } && type.Assembly.Length == 0))
            return IlValue.Of(type);
        if (depth >= MaxDepth || UseOf(operation) is not { } use || Ask(use, operation, depth + 1, cancellation)?.Result is not { } result)
            return declared;
        // The effects of the inner call are reported there.
        return result.IsExact ? result with { Carries = EffectCategory.Pure } : declared;

        // A boxed or wrapped number is not null, and a branch on it does not test the number.
        static IlValue Present(IlValue value, IOperation operand) =>
            operand.Type is { IsValueType: true, OriginalDefinition.SpecialType: not SpecialType.System_Nullable_T }
                ? value with { IsNull = false, Constant = null, IsExact = true }
                : value;
    }

    private static NullableAnnotation? AnnotationOf(IOperation operation) => operation switch
    {
        { Type: not { IsReferenceType: true } } => null,
        IParameterReferenceOperation reference => reference.Parameter.NullableAnnotation,
        IPropertyReferenceOperation reference => reference.Property.NullableAnnotation,
        IFieldReferenceOperation reference => reference.Field.NullableAnnotation,
        IInvocationOperation call => call.TargetMethod.ReturnNullableAnnotation,
        _ => null,
    };
}
