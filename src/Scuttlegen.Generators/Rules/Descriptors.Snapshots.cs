using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Rules;

/// <content>Snapshots of states, which later versions read.</content>
internal static partial class Descriptors
{
    public static readonly DiagnosticDescriptor InvalidMigration = Error(
        RuleIds.InvalidMigration, Usage,
        "Invalid migration",
        "'{0}' cannot be a migration: {1}",
        "The class of a store declares its migrations, as static TNew Method(TOld state). "
        + "They lead from each earlier version of the state to the present one.");

    public static readonly DiagnosticDescriptor UnreadableSnapshots = Error(
        RuleIds.UnreadableSnapshots, Wire,
        "Released snapshots would be unreadable",
        "Snapshots of \"{0}\"{1} cannot be read: {2}",
        "A history that was cut begins with a snapshot of the state. "
        + "It is kept on disks and sent to newcomers, so later versions of an application read it.");
}
