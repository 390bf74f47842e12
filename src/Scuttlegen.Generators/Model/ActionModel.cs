namespace Scuttlegen.Generators.Model;

/// <summary>What a store needs to know of an action.</summary>
/// <param name="Type">The type as written in generated code.</param>
/// <param name="ShortName">The type as written in messages.</param>
/// <param name="IsLocal">Whether it never leaves its peer: it has no codec, and its kind serves only messages and draws.</param>
/// <param name="Supertypes">The base types and interfaces that are nobody else's but its authors', in ordinal order: a guard of one of them judges it.</param>
/// <param name="Marks">The attributes that generated members which take it must repeat.</param>
/// <param name="RoundTripsExactly">
/// Whether decoding cannot fail, no reducer can tell a decoded action from the original, and nobody else can mutate it.
/// </param>
internal sealed record ActionFacts(
    string Type, string ShortName, string Kind, bool IsValueType, bool IsPublic, bool RoundTripsExactly, string Layout, AssemblyFact Assembly, bool IsLocal = false,
    EquatableArray<string> Supertypes = default, EquatableArray<string> Marks = default, EquatableArray<RightModel> Rights = default,
    bool HasMutableParts = false)
{
    private const string GenesisKind = "$genesis";

    /// <summary>What comes before every update: reduced as an action is, and never dispatched or gossiped.</summary>
    public static readonly ActionFacts Genesis = new(
        "global::Scuttlegen.Genesis", "Genesis", GenesisKind, IsValueType: false, IsPublic: true, RoundTripsExactly: true, Layout: "", new AssemblyFact("Scuttlegen.Runtime", IsPlatform: false));

    public bool IsGenesis => Kind == GenesisKind;

    /// <summary>The types whose validation attributes a new action must meet, its own first.</summary>
    public EquatableArray<ValidatedType> Validation { get; init; }

    /// <summary>The layout that storages record, if it is an edit of a table. Other actions have that in their generated code.</summary>
    public string? LayoutOfEdit { get; init; }

    /// <summary>
    /// Edits have codecs of their own, and any such codec may write an edit. The layout of another assembly's action may be unknown.
    /// </summary>
    public bool MayHoldEdit { get; } = Layout.Contains("codec(") || Layout == "?" || Layout.Contains(":?");
}

/// <summary>An assembly that holds code a store runs.</summary>
internal sealed record AssemblyFact(string Name, bool IsPlatform);

/// <summary>A <c>[GossipAction]</c> type and its codec.</summary>
/// <param name="SharesHelpers">Whether its helpers may stand outside of it, where other actions can call them too.</param>
/// <param name="UsesObsolete">Whether its codec may name something that only obsolete code may use.</param>
internal sealed record ActionModel(
    ActionFacts Facts,
    DeclarationModel Declaration,
    string CodecClass,
    bool IsRecursive,
    ObjectModel Root,
    EquatableArray<HelperType> Helpers,
    EquatableArray<ObjectModel> Objects,
    bool SharesHelpers,
    bool UsesObsolete,
    bool IsReason = false,
    string? RecordedLayout = null);

/// <summary>Where generated members of a type go.</summary>
/// <param name="HintName">The file name without its feature, unique also where letter case is ignored.</param>
/// <param name="Namespace">The namespace, escaped, or empty.</param>
/// <param name="Headers">The declarations to open, outermost first: <c>partial class Outer</c>, <c>partial record Inner</c>.</param>
/// <param name="Marks">The attributes that generated members which name the type must repeat.</param>
internal sealed record DeclarationModel(
    string HintName, string Namespace, EquatableArray<string> Headers, EquatableArray<string> Marks = default, UsingsModel? Usings = null);

/// <summary>The using directives that a generated file needs to repeat the user's text.</summary>
internal sealed record UsingsModel(EquatableArray<string> OfFile, EquatableArray<string> OfNamespace);

/// <summary>A type that is encoded as the CBOR array of its members.</summary>
/// <param name="IsTuple">Whether it is created as a tuple, without its type's name.</param>
/// <param name="MayBeDerived">Whether an instance may be of a type derived from it, whose further members are not known here.</param>
/// <param name="Made">The local that holds the instance while its fields are set.</param>
/// <param name="Creation">The constructor, if it is called past the compiler's demand for required members.</param>
internal sealed record ObjectModel(
    string Helper, string Type, bool IsValueType, EquatableArray<MemberModel> Members,
    bool IsTuple = false, bool MayBeDerived = false, string Made = "made", CreationModel? Creation = null, ReadBackModel? ReadBack = null)
{
    /// <summary>The computed and hidden values, each named with its type. Only actions are checked for them.</summary>
    public EquatableArray<ShownValue> FurtherShown { get; init; }

    /// <summary>The members that are on the wire.</summary>
    public IReadOnlyList<MemberModel> Encoded => [.. Members.Where(m => m.Fixed is null)];
}

/// <summary>Makes the runtime check that a value reads back as it was, because the build cannot.</summary>
/// <param name="Name">The type's name in messages.</param>
internal sealed record ReadBackModel(string Name, EquatableArray<ShownValue> Shown);

/// <summary>A value that is not encoded, and that a decoded copy must show too.</summary>
/// <param name="Code">Gets it from the variable <c>shown</c>.</param>
internal sealed record ShownValue(string Member, string Code);

/// <summary>One member of an action, of a state, or of a type nested in either.</summary>
/// <param name="Access">The member's identifier, escaped.</param>
/// <param name="Local">The local that holds it while reading.</param>
/// <param name="Missing">Its value if an array ends before it; <see langword="null"/> if that is an error.</param>
/// <param name="IsArgument">Whether it is passed to the constructor, in the order of the members.</param>
/// <param name="IsAssigned">Whether it is assigned in the object initializer.</param>
/// <param name="Fixed">The value that it has after reading if it is not encoded; it then has no wire type.</param>
/// <param name="Field">The field behind it, if generated code reads or sets that itself.</param>
/// <param name="ReadsField">Whether the field is encoded rather than what the getter makes of it.</param>
/// <param name="SetsField">Whether the field is set after the instance was created.</param>
/// <param name="Initializer">Why its initializer is not its default.</param>
/// <param name="InitialPath">The members that lead to it from the initial state, if its default is its value there.</param>
internal sealed record MemberModel(
    string Name, string Access, string Local, WireType Type, MemberDefault? Missing, bool IsArgument, bool IsAssigned,
    string? Fixed = null, FieldModel? Field = null, bool ReadsField = false, bool SetsField = false,
    UnusedInitializer Initializer = UnusedInitializer.None, string? InitialPath = null)
{
    /// <summary>Whether the member is a class that must not be null, and whose own codec could not name the member.</summary>
    public bool IsRequiredObject { get; init; }

    /// <summary>Whether the member is declared <c>= default</c>. A default array in it is then no mistake.</summary>
    public bool IsDeclaredDefault { get; init; }

    /// <summary>Whether the value is read and dropped: other members hold all that it shows.</summary>
    public bool IsDropped => !IsArgument && !IsAssigned && !SetsField;
}

/// <summary>The value of a member if the bytes end before it.</summary>
/// <param name="Code">The expression in generated code.</param>
/// <param name="Text">The value that the member's own declaration gives it, as text for the wire contract.</param>
/// <param name="IsInitializer">Whether that is the value of an initializer.</param>
internal sealed record MemberDefault(string Code, string Text, bool IsInitializer = false);

/// <summary>Why the initializer of a member is not its default.</summary>
internal enum UnusedInitializer
{
    /// <summary>It has none, or it is the default.</summary>
    None,

    /// <summary>Peers might get different values from it.</summary>
    NotFixed,

    /// <summary>The build cannot see whether it has one.</summary>
    OfOtherAssembly,
}
