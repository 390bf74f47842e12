using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Runtime;
using Scuttlegen.Storage;

namespace Scuttlegen.Upgrades;

/// <summary>Refuses the opening if this build would misread the log, and keeps the <see cref="LayoutRecord"/> current.</summary>
internal sealed class LayoutWatch<TState>(Replica<TState> replica, IKeyValueStorage storage, ILogger logger) : Module
{
    private const string Key = "layouts";

    private readonly ReplayTable<TState> _table = replica.Table;
    private readonly UsedKinds _used = replica.Parts.Timeline.Decoder.Used;
    private readonly JobLane _lane = replica.Context.Jobs.AddLane(backsOff: true);
    private LayoutRecord _record = new();

    // How many of the used kinds the record has seen.
    private int _noted;

    /// <summary>Whether the store has a kind that no shipped wire contract covers.</summary>
    public static bool IsNeededBy(ReplayTable<TState> table)
    {
        for (var kind = 0; kind < table.Kinds.Length; kind++)
        {
            if (table.RecordedLayoutOf(kind) is not null) return true;
        }

        return false;
    }

    /// <summary>Compares the layouts. Call it after the log was loaded.</summary>
    /// <exception cref="InvalidOperationException">The build would misread the log.</exception>
    public async ValueTask CheckAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (await storage.ReadValueAsync(Key, cancellationToken).ConfigureAwait(false) is { } bytes) _record = Compare(bytes);
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            logger.LayoutsNotKept(failure.Message);
        }

        foreach (var kind in _used.All) Note(kind, _record.NoteStored);
        _used.Clear();
        if (_record.Misreadings.Count == 0) return;

        throw new InvalidOperationException(
            $"This build misreads stored updates of the store '{_table.StoreName}'. {string.Join(' ', _record.Misreadings)} "
            + "Undo that change: add members and enum values only at the end, and give new members "
            + "a default. For other changes, declare a new action. After a rollback, upgrade again. If the storage holds only test data, "
            + "delete it on all peers. If this build reads the updates as they were meant, run 'dotnet build -t:ShipWireContract', "
            + "and build again.");
    }

    public override void TurnStored(TimeSpan now)
    {
        while (_noted < _used.All.Count) Note(_used.All[_noted++], _record.NoteNew);
        if (_record.HasChanged && _lane.MayWrite()) Write(_record.ToBytes());
    }

    private LayoutRecord Compare(byte[] bytes)
    {
        var record = LayoutRecord.Read(bytes);
        var hasGroupFailed = _used.Undecodable.Contains(ActionGroup.Kind);
        for (var kind = 0; kind < _table.Kinds.Length; kind++)
        {
            var name = _table.Kinds[kind];
            if (_table.RecordedLayoutOf(kind) is { } layout)
                record.Compare(name, layout, hasGroupFailed || _used.Undecodable.Contains(name));
        }

        return record;
    }

    private void Note(int kind, Action<string, string> note)
    {
        if (_table.RecordedLayoutOf(kind) is { } layout) note(_table.Kinds[kind], layout);
    }

    private void Write(byte[] bytes)
    {
        _record.HasChanged = false;
        _lane.Start(new Job<bool>(WriteAsync, static _ => { }, Failed) { WritesToStorage = true });

        async ValueTask<bool> WriteAsync(IJobContext job)
        {
            await storage.WriteValueAsync(Key, bytes, job.CancellationToken).ConfigureAwait(false);
            return true;
        }
    }

    private void Failed(Exception failure)
    {
        _record.HasChanged = true;
        logger.LayoutsNotKept(failure.Message);
    }
}
