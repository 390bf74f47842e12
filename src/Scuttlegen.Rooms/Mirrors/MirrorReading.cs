using System.Runtime.ExceptionServices;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>One run of all mirrors of a room. A mirror that fails drops out, and the others go on.</summary>
internal sealed class MirrorReading<TState>
{
    private const int MostNamedRows = 10;

    /// <summary>The mirrors that have not failed.</summary>
    public OrderedDictionary<Mirror<TState>, QueryResult> Results { get; } = [];

    /// <summary>The first failure of a mirror or of single rows.</summary>
    public Exception? Failure { get; private set; }

    public void Fail(Mirror<TState> mirror, Exception failure)
    {
        Results.Remove(mirror);
        Failure ??= failure;
    }

    public void ThrowIfFailed()
    {
        if (Failure is not null) ExceptionDispatchInfo.Throw(Failure);
    }

    /// <summary>Prepares the updates that change all tables at one moment, and tries them.</summary>
    /// <returns>The change of each table, and the verdicts; no verdicts if nothing changes.</returns>
    public (Dictionary<Mirror<TState>, TableRefresh> Tables, Trial<TState>? Trial) Prepare(
        LentRound<TState> lent, HostEncoder<TState> encoder)
    {
        var tables = Results.ToDictionary(static each => each.Key, each => each.Key.PrepareRefresh(lent.State, each.Value));
        var trial = Try(tables, lent, encoder);
        if (trial is not null && FindDiffering(tables, trial) is not null)
        {
            foreach (var each in tables.ToList())
            {
                if (Try([each], lent, encoder) is not { } alone || FindDiffering([each], alone) is not { } failure) continue;
                tables.Remove(each.Key);
                Fail(each.Key, failure);
            }

            trial = Try(tables, lent, encoder);
            if (trial is not null && FindDiffering(tables, trial) is { } together) throw together;
        }

        if (tables.Values.SelectMany(static table => table.SetAside).ToList() is [_, ..] rows)
        {
            Failure ??= new InvalidDataException(
                $"{string.Join(' ', rows.Take(MostNamedRows))} Rows set aside: {rows.Count}. Mend or omit them; the others are refreshed.");
        }

        return (tables, trial);
    }

    private static InvalidOperationException? FindDiffering(
        IEnumerable<KeyValuePair<Mirror<TState>, TableRefresh>> tables, Trial<TState> trial)
    {
        if (tables.FirstOrDefault(each => !each.Value.Wanted.Equals(each.Key.TableIn(trial.State))).Key is not { } mirror) return null;
        var why = trial.Refusal?.Message
            ?? "Mirror must name the table that is [Mirrored], and no other reducer may change it in a refresh.";
        return new InvalidOperationException($"The rows of '{mirror.Row.Name}' would differ from the query. {why}");
    }

    private static Trial<TState>? Try(
        IEnumerable<KeyValuePair<Mirror<TState>, TableRefresh>> tables, LentRound<TState> lent, HostEncoder<TState> encoder)
    {
        var changed = tables.Where(static each => each.Value.Parts is not []).ToList();
        if (changed is []) return null;
        List<HostUpdate> updates = [];
        List<IGossipAction> ends = [];
        foreach (var (mirror, (_, parts, _)) in changed)
        {
            foreach (var part in parts.SkipLast(1)) Add(part);

            // Devices apply a group as a whole, so it holds the ends of all tables.
            var (held, end) = changed is [_] ? (null, parts[^1]) : ((IGossipAction?, IGossipAction))mirror.SplitLast(parts[^1]);
            if (held is not null) Add(held);
            ends.Add(end);
        }

        Add(ends);

        // The database is the master, also of rows that break a rule for edits.
        return lent.Try(updates, skipsGuards: true);

        void Add(params IEnumerable<IGossipAction> actions) => updates.Add(lent.Stamp(encoder.Encode(actions), updates.LastOrDefault()));
    }
}
