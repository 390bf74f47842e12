using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Binding;

/// <summary>Finds the actions of a store whose authors or patches are not checked as the user has asked.</summary>
internal static class RightFindings
{
    /// <param name="binding">The store with its actions.</param>
    /// <param name="problemsOf">Takes the findings of an action, which are reported at the returned location.</param>
    public static void Report(StoreBinding binding, Func<ActionFacts, (Problems Problems, Location Location)> problemsOf)
    {
        // An old action has the rights of the action that it becomes.
        var store = binding.Store;
        foreach (var action in binding.Kinds.Where(static kind => kind.Upcasts.Count == 0).Select(static kind => kind.Action))
        {
            var (problems, location) = problemsOf(action);
            if (FindFault(action, store) is { } reason)
            {
                problems.Add(Descriptors.InvalidRights, location, store.Identifier, action.ShortName, reason);
                continue;
            }

            foreach (var right in action.Rights) Rights.ReportIfKept(right, action, action.ShortName, store, location, problems);
            if (IsEdit(action)) continue;
            foreach (var table in store.Tables.Where(table => action.Layout.Contains(table.PatchType + "[")))
            {
                foreach (var member in table.LockedByGuard)
                {
                    problems.Add(
                        Descriptors.UncheckedValidation, location, "[Editable]", member,
                        $"the member only inherits it, so a patch in '{action.ShortName}' can still hold the member",
                        "refuse such a patch in a [Guard], or repeat the attribute on the row's member if the row is not released");
                }
            }
        }
    }

    private static bool IsEdit(ActionFacts action) => action.Type.StartsWith(Tables.TableTypes.InCode + "Row", StringComparison.Ordinal);

    private static string? FindFault(ActionFacts action, StoreModel store)
    {
        if (IsEdit(action))
        {
            var isDeclared = store.Tables.Any(table => table.Edits.Any(edit => edit.Type == action.Type));
            return isDeclared ? null : "a reducer takes it, but no table has such edits; mark the table with [EditedBy]";
        }

        if (action.Rights.Count == 0 && store.RequiresRights && !TypeNames.IsOfScuttlegen(action.Assembly.Name))
            return "the store has RequireRights; mark the action with [DispatchedBy], for AccessRole.Writer, AccessRole.Owner or roles";
        return action.Rights.Select(right => Rights.FindFault(right, action, store)).FirstOrDefault(static fault => fault is not null);
    }
}
