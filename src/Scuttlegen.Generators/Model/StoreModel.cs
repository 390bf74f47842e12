namespace Scuttlegen.Generators.Model;

/// <summary>A valid <c>[Reducer]</c> method.</summary>
/// <param name="StableName">The name that seeds its draws and stands in the contract: metadata name of type and method.</param>
/// <param name="CallTarget">The method as called in generated code.</param>
/// <param name="Commutes">Whether its author promises that the order of its updates does not matter.</param>
/// <param name="Use">What of its state it reads and writes; <see langword="null"/> if that may be anything.</param>
/// <param name="IsWide">
/// Whether its action is no action but a base type, an interface or <see langword="object"/>: then it reduces every gossiped action that is one.
/// </param>
/// <param name="KnownAction">The action's facts if it is local or declared in another assembly; else they come from its own model.</param>
/// <param name="Versions">The versions of the application whose updates it reduces.</param>
/// <param name="ReadsVersion">Whether it may ask which version wrote an update.</param>
internal sealed record ReducerModel(
    string StableName,
    string CallTarget,
    string DisplayName,
    TypeFact State,
    bool AcceptsNullState,
    bool ReturnsNull,
    string ActionType,
    bool IsWide,
    ActionFacts? KnownAction,
    string? Slice,
    bool TakesContext,
    EquatableArray<KeptDraws> KeptDraws,
    bool Commutes,
    VersionRange Versions,
    bool ReadsVersion,
    StateUse? Use,
    string CodeHash,
    TypeFact DeclaringType)
{
    /// <summary>Whether it comes along with its type into the stores of other projects.</summary>
    public bool ComesAlong { get; init; }
}

/// <summary>The members of the state that a reducer names, in ordinal order.</summary>
internal sealed record StateUse(EquatableArray<string> Reads, EquatableArray<string> Writes);

/// <summary>A type that a store names.</summary>
/// <param name="Name">As written in generated code, without top-level nullable annotation.</param>
/// <param name="DisplayName">As written in the contract.</param>
/// <param name="ShortName">As written in messages.</param>
internal sealed record TypeFact(string Name, string DisplayName, string ShortName, bool IsValueType, AssemblyFact Assembly);

/// <summary>A <c>[GossipStore]</c> class, before its reducers are known.</summary>
/// <param name="NameParts">The names of the types around it, and its own.</param>
/// <param name="OwnMembers">Members of the user's own that bear the name of a generated method.</param>
/// <param name="DeclaresCanDispatch">Whether the user has written a member of that name, so that none is generated.</param>
/// <param name="HasPlainSlices">Whether a copy of the state copies what it holds, so that slices can be taken from several states.</param>
/// <param name="Identity">How two root states are compared bit by bit.</param>
/// <param name="Identities">What that takes, and what comparing the slices takes.</param>
/// <param name="Brought">The reducers and guards that types of other assemblies bring along.</param>
/// <param name="StateCodec">The state's canonical codec; <see langword="null"/> if part of it has no canonical form.</param>
/// <param name="Version">The version of the application's rules, from 1 on.</param>
/// <param name="StateVersion">The version of the state's layout; 0 if that is not tracked.</param>
/// <param name="Migrations">The earlier versions that can be read, in ascending order.</param>
/// <param name="HasAuthority">Whether one peer confirms the order of the updates.</param>
/// <param name="NamedOrder">The value that the attribute gives <c>OrdersByClock</c>, if it gives one.</param>
/// <param name="AllRulesSince">The first version that enforces the rights and rules which Scuttlegen 0.4.0 missed; 0 if unset.</param>
/// <param name="KeepsPlacesSince">The first version whose refused edits leave their places in the state; 0 if unset.</param>
/// <param name="DispatchClass">The class of its extension methods; <see langword="null"/> if none could name the store.</param>
internal sealed record StoreModel(
    DeclarationModel Declaration,
    string Type,
    string Identifier,
    EquatableArray<string> NameParts,
    string StoreName,
    string TableClass,
    bool IsPublic,
    RegistrationKind Registration,
    EquatableArray<OwnMember> OwnMembers,
    bool DeclaresCanDispatch,
    TypeFact State,
    bool StateCanBeCopied,
    string? Initial,
    EquatableArray<SliceModel> Slices,
    EquatableArray<PartModel> Composition,
    bool CanCompose,
    bool HasPlainSlices,
    IdentityCheck Identity,
    EquatableArray<IdentityHelper> Identities,
    BroughtMethods Brought,
    StateCodecModel? StateCodec,
    int Version,
    int StateVersion,
    EquatableArray<MigrationModel> Migrations,
    bool HasAuthority,
    bool? NamedOrder,
    bool RequiresRights,
    int AllRulesSince,
    int KeepsPlacesSince,
    string? DispatchClass,
    EquatableArray<TableModel> Tables = default)
{
    public const string AccessControl = "global::Scuttlegen.AccessControl";

    /// <summary>Whether logical times follow the clock by milliseconds.</summary>
    public bool OrdersByClock => NamedOrder ?? !HasAuthority;

    /// <summary>Whether a refusal of an action can change the state. An authority keeps the places itself.</summary>
    public bool KeepsPlacesOf(ActionFacts action) =>
        KeepsPlacesSince > 0 && !HasAuthority && action is { MayHoldEdit: true, IsLocal: false };

    /// <summary>Whether a reducer changes roles, so that the edits of older versions must keep their places after it.</summary>
    public bool BeginsKeepingPlacesAt(ReducerModel reducer) => KeepsPlacesSince > 1 && !HasAuthority && reducer.State.Name == AccessControl;

    /// <summary>The slice that says who may write, if the state has one.</summary>
    public SliceModel? Access => Slices.FirstOrDefault(static slice => slice.Type.Name == AccessControl);

    /// <summary>
    /// Where generated code finds the store's minimum version; <see langword="null"/> if the state has none.
    /// </summary>
    public string? MinimumVersion =>
        State.Name == AccessControl ? "current.MinimumVersion" : Access is { } slice ? $"current.{slice.Access}.MinimumVersion" : null;
}

/// <summary>The reducers and guards that the types of a state declare themselves, where these are of other assemblies.</summary>
internal sealed record BroughtMethods(EquatableArray<ReducerModel> Reducers, EquatableArray<GuardModel> Guards)
{
    /// <summary>Without those that begin after a version.</summary>
    public BroughtMethods Until(int version) => new(
        Reducers.Where(reducer => reducer.Versions.Since <= version).ToEquatableArray(),
        Guards.Where(guard => guard.Versions.Since <= version).ToEquatableArray());
}

/// <summary>A member that the user declared under the name of a generated one.</summary>
/// <param name="Parameters">The types of its parameters in generated code, or <see langword="null"/> if it is no method: then it clashes with all methods of its name.</param>
internal sealed record OwnMember(string Name, EquatableArray<string>? Parameters);

/// <summary>What the registration of one store takes.</summary>
/// <param name="Name">What is added to <c>Add</c>; no other store of the namespace has it.</param>
/// <param name="Marks">The attributes that it repeats of the store.</param>
internal sealed record RegistrationModel(
    string HintName, string Namespace, string Type, string Name, bool IsPublic, EquatableArray<string> Marks);

internal enum RegistrationKind
{
    /// <summary>No dependency injection in the compilation, or the store cannot be named outside its containing type.</summary>
    None,
    Internal,
    Public,
}

/// <summary>A property of the root state that can be replaced with <c>with</c>.</summary>
/// <param name="IsPlain">Whether it holds exactly what it was given, and no other member decides its value.</param>
/// <param name="IsLocal">Whether it is this peer's own.</param>
/// <param name="Identity">How two of its values are compared bit by bit.</param>
internal sealed record SliceModel(string Name, string Access, TypeFact Type, bool IsNullable, bool IsPlain, bool IsLocal, IdentityCheck Identity);

/// <summary>A parameter of the root state's primary constructor.</summary>
/// <param name="IsOwnInitial">Whether the type itself says how it begins, as with a member <c>Initial</c>.</param>
/// <param name="MayBeDefault">Whether it may begin with zero, false or null, even if no reducer takes it as a slice.</param>
internal sealed record PartModel(string Name, string Access, string? Initial, bool IsOwnInitial, bool IsOptional, bool MayBeDefault);

/// <summary>A store with everything it dispatches and reduces: all that the emitter prints.</summary>
/// <param name="LocalKinds">The kinds of local actions; their indices follow those of the gossiped ones.</param>
/// <param name="VersionedKinds">
/// The kinds that have other rules if other versions of the application wrote them; their indices follow those of the local ones.
/// </param>
/// <param name="Genesis">What reduces the genesis; <see langword="null"/> if nothing does.</param>
/// <param name="Bits">The slices that stand for themselves in sets of slices; others change only when all may.</param>
/// <param name="Identities">The types that are compared member by member, those that the slices or the root need.</param>
/// <param name="ReplaysSlices">Whether a replay of some slices is less work than one of all.</param>
internal sealed record StoreBinding(
    StoreModel Store,
    string Initial,
    EquatableArray<KindBinding> Kinds,
    EquatableArray<KindBinding> LocalKinds,
    EquatableArray<KindBinding> VersionedKinds,
    KindBinding? Genesis,
    EquatableArray<string> CodeTypes,
    EquatableArray<SliceBit> Bits,
    EquatableArray<IdentityHelper> Identities,
    bool ReplaysSlices)
{
    /// <summary>The kinds in the order of their indices.</summary>
    public IReadOnlyList<KindBinding> AllKinds => [.. Kinds, .. LocalKinds, .. VersionedKinds];

    /// <summary>Everything that reduces what peers exchange.</summary>
    public IEnumerable<KindBinding> GossipedRules =>
        [.. Kinds, .. VersionedKinds, .. Genesis is null ? Array.Empty<KindBinding>() : [Genesis]];
}

/// <summary>A slice and its bit.</summary>
internal sealed record SliceBit(SliceModel Slice, ulong Mask);

/// <summary>One kind and its reducers, slices in ordinal order, the root last.</summary>
/// <param name="Upcasts">The upcasts that turn an old action into the one that the reducers take, in the order of their calls.</param>
/// <param name="WrittenBy">The versions whose updates it is for; <see langword="null"/> if it is for all.</param>
internal sealed record KindBinding(
    ActionFacts Action, EquatableArray<ReducerBinding> Slices, ReducerModel? Root, KindHooks Hooks, SliceFacts Facts,
    EquatableArray<UpcastModel> Upcasts = default, WrittenBy? WrittenBy = null)
{
    /// <summary>Of an old action, the one that it becomes.</summary>
    public ActionFacts? AfterUpcasts { get; init; }

    /// <summary>Of an old action, the <see cref="ActionFacts.Validation"/> of the one that it becomes.</summary>
    public EquatableArray<ValidatedType> ValidationAfterUpcasts => AfterUpcasts?.Validation ?? default;
}

/// <summary>What a kind depends on and changes.</summary>
/// <param name="RootWrites">The part of <paramref name="Writes"/> that its root-level reducer writes.</param>
internal sealed record SliceFacts(ulong Reads, ulong Writes, ulong RootWrites, bool Commutes)
{
    public const ulong All = ulong.MaxValue;
}

internal sealed record ReducerBinding(SliceModel Slice, ReducerModel Reducer, ulong Mask);
