using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Rules;

/// <content>What a change of names in one's own code may not lose.</content>
internal static partial class Descriptors
{
    public static readonly DiagnosticDescriptor InvalidDrawsAs = Error(
        RuleIds.InvalidDrawsAs, Usage,
        "Invalid use of [DrawsAs]",
        "'{0}' cannot draw as \"{1}\": {2}",
        "The attribute goes on a reducer or guard that takes a ReplayContext. "
        + "Its name is the one under which the method drew before it, its type, its namespace or its slice was renamed.");

    public static readonly DiagnosticDescriptor RenamedDraws = Error(
        RuleIds.RenamedDraws, Wire,
        "Released draws have lost their name",
        "{0}, so every id that was drawn as \"{1}\" changes, and what was done to those ids is lost: {2}; "
        + "or, if no log needs them, remove the line of \"{1}\" from WireContract.Shipped.txt",
        "What a reducer or guard draws from its ReplayContext is seeded by the names of its type and method, of the kind, and of the slice. "
        + "Logs hold what was done to the ids that were drawn so.");

    public static readonly DiagnosticDescriptor SharedKind = Error(
        RuleIds.SharedKind, Wire,
        "Two actions of a project have the same kind",
        "'{0}' and '{1}' share the kind \"{2}\", but the wire contract describes only '{1}': "
        + "give '{0}' a kind of its own with [GossipAction(\"{3}\")], or, if logs hold both already, suppress this finding and keep the layout of '{0}' yourself",
        "Actions of different stores may have one kind. "
        + "The wire contract holds one line for each kind, so it can watch over only one of two layouts.");

    public static readonly DiagnosticDescriptor SharedDrawName = BuildError(
        RuleIds.SharedDrawName,
        "Two methods draw the same random values",
        "{0} and {1} both draw from the name {2} for \"{3}\", so they get the same ids and random values; "
        + "give a draw that is not released another name, or suppress this error if both are released",
        "A named draw depends on the update and the name, and not on the method that makes it.");

    public static readonly DiagnosticDescriptor ChangedDraws = BuildError(
        RuleIds.ChangedDraws,
        "Released ids or random values change",
        "Logged updates of \"{1}\" get other ids or random values from the draws {0}: {2}; {3}; "
        + "or, if the values stay or no log depends on them, remove line {4} of WireContract.Shipped.txt",
        "The value of a draw depends on the earlier draws of the same name. If an id changes, the logged edits of its item are lost.");

    private static DiagnosticDescriptor BuildError(string id, string title, string message, string description) =>
        new(id, title, message, Wire, DiagnosticSeverity.Error, isEnabledByDefault: true, description,
            $"{SourceLinks.Files}docs/rules/{id}.md", WellKnownDiagnosticTags.CompilationEnd);
}
