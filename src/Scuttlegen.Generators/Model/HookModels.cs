namespace Scuttlegen.Generators.Model;

/// <summary>A valid <c>[Guard]</c> method.</summary>
/// <param name="StableName">As a reducer's, and never equal to one.</param>
/// <param name="IsWide">Whether its action is no action but a base type, an interface or <see langword="object"/>: then it judges every gossiped action that is one.</param>
/// <param name="Reads">The members of the state that it names, in ordinal order; <see langword="null"/> if it may read any.</param>
internal sealed record GuardModel(
    string StableName,
    string CallTarget,
    string DisplayName,
    TypeFact State,
    bool AcceptsNullState,
    string ActionType,
    bool IsWide,
    ActionFacts? KnownAction,
    string? Slice,
    bool TakesContext,
    EquatableArray<KeptDraws> KeptDraws,
    VersionRange Versions,
    bool ReadsVersion,
    EquatableArray<string>? Reads,
    string CodeHash,
    TypeFact DeclaringType)
{
    /// <summary>Of a generated guard, the expression that takes the place of a call: the name of the broken rule, or null.</summary>
    public string? Refusal { get; init; }

    /// <summary>Whether it returns a reason or null, in place of a Boolean.</summary>
    public bool GivesReason { get; init; }

    /// <summary>Whether it comes along with its type into the stores of other projects.</summary>
    public bool ComesAlong { get; init; }

    /// <summary>Whether it compares the states <c>before</c> and <c>result</c>, after the reducers have run.</summary>
    public bool IsOnResult { get; init; }

    /// <summary>Whether it is generated, or checks a role.</summary>
    public bool IsBuiltIn => Refusal is not null || DeclaringType.Name == StoreModel.AccessControl;

    /// <summary>A guard of a slice that has no method.</summary>
    public static GuardModel Generated(string name, SliceModel slice, string action, string refusal) => new(
        "check " + name, CallTarget: "", name, slice.Type, AcceptsNullState: true, action, IsWide: false, KnownAction: null, slice.Name,
        TakesContext: false, KeptDraws: default, VersionRange.All, ReadsVersion: false, Reads: null, CodeHash: "", slice.Type)
    {
        Refusal = refusal,
    };
}

internal enum HookRole
{
    Verifier,
    Signer,
    Admission,
}

internal enum HookReturn
{
    Value,
    ValueTask,
    Task,
}

/// <summary>A valid <c>[Verifier]</c>, <c>[Signer]</c> or <c>[Admission]</c> method.</summary>
/// <param name="Arguments">What generated code passes after the action.</param>
/// <param name="State">The state whose history it takes, if it takes one.</param>
internal sealed record HookModel(
    HookRole Role,
    string StableName,
    string CallTarget,
    string DisplayName,
    string ActionType,
    ActionFacts? KnownAction,
    EquatableArray<string> Arguments,
    HookReturn Returns,
    TypeFact? State,
    string CodeHash,
    TypeFact DeclaringType)
{
    public bool IsAsync => Returns != HookReturn.Value;
}

/// <summary>The guards, hooks and upcasts of a compilation.</summary>
internal sealed record HookSet(EquatableArray<GuardModel> Guards, EquatableArray<HookModel> Hooks, EquatableArray<UpcastModel> Upcasts);

/// <summary>The hooks of one kind of action, in the order in which they are called.</summary>
internal sealed record KindHooks(
    EquatableArray<GuardBinding> Guards, EquatableArray<HookModel> Verifiers, HookModel? Signer, EquatableArray<HookModel> Admissions)
{
    public static readonly KindHooks None = new(Guards: default, Verifiers: default, Signer: null, Admissions: default);
}

/// <summary>A guard and the slice it judges; <see langword="null"/> for the root state.</summary>
internal sealed record GuardBinding(GuardModel Guard, SliceModel? Slice);
