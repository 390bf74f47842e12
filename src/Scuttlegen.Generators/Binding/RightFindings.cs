using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Binding;

/// <summary>Finds the actions of a store whose authors are not checked as the user has asked.</summary>
internal static class RightFindings
{
    public static IEnumerable<(ActionFacts Action, string Reason)> Of(StoreBinding binding) =>
        from kind in binding.Kinds
        where kind.Upcasts.Count == 0 // An old action has the rights of the action that it becomes.
        let reason = FindFault(kind.Action, binding.Store)
        where reason is not null
        select (kind.Action, reason);

    private static string? FindFault(ActionFacts action, StoreModel store)
    {
        if (action.Type.StartsWith(Tables.TableTypes.InCode + "Row", StringComparison.Ordinal))
        {
            var isDeclared = store.Tables.Any(table => table.Edits.Any(edit => edit.Type == action.Type));
            return isDeclared ? null : "a reducer takes it, but no table has such edits; mark the table with [EditedBy]";
        }

        if (action.Rights.Count == 0 && store.RequiresRights && !TypeNames.IsOfScuttlegen(action.Assembly.Name))
            return "the store has RequireRights; mark the action with [DispatchedBy], for AccessRole.Writer, AccessRole.Owner or roles";
        return action.Rights.Select(right => Rights.FindFault(right, action, store)).FirstOrDefault(static fault => fault is not null);
    }
}
