using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>
/// The result of a library's call stands for all that the call was given. So a list of a game's events seems to hold the game's dice too.
/// This class finds such objects by their types.
/// </summary>
internal static class StrayObjects
{
    /// <summary>The objects that seem to be in a collection of a library's class although they cannot be, and in no member.</summary>
    public static HashSet<Node> Among(IReadOnlyCollection<Node> nodes, FlowState state, MemberRun run)
    {
        var slots = nodes.SelectMany(holder => state.MembersOf(holder), static (holder, slot) => (holder.Type, slot.Member, slot.Value));
        var strays = new HashSet<Node>(
            from slot in slots
            where slot.Member is null
            let element = FlowTypes.ElementTypeOf(slot.Type)
            where run.Apis.Libraries.Objects.IsForeign(element)
            from held in slot.Value.Nodes
            where held.Type is { } type && !run.Context.Compilation.ClassifyCommonConversion(type, element!).Exists
            select held);
        if (strays.Count > 0)
            strays.ExceptWith(slots.Where(static slot => slot.Member is not null).SelectMany(static slot => slot.Value.Nodes));
        return strays;
    }
}
