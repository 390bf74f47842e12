namespace Scuttlegen.Crdt;

/// <summary>
/// Settles writes of actions that were dispatched as one, and so have the same stamp. The number of the action
/// (<see cref="Stamp.Part"/>) counts only at the moment of writing: no value keeps it, so merges do not know it.
/// </summary>
internal static class GroupWrites
{
    /// <summary>Whether a new write comes from a later action of the update that made the held one.</summary>
    public static bool Replaces(Stamp written, Stamp held, bool winsTie) => written == held && (winsTie || written.Part > 0);
}
