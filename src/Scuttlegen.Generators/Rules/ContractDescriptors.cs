using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Rules;

/// <summary>The texts of the rules about the contract files.</summary>
internal static class ContractDescriptors
{
    private const string Wire = "Scuttlegen.Wire";

    public static readonly DiagnosticDescriptor UnrecordedKind = Create(
        RuleIds.UnrecordedKind, DiagnosticSeverity.Warning,
        "Kind is missing from the wire contract",
        "The kind \"{0}\" is not in the wire contract: add the line {1} to WireContract.Unshipped.txt",
        "The wire contract has a line for each kind, so that reviewers see what logs will hold for ever.");

    public static readonly DiagnosticDescriptor IncompatibleLayout = Create(
        RuleIds.IncompatibleLayout, DiagnosticSeverity.Error,
        "Shipped layout has changed",
        "'{0}' of \"{1}\" {2}: {3}; {4}",
        "Logs and deployed peers still use the shipped layout. A peer skips an update that it cannot read, so states would differ.");

    public static readonly DiagnosticDescriptor UndeclaredKind = Create(
        RuleIds.UndeclaredKind, DiagnosticSeverity.Error,
        "Shipped kind is no longer declared",
        "The kind \"{0}\" was shipped, and no action declares it any more, so its updates, old and new, would have no effect here: "
        + "{1}, and keep a reducer or an upcast for it; or, to drop their effects for good in a store without an authority, {2}",
        "Updates of a shipped kind are in logs. Without a declaration they are kept and relayed, but change no state here.");

    public static readonly DiagnosticDescriptor AppendedWithoutDefault = Create(
        RuleIds.AppendedWithoutDefault, DiagnosticSeverity.Error,
        "Appended member has no default",
        "'{0}' of \"{1}\" {2}, so {3}: {4}",
        "Older updates do not have the member. They get its default: that of a parameter, an initializer, null, or zero.");

    public static readonly DiagnosticDescriptor OutdatedRecord = Create(
        RuleIds.OutdatedRecord, DiagnosticSeverity.Warning,
        "Wire contract is out of date",
        "The kind \"{0}\" {1}: {2} WireContract.Unshipped.txt",
        "The contract also records compatible changes. Once released, they must not change either.");

    public static readonly DiagnosticDescriptor MalformedContract = Create(
        RuleIds.MalformedContract, DiagnosticSeverity.Error,
        "Unreadable contract file",
        "This line of the wire contract cannot be read: {0}",
        "The build cannot check a kind whose line it cannot read.");

    public static readonly DiagnosticDescriptor RenamedStore = Create(
        RuleIds.RenamedStore, DiagnosticSeverity.Error,
        "Released store was renamed",
        "The store \"{0}\" was released, and no store has that name any more, so its logs and its deployed peers would "
        + "not be found: keep the name with [GossipStore(typeof(…), Name = {1})], or, if no log of it is needed, remove its lines",
        "The id of a store is made from its name. Without a Name in the attribute, that is the name of the class.");

    public static readonly DiagnosticDescriptor SwitchedOff = Create(
        RuleIds.SwitchedOff, DiagnosticSeverity.Error,
        "Switch of a released store has changed",
        "The store \"{0}\" was released {1}: {2}",
        "HasAuthority and OrdersByClock change what peers write to their logs. A build without the switch cannot go on from such a log.");

    public static readonly DiagnosticDescriptor GrownKey = Create(
        RuleIds.GrownKey, DiagnosticSeverity.Error,
        "Element or key of a CRDT gains a member",
        "'{0}' is appended to '{1}', which {2} identifies by all its bytes, so stored removals and those of deployed peers miss each "
        + "element or key in which it is set: leave '{1}' as it was shipped and keep '{0}' in a map beside it, keyed by an id; or, if no "
        + "such removal can meet another value than its default, suppress this error at the member",
        "A stored removal lacks the new member, so it names the value with the default. Removed elements then return at the next replay.");

    private static DiagnosticDescriptor Create(string id, DiagnosticSeverity severity, string title, string message, string description) =>
        new(id, title, message, Wire, severity, isEnabledByDefault: true, description,
            $"{SourceLinks.Files}docs/rules/{id}.md");
}
