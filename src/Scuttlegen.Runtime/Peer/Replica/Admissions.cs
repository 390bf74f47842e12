using Scuttlegen.Gossip;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Determines for which batches this peer's <c>[Admission]</c> methods (its admissions) have to be called, and prepares these calls.
/// </summary>
/// <param name="context">The peer.</param>
/// <param name="table">The store's admissions.</param>
/// <param name="decoder">Decodes updates.</param>
/// <param name="answered">Takes the answer whether a batch may enter.</param>
internal sealed class Admissions<TState>(
    ModuleContext context, ReplayTable<TState> table, UpdateDecoder<TState> decoder, Action<WaitingBatch, bool> answered)
{
    private readonly HashSet<string> _kindsWithAdmission = [.. table.Kinds.Zip(table.Hooks)
        .Where(static kind => kind.Second.HasFlag(KindHooks.Admission))
        .Select(static kind => kind.First)];
    private readonly OccurrenceCounts<(Source Source, string Kind)> _thrown = new(static key => (default, key.Kind));

    /// <summary>Whether the store has any admission.</summary>
    public bool HasAny => _kindsWithAdmission.Count > 0;

    /// <summary>Whether an admission has to decide about a batch.</summary>
    public bool MustDecide(Source source, Batch batch)
    {
        // A batch that cannot be decrypted does not change the state, so no admission is called.
        var opened = context.Encryption.Open(source, batch);
        if (!opened.IsOpen) return false;

        // An update with several actions appears in the list of kinds only as ActionGroup.Kind. So decode such updates, to find out whether
        // one of their actions has an admission.
        var kinds = opened.Updates.Kinds;
        return kinds.Any(HasAdmission) || (kinds.Contains(ActionGroup.Kind) && UpdatesIn(source, batch).Count > 0);
    }

    /// <summary>Adds a job for each waiting batch about which no admission has been called yet.</summary>
    /// <param name="intake">Holds the waiting batches.</param>
    /// <param name="history">The history that admissions can read. It must contain all received updates.</param>
    public void Ask(FeedIntake intake, Func<History<TState>> history)
    {
        History<TState>? taken = null;
        foreach (var waiting in intake.Unasked())
        {
            waiting.NoteAsked(intake.IsFirst(waiting));
            var updates = UpdatesIn(waiting.Source, waiting.Batch);
            context.Jobs.Add(new AdmissionQuestion<TState>(table, waiting, updates, taken ??= history(), Answer));
        }
    }

    /// <summary>Passes an answer on. Reports the first, second, fourth … exception of an admission for each source and kind.</summary>
    private void Answer(WaitingBatch waiting, AdmissionAnswer answer)
    {
        if (answer.Exception is { } exception && _thrown.Count((waiting.Source, answer.Update.Kind!), out var occurrences))
            context.Raise(new AdmissionThrew(answer.Update.Stamp, answer.Update.Kind!, exception, occurrences));
        answered(waiting, answer.MayEnter);
    }

    /// <summary>Returns the updates of a batch for which an admission has to be called, in feed order.</summary>
    private List<(int Kind, Update Update)> UpdatesIn(Source source, Batch batch)
    {
        var asked = new List<(int, Update)>();
        var opened = context.Encryption.Open(source, batch);
        if (!opened.IsOpen) return asked;
        var updates = opened.Updates;
        while (updates.MoveNext())
        {
            var name = updates.Kinds[updates.Kind];

            // An update that cannot be decoded changes nothing, so no admission is called for it.
            if ((name != ActionGroup.Kind && !HasAdmission(name))
                || !decoder.Actions.TryGetKind(name, out var kind)
                || !decoder.Actions.TryRead(kind, updates.Payload, out var action))
            {
                continue;
            }

            var stamp = new Stamp(updates.Time, source);
            var timestamp = DateTimeOffset.FromUnixTimeMilliseconds(updates.WallClock);
            foreach (var part in new Update(stamp, updates.Sequence, timestamp, name, action).GetParts())
            {
                if (HasAdmission(part.Kind!) && decoder.Actions.TryGetKind(part.Kind!, out kind)) asked.Add((kind, part));
            }
        }

        return asked;
    }

    private bool HasAdmission(string kind) => _kindsWithAdmission.Contains(kind);
}
