using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Rules;

/// <summary>The rules' texts. Each message names the thing in the user's code and the way out.</summary>
internal static partial class Descriptors
{
    private const string Usage = "Scuttlegen.Usage";
    private const string Wire = "Scuttlegen.Wire";
    private const string State = "Scuttlegen.State";

    public static readonly DiagnosticDescriptor NotPartial = Error(
        RuleIds.NotPartial, Usage,
        "Type is not partial",
        "'{0}' must be declared partial, because members are generated into {1}",
        "The generator adds the codec of an action, the methods of a store, or the operations of a CRDT state, to the type itself. That takes 'partial' on the type and on every type that contains it.");

    public static readonly DiagnosticDescriptor StoreWithoutReducers = Error(
        RuleIds.StoreWithoutReducers, Usage,
        "Store has no reducer",
        "The store '{0}' has no reducer for its state '{1}': {2}",
        "A store's actions are those that at least one reducer of its state, or of one of the state's properties, takes. Without any, nothing can be dispatched.");

    public static readonly DiagnosticDescriptor ActionWithoutReducer = Warning(
        RuleIds.ActionWithoutReducer, Usage,
        "No store reduces the action",
        "No store in this project reduces '{0}', so it cannot be dispatched: declare a reducer for it, or remove the action",
        "A store can dispatch only the actions that its reducers take.");

    public static readonly DiagnosticDescriptor DuplicateReducer = Error(
        RuleIds.DuplicateReducer, Usage,
        "Two reducers for one slice and action",
        "'{0}' and '{1}' both reduce '{2}' for {3}, and the order of the two would decide the state: {4}",
        "Each action has at most one reducer for the root state and one for each slice.");

    public static readonly DiagnosticDescriptor InvalidReducer = Error(
        RuleIds.InvalidReducer, Usage,
        "Invalid reducer signature",
        "'{0}' cannot be a reducer: {1}",
        "A reducer is called directly by generated code, as TState Method(TState state, TAction action) or TState Method(TState state, TAction action, ReplayContext context).");

    public static readonly DiagnosticDescriptor ReducerWithoutStore = Warning(
        RuleIds.ReducerWithoutStore, Usage,
        "Reducer belongs to no store",
        "'{0}' never runs, because no store in this project has '{1}' as its state, or as a settable public property of that; declare it in the project of its store",
        "Reducers are matched with stores by the type of their state.");

    public static readonly DiagnosticDescriptor AmbiguousSlice = Error(
        RuleIds.AmbiguousSlice, Usage,
        "Reducer fits several slices",
        "'{0}' could reduce any of the properties {1} of '{2}', which have one type: choose with [Reducer(Slice = nameof({2}.{3}))]",
        "Where two properties of the root state have the same type, the type does not say which of them a reducer is for.");

    public static readonly DiagnosticDescriptor UnclaimedReducer = Error(
        RuleIds.UnclaimedReducer, Usage,
        "Reducer of a platform type fits several states",
        "'{0}' would run for each of the states {2}, because they all hold the .NET type '{1}': choose with [Reducer(Slice = …)], or give the value a type of its own",
        "A property of type int or string does not say whose it is. A reducer written for one state would silently reduce every state with such a property.");

    public static readonly DiagnosticDescriptor UnknownSlice = Error(
        RuleIds.UnknownSlice, Usage,
        "Slice names no property of the root state",
        "No store's state has a settable public property '{0}' of type '{1}', which '{2}' asks for: correct the Slice of its [Reducer]",
        "Slice must be the name of a public property of a store's root state that has the reducer's state type and can be replaced with 'with'.");

    public static readonly DiagnosticDescriptor MissingInitialState = Error(
        RuleIds.MissingInitialState, Usage,
        "State has no initial value",
        "The state '{0}' of the store '{1}' has no initial value: give it a property 'public static {0} Initial {{ get; }}' or a constructor without parameters",
        "Replay begins with the initial state: a static member 'Initial' (or 'Empty') of the state's own type, a parameterless "
        + "constructor, the default of a struct, or a record's primary constructor if each of its parameters has an initial value.");

    public static readonly DiagnosticDescriptor StateCannotBeCopied = Error(
        RuleIds.StateCannotBeCopied, Usage,
        "State with slices is neither a record nor a struct",
        "'{0}' has reducers for its properties but is neither a record nor a struct, so they cannot be replaced with 'with': declare it as a record",
        "The root state of slices is copied with the results of their reducers.");

    public static readonly DiagnosticDescriptor UnsupportedStore = Error(
        RuleIds.UnsupportedStore, Usage,
        "Invalid store declaration",
        "'{0}' cannot be a store: {1}",
        "The generator makes the class a Store<TState> with a constructor of its own, opened with OpenAsync.");

    public static readonly DiagnosticDescriptor LocalActionOnGossipedState = Error(
        RuleIds.LocalActionOnGossipedState, Usage,
        "Local action changes replicated state",
        "'{0}' reduces the local action '{1}' for {2}, so this peer's state would differ from all others': mark the property with [LocalSlice], or the action with [GossipAction]",
        "Other peers never get a local action. So it may change only properties that are marked [LocalSlice].");

    public static readonly DiagnosticDescriptor GossipedActionOnLocalSlice = Error(
        RuleIds.GossipedActionOnLocalSlice, Usage,
        "Gossiped action has a reducer on a local slice",
        "'{0}' reduces the gossiped action '{1}' for the local slice '{2}', which only local actions may write: mark the action with [LocalAction], or remove [LocalSlice]",
        "A local slice differs from peer to peer, and only [LocalAction] types are reduced on it.");

    public static readonly DiagnosticDescriptor LocalAndGossiped = Error(
        RuleIds.LocalAndGossiped, Usage,
        "Action is both gossiped and local",
        "'{0}' is marked with both [GossipAction] and [LocalAction]: remove one of them",
        "A gossiped action is reduced on every peer, a local one on this peer alone.");

    public static readonly DiagnosticDescriptor MisplacedLocalSlice = Error(
        RuleIds.MisplacedLocalSlice, Usage,
        "Invalid local slice",
        "[LocalSlice] has no effect on '{0}', which is not a settable public property of a store's root state: move it there",
        "A local slice is a public property of the root state that 'with' can replace.");

    public static readonly DiagnosticDescriptor MemberIsGenerated = Error(
        RuleIds.MemberIsGenerated, Usage,
        "Member collides with a generated one",
        "'{1}' declares '{0}', which the generator writes too: {2}",
        "Stores get OpenAsync, and Dispatch and DispatchAsync for each action; actions get the members of IGossipAction; CRDT states get Empty, Merge, MergeDelta, IsSubsumedBy, With and Delta. A member of one's own must differ in name or parameters.");

    public static readonly DiagnosticDescriptor UnsupportedMember = Error(
        RuleIds.UnsupportedMember, Wire,
        "Member of an action cannot be serialized",
        "The member '{0}' has the type '{1}', which cannot be serialized: {2}; {3}",
        "Each member of an action must have the same value after it is serialized and read back.");

    public static readonly DiagnosticDescriptor UnsupportedAction = Error(
        RuleIds.UnsupportedAction, Wire,
        "Action cannot be created from its members",
        "'{0}' cannot be an action: {1}",
        "Receivers create the action from the members they read.");

    public static readonly DiagnosticDescriptor DuplicateKind = Error(
        RuleIds.DuplicateKind, Wire,
        "Two actions of a store have the same kind",
        "'{0}' and '{1}' have one kind, \"{2}\", in the store '{3}': give one of them another with [GossipAction(\"…\")], "
            + "or its row with [Row(\"…\")]",
        "Peers identify an action's type by its kind. By default, that is the type's simple name.");

    public static readonly DiagnosticDescriptor InvalidKind = Error(
        RuleIds.InvalidKind, Wire,
        "Invalid kind name",
        "The kind \"{0}\" of '{1}' is not valid: {2}",
        "Kinds that begin with $ are reserved for the protocol; longer ones do not fit its header.");

    public static readonly DiagnosticDescriptor UnsupportedUnion = Error(
        RuleIds.UnsupportedUnion, Wire,
        "Union has no fixed list of sealed cases",
        "The union '{0}', which the member '{1}' holds, cannot be serialized: {2}; {3}",
        "A union is serialized as the index of its case and the case's value. So it needs a fixed list of sealed cases.");

    public static readonly DiagnosticDescriptor StateWithoutCanonicalForm = Error(
        RuleIds.StateWithoutCanonicalForm, State,
        "State has no canonical form",
        "'{0}' of type '{1}' has no canonical form, so peers do not compare their states and divergence goes unseen: {2}; {3}",
        "Peers with the same updates compare hashes of their states. So equal states must have equal bytes.");

    public static readonly DiagnosticDescriptor UnsupportedCrdtState = Error(
        RuleIds.UnsupportedCrdtState, State,
        "[CrdtState] is not a sealed record",
        "'{0}' cannot be a [CrdtState]: {1}",
        "The generator writes its merge from its members. A derived type could add data that the merge would lose.");

    public static readonly DiagnosticDescriptor UnsupportedCrdtMember = Error(
        RuleIds.UnsupportedCrdtMember, State,
        "Member of a [CrdtState] cannot be merged, set or serialized",
        "'{0}' cannot be part of a [CrdtState]: {1}; {2}",
        "Each member is merged with its counterpart, put into a new record, and written in one canonical form.");

    public static readonly DiagnosticDescriptor StaleLibrary = Error(
        RuleIds.StaleLibrary, Usage,
        "Library was built with another release of Scuttlegen",
        "'{0}' holds code that Scuttlegen {1} has generated, and this project uses {2}: update its packages to {2}, and build it again",
        "Generated code works only with the runtime of its own release.");

    private static DiagnosticDescriptor Error(string id, string category, string title, string message, string description) =>
        Create(id, category, DiagnosticSeverity.Error, title, message, description);

    /// <summary>A case of a rule that is an error, with a message of its own.</summary>
    private static DiagnosticDescriptor ErrorOf(DiagnosticDescriptor rule, string message) => new(
        rule.Id, rule.Title, message, rule.Category, DiagnosticSeverity.Error, isEnabledByDefault: true,
        rule.Description, rule.HelpLinkUri);

    private static DiagnosticDescriptor Warning(string id, string category, string title, string message, string description) =>
        Create(id, category, DiagnosticSeverity.Warning, title, message, description);

    private static DiagnosticDescriptor Create(
        string id, string category, DiagnosticSeverity severity, string title, string message, string description) =>
        new(id, title, message, category, severity, isEnabledByDefault: true, description,
            $"{SourceLinks.Files}docs/rules/{id}.md");
}
