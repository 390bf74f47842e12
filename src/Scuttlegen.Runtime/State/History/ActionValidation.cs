using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>Checks the validation attributes of a new update's actions: for its author, and for an authority. Replays do not.</summary>
internal static class ActionValidation
{
    /// <returns>The first broken rule; <see langword="null"/> if all actions are valid.</returns>
    public static UnappliedCause? FindCause<TState>(ReplayTable<TState> table, in LogEntry entry)
    {
        if (entry.Kind == LogEntry.NoKind) return null;
        if (entry.Action is not ActionGroup group) return FindCause(table, entry.Kind, entry.Action!);
        foreach (var part in group.Parts)
        {
            if (FindCause(table, part.Kind, part.Action) is { } cause) return cause;
        }

        return null;
    }

    private static InvalidValue? Describe<TState>(ReplayTable<TState> table, string rule) =>
        Tables.BrokenRule.Of(rule) is { } broken && table.MessageOf(broken) is { } message ? new(broken.Member, message) : null;

    private static UnappliedCause? FindCause<TState>(ReplayTable<TState> table, int kind, object action)
    {
        try
        {
            return table.FindBrokenRule(table.WithoutVersion(kind), action) is { } rule
                ? new(UnappliedReason.Guard, table.NameOf(kind), rule) { Details = new(Thrown: null, Describe(table, rule)) }
                : null;
        }
        catch (Exception exception) when (!Exhaustion.IsCauseOf(exception))
        {
            // A property or an upcast of the application has thrown.
            return new(UnappliedReason.Exception, table.NameOf(kind), Detail: UnappliedCause.Describe(exception));
        }
    }
}
