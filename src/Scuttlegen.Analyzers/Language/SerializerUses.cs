using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Language;

/// <summary>
/// Uses of a JSON serializer that keep none of its text. The text differs between versions of a serializer, for example in the order of
/// members. Plain objects that are read from a text differ only if a process changes the serializer's settings.
/// </summary>
internal static class SerializerUses
{
    private const int MaxDepth = 8;

    /// <summary>
    /// Whether the call reads a text, writes one that is only read again, as a deep copy does, or writes a value that has no members.
    /// </summary>
    public static bool IsDoubtful(IOperation call) => Reads(call)
        ? IsPlain(call.Type, new(SymbolEqualityComparer.Default), MaxDepth)
        : IsJson(call) && (IsOnlyRead(call) || WritesNoMembers(call));

    /// <summary>
    /// The application's members that a call runs through generated metadata: converters, and constructors and setters if it reads, else
    /// getters.
    /// </summary>
    public static IEnumerable<IMethodSymbol> RunBy(IOperation operation, Bodies bodies)
    {
        if (!IsJson(operation)) return [];

        var own = TypesOf(operation).Where(bodies.IsOurs).ToList();
        var converters = own.SelectMany(PropertiesOf).Concat<ISymbol>(own).Select(ConverterOf)
            .Concat(ConvertersOfContext(operation))
            .SelectMany(converter => converter?.GetMembers(Reads(operation) ? "Read" : "Write") ?? [])
            .Where(bodies.HasSource);
        own.RemoveAll(static type => ConverterOf(type) is not null);
        var run = Reads(operation)
            ? own.SelectMany(PropertiesOf).Select(static property => property.SetMethod).Concat(own.SelectMany(ConstructorsOf))
            : own.SelectMany(PropertiesOf).Select(static property => property.GetMethod);
        return run.Concat(converters).OfType<IMethodSymbol>();

        static IEnumerable<IMethodSymbol> ConstructorsOf(INamedTypeSymbol type) => type.InstanceConstructors
            .Where(static made => made.DeclaredAccessibility == Accessibility.Public)
            .OrderBy(static made => made.Parameters.Length)
            .Take(1);
    }

    /// <summary>
    /// Reading a date through generated metadata. A <see cref="DateTime"/> whose text has an offset is converted to the machine's time
    /// zone, and a <see cref="DateTimeOffset"/> whose text has none gets the machine's.
    /// </summary>
    public static IEnumerable<LanguageEffect> EffectsOf(IOperation operation) => DatesReadBy(operation).Take(1).Select(_ =>
        new LanguageEffect(
            EffectCategory.TimeZone,
            ((IInvocationOperation)operation).TargetMethod.OriginalDefinition,
            Advice: "read dates as DateTimeOffset, from text that has an offset, or give them a JsonConverter"));

    /// <summary>Whether the call reads dates, and all of them are right if their text has an offset, as it usually does.</summary>
    public static bool ReadsOnlyOffsets(IOperation operation) => DatesReadBy(operation).ToList() is [{ Name: nameof(DateTimeOffset) }];

    private static IEnumerable<INamedTypeSymbol> DatesReadBy(IOperation call) => !Reads(call) ? [] : TypesOf(call).Where(type =>
        type is { Name: nameof(DateTime) or nameof(DateTimeOffset), ContainingNamespace.Name: nameof(System) }
        && !ConvertersOfContext(call).Any(converter =>
            converter?.BaseType?.TypeArguments.Contains(type, SymbolEqualityComparer.Default) == true));

    /// <summary>The types that a call reads or writes through generated metadata, down to those that have a converter.</summary>
    private static HashSet<INamedTypeSymbol> TypesOf(IOperation call)
    {
        var types = new HashSet<INamedTypeSymbol>(SymbolEqualityComparer.Default);
        var arguments = ((IInvocationOperation)call).Arguments;
        if (!arguments.Any(static argument => argument.Parameter?.Type.Name is "JsonTypeInfo" or "JsonSerializerContext")) return types;

        foreach (var value in arguments.Select(static argument => MemberUse.Strip(argument.Value)))
        {
            if (value is ITypeOfOperation given) Add(given.TypeOperand, MaxDepth);
            if (value?.Type is INamedTypeSymbol { Name: "JsonTypeInfo", TypeArguments: [var described] }) Add(described, MaxDepth);
        }

        return types;

        void Add(ITypeSymbol? type, int depth)
        {
            if (type is IArrayTypeSymbol array) Add(array.ElementType, depth);
            if (depth == 0 || type is not INamedTypeSymbol named || !types.Add(named) || ConverterOf(named) is not null) return;

            var isOfPlatform = named.ContainingNamespace?.FullName().Split('.')[0] == nameof(System);
            var held = isOfPlatform ? [] : PropertiesOf(named)
                .Where(property => ConverterOf(property) is null && (!Reads(call) || CanBeRead(property)))
                .Select(static property => property.Type)
                .Concat(TypesIn(named, "JsonDerivedTypeAttribute"))
                .Append(named.BaseType);
            foreach (var inner in held.Concat(named.TypeArguments)) Add(inner, depth - 1);
        }

        static bool CanBeRead(IPropertySymbol property) => property.SetMethod is not null || Storage.TypeOf(property) is not null;
    }

    private static IEnumerable<IPropertySymbol> PropertiesOf(INamedTypeSymbol type) => type.GetMembers().OfType<IPropertySymbol>()
        .Where(static property => property is { IsStatic: false, IsIndexer: false, DeclaredAccessibility: Accessibility.Public }
            && !property.GetAttributes().Any(static attribute => attribute is
                { AttributeClass.Name: "JsonIgnoreAttribute", NamedArguments.IsEmpty: true }));

    private static ITypeSymbol? ConverterOf(ISymbol marked) => TypesIn(marked, "JsonConverterAttribute").FirstOrDefault();

    private static IEnumerable<ITypeSymbol?> ConvertersOfContext(IOperation call) => call.Descendants()
        .SelectMany(static part => part.Type is { } type ? TypesIn(type, "JsonSourceGenerationOptionsAttribute") : []);

    /// <summary>The types among the arguments of an attribute.</summary>
    private static IEnumerable<ITypeSymbol> TypesIn(ISymbol marked, string attribute) => marked.GetAttributes()
        .Where(data => data.AttributeClass?.Name == attribute)
        .SelectMany(static data => data.ConstructorArguments.Concat(data.NamedArguments.Select(static named => named.Value)))
        .Where(static argument => !argument.IsNull)
        .SelectMany(static argument => argument.Kind == TypedConstantKind.Array ? argument.Values : [argument])
        .Select(static argument => argument.Value)
        .OfType<ITypeSymbol>();

    // A serializer finds the members of an object by reflection, in no fixed order. Ids, whole numbers and lists of them have none.
    private static bool WritesNoMembers(IOperation call) =>
        call is IInvocationOperation { Arguments: [var written, .. var settings] }
        && settings.All(static setting => setting.ArgumentKind == ArgumentKind.DefaultValue)
        && HasNoMembers(MemberUse.Strip(written.Value)?.Type);

    private static bool HasNoMembers(ITypeSymbol? type) => type switch
    {
        { SpecialType: SpecialType.System_Boolean or (>= SpecialType.System_SByte and <= SpecialType.System_UInt64) } => true,
        { Name: nameof(Guid), DeclaringSyntaxReferences: [] } => true,
        IArrayTypeSymbol array => HasNoMembers(array.ElementType),
        INamedTypeSymbol { Name: "List" or "ImmutableArray" or "ImmutableList", TypeArguments: [var element] } => HasNoMembers(element),
        _ => false,
    };

    /// <summary>
    /// Whether a text alone decides what is read from it. A <see cref="DateTime"/> is converted to the machine's time zone. And a member
    /// that the text lacks keeps its initial value, which may be a new id.
    /// </summary>
    private static bool IsPlain(ITypeSymbol? type, HashSet<ITypeSymbol> seen, int depth) => type switch
    {
        { SpecialType: SpecialType.System_DateTime } => false,
        IArrayTypeSymbol array => IsPlain(array.ElementType, seen, depth),
        INamedTypeSymbol named when seen.Add(named) => depth > 0
            && named.TypeArguments.All(argument => IsPlain(argument, seen, depth - 1))
            && (named.DeclaringSyntaxReferences.IsEmpty || (IsPlain(named.BaseType, seen, depth - 1) && Storage.Of(named).All(held =>
                IsPlain(held.Type, seen, depth - 1)
                && !Bodies.AsksInitially(held.Member.OriginalDefinition, named, CancellationToken.None)))),
        _ => true,
    };

    private static bool IsJson(IOperation? call) =>
        call is IInvocationOperation { TargetMethod.ContainingType.Name: "JsonSerializer" or "JsonConvert" };

    private static bool Reads(IOperation? call) =>
        IsJson(call) && call is IInvocationOperation { TargetMethod.Name: "Deserialize" or "DeserializeObject" };

    private static bool IsOnlyRead(IOperation text) => text.Parent switch
    {
        IConversionOperation conversion => IsOnlyRead(conversion),
        IArgumentOperation argument => Reads(argument.Parent),
        IVariableInitializerOperation { Parent: IVariableDeclaratorOperation declarator } =>
            declarator.Parent?.Parent?.Parent is { } scope
            && scope.Descendants().OfType<ILocalReferenceOperation>()
                .Where(use => SymbolEqualityComparer.Default.Equals(use.Local, declarator.Symbol))
                .All(IsOnlyRead),
        _ => false,
    };
}
