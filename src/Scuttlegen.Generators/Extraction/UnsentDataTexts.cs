using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Something that an instance holds and that its encoded members do not show.</summary>
/// <param name="IsMadeAgain">Whether each peer works it out when it decodes the value.</param>
internal sealed record UnsentData(StoredField Field, Fault Fault, bool IsMadeAgain = false);

/// <summary>Says why data of a type is not sent, and what its author can do.</summary>
internal sealed class UnsentDataTexts(INamedTypeSymbol type, SourceView view)
{
    private const string NotPublic = "only public and internal members are encoded";
    private const string WorkedOut = "if every peer can work it out by itself";
    private const string DoNotDerive = "hold the data in a member of a supported type instead of deriving from it";

    public UnsentData Explain(StoredField field)
    {
        var name = field.DisplayName;
        if (!view.Shows(field.Owner))
        {
            return new UnsentData(
                field, new Fault($"it is private in '{Name(field.Owner)}', which another assembly declares", Wrap()));
        }

        if (CodecAdvice.IsOutOfReach(field) && Attributes.FindKind(type) is null)
            return new UnsentData(field, new Fault($"another source generator adds it to '{Name(field.Owner)}'", CodecAdvice.For(type)));

        // Such a type, often an id, hides its data on purpose. A code fix declares its codec.
        if (field.Symbol is IFieldSymbol { DeclaredAccessibility: Accessibility.Private } && CodecAdvice.HasTypeConverter(type)
            && Attributes.FindKind(type) is null) return new UnsentData(field, new Fault(NotPublic, CodecAdvice.For(type)));

        return new UnsentData(field, field.Symbol switch
        {
            null => new Fault("an inline array shows its first item only", "use ImmutableArray<T>"),
            IParameterSymbol => new Fault(
                "members go on using this constructor parameter, so the compiler keeps it in a field that no code can name",
                $"declare a property '{PropertyFor(field)} {{ get; }} = {name};' and use that instead"),
            IEventSymbol => new Fault(
                "an event's handlers are code, and code does not travel",
                "remove the event, or mark it [field: NonSerialized] if every peer adds its own handlers"),
            IPropertySymbol { ExplicitInterfaceImplementations: [var asked, ..] } => new Fault(
                "it implements an interface explicitly, so only the interface shows it",
                asked.SetMethod is { IsInitOnly: false }
                    ? "implement it as a public property, after the others"
                    : "implement it as a public property with an init accessor, after the others"),
            { } symbol when IsHidden(symbol) => new Fault(
                $"another member of that name hides the one of '{Name(field.Owner)}'", "give one of the two another name"),
            IPropertySymbol => new Fault(
                NotPublic,
                $"make it public or internal, with an init accessor, after the others; or mark it [field: NonSerialized] {WorkedOut}"),
            _ => new Fault(
                NotPublic,
                $"make it a public or internal property with an init accessor, after the others; or mark it [NonSerialized] {WorkedOut}"),
        });
    }

    /// <summary>
    /// A class of which only a reference assembly is there may hold more than it shows. One that shows nothing, but can be given something,
    /// does; and so do the platform's own.
    /// </summary>
    public UnsentData? ExplainUnseen(INamedTypeSymbol part, IReadOnlyList<ShapeMember> members, MemberRules rules)
    {
        var isPlatform = TypeNames.Assembly(part).IsPlatform;

        // If the basic rules accepted more, the stored bytes of a type could lose the members that only the extended rules find.
        if (rules != MemberRules.Basic && !isPlatform && TakesOnlyMembers(part, members)) return null;
        var holdsNothing = isPlatform
            ? part.Is("System", "EventArgs") || part.Is("System", "Attribute")
            : !TakesData(part) || members.Any(member => SymbolEqualityComparer.Default.Equals(member.Symbol.ContainingType, part));
        return holdsNothing ? null : new UnsentData(
            new StoredField(part.Name, part, null, null),
            new Fault(
                $"'{Name(part)}' keeps its data in private fields of another assembly",
                isPlatform ? DoNotDerive : Wrap()));
    }

    private static string PropertyFor(StoredField parameter) =>
        $"public {TypeNames.Short(parameter.Type!)} {char.ToUpperInvariant(parameter.DisplayName[0])}{parameter.DisplayName.Substring(1)}";

    private bool IsHidden(ISymbol symbol)
    {
        foreach (var part in type.WithBases().TakeWhile(one => !SymbolEqualityComparer.Default.Equals(one, symbol.ContainingType)))
        {
            if (part.GetMembers(symbol.Name).Length > 0) return true;
        }

        return false;
    }

    /// <summary>Whether the constructors take nothing but encoded members, as that of an id whose base class holds its value.</summary>
    private bool TakesOnlyMembers(INamedTypeSymbol part, IReadOnlyList<ShapeMember> members) =>
        members.Any(static member => member.Parameter is not null)
        && part.InstanceConstructors.Where(constructor => view.Has(constructor))
            .SelectMany(static constructor => constructor.Parameters)
            .Where(parameter => !SymbolEqualityComparer.Default.Equals(parameter.Type, part))
            .All(parameter => members.Any(member => member.Symbol.Name.Equals(parameter.Name, StringComparison.OrdinalIgnoreCase)));

    private bool TakesData(INamedTypeSymbol part) => part.GetMembers().OfType<IMethodSymbol>().Any(method => method switch
    {
        _ when !view.Has(method) => false,
        { MethodKind: MethodKind.Constructor } => method.Parameters.Any(p => !SymbolEqualityComparer.Default.Equals(p.Type, part)),
        { MethodKind: MethodKind.Ordinary, IsStatic: true } => SymbolEqualityComparer.Default.Equals(method.ReturnType, part),
        _ => false,
    });

    private static string Name(INamedTypeSymbol owner) => TypeNames.Short(owner.WithNullableAnnotation(NullableAnnotation.NotAnnotated));

    private string Wrap() => Attributes.FindKind(type) is null ? CodecAdvice.For(type) : DoNotDerive;
}
