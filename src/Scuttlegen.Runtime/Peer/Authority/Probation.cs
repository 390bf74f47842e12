using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Storage;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <inheritdoc cref="IProbation"/>
/// <remarks>
/// The note is the CBOR sequence <c>end of the probation, source, batch, sequence, …</c>. It names an update once for each attempt to judge
/// it that has not ended. The note of a run has the same form.
/// </remarks>
internal sealed partial class Probation(ModuleContext context, IKeyValueStorage storage, ILogger logger) : Module, IProbation
{
    private const string NoteKey = "order/probation", RunKey = "order/probation-run", OpenKey = "order/open";
    private const int MostAttempts = 64;

    // The fatal update may not have been stored. Its author needs time to connect and to send it again.
    private static readonly TimeSpan Duration = TimeSpan.FromMinutes(10);

    // The stores of a process share a clock. A simulated process has its own.
    private static readonly ConditionalWeakTable<TimeProvider, ConcurrentDictionary<StoreId, ImmutableList<Origin>>> Processes = [];

    // The notes that this process could not write. Their storages still name an attempt that the process has survived.
    private readonly ConcurrentDictionary<StoreId, ImmutableList<Origin>> _unwritten =
        Processes.GetValue(context.Options.TimeProvider, static _ => []);

    private volatile ImmutableList<Origin> _crashed = [];

    // The run in which the process has died. That does not count against any of its updates.
    private ImmutableList<Origin> _crashedRun = [];
    private long _endsAt;
    private TimeSpan _leftAtOpening;
    private bool _isMarkedOpen;

    public bool IsOn => context.Now < _leftAtOpening;

    /// <summary>Puts an authority on probation if it was not closed last time. Call this method before the log is loaded.</summary>
    public static async ValueTask<Probation> LoadAsync<TState>(
        Authority<TState> authority, IKeyValueStorage storage, ILogger logger, CancellationToken cancellationToken)
    {
        var probation = new Probation(authority.Context, storage, logger);
        try
        {
            await probation.OpenAsync(cancellationToken).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is IOException or InvalidDataException)
        {
            LogNotNoted(logger, failure.Message);
        }

        if (!probation.IsOn) return probation;
        authority.Confirmer.Probation = probation;
        authority.Order.Predictions.SkipsStored = true;
        authority.Order.Predictions.SkipsOthers = () => probation.IsOn;
        return probation;
    }

    public int CrashesOf(Origin update) => _crashed.Count(crashed => crashed == update);

    public async Task<bool> TryJudgeRunAsync(List<PendingUpdate> updates, Action judge, CancellationToken cancellationToken)
    {
        if (updates.Exists(update => _crashedRun.Contains(update.Key))) return false;
        using var entered = await ProbationGate.Of(context.Options.TimeProvider).EnterAsync(isAlone: false).ConfigureAwait(false);
        try
        {
            await WriteAsync(RunKey, [.. updates.Select(static update => update.Key)], cancellationToken).ConfigureAwait(false);
            judge();
            return true;
        }
        finally
        {
            await storage.DeleteValueAsync(RunKey, cancellationToken).ConfigureAwait(false);
        }
    }

    public async Task JudgeAsync(List<PendingUpdate> updates, Func<PendingUpdate, bool> judge, CancellationToken cancellationToken)
    {
        var gate = ProbationGate.Of(context.Options.TimeProvider);
        using var entered = await gate.EnterAsync(isAlone: CrashesOf(updates[0].Key) > 0).ConfigureAwait(false);
        try
        {
            foreach (var update in updates)
            {
                await WriteAsync(NoteKey, _crashed.Add(update.Key), cancellationToken).ConfigureAwait(false);
                _crashed = _crashed.Remove(update.Key);
                if (!judge(update)) break;
            }
        }
        finally
        {
            await WriteCrashesAsync(cancellationToken).ConfigureAwait(false);
        }
    }

    public override void TurnStored(TimeSpan now)
    {
        if (!context.IsClosing || !_isMarkedOpen) return;
        _isMarkedOpen = false;
        context.Jobs.Add(
            new Job<bool>(DeleteAsync, static _ => { }, failure => LogNotNoted(logger, failure.Message)) { WritesToStorage = true });

        async ValueTask<bool> DeleteAsync(IJobContext job)
        {
            await storage.DeleteValueAsync(OpenKey, job.CancellationToken).ConfigureAwait(false);
            return true;
        }
    }

    [LoggerMessage(1153, LogLevel.Information, "The authority was not closed last time. For a while, it notes what it judges.")]
    private static partial void LogInterrupted(ILogger logger);

    [LoggerMessage(1154, LogLevel.Warning, "The process has died while it judged update {Sequence} of {Source}.")]
    private static partial void LogSuspect(ILogger logger, ulong sequence, Source source);

    [LoggerMessage(1155, LogLevel.Warning, "The authority cannot keep its notes about crashes: {Reason}")]
    private static partial void LogNotNoted(ILogger logger, string reason);

    private async ValueTask OpenAsync(CancellationToken cancellationToken)
    {
        var now = context.Options.TimeProvider.GetUtcNow().ToUnixTimeMilliseconds();
        var latestEnd = now + (long)Duration.TotalMilliseconds;
        var note = await storage.ReadValueAsync(NoteKey, cancellationToken).ConfigureAwait(false);
        var run = note is null ? null : await storage.ReadValueAsync(RunKey, cancellationToken).ConfigureAwait(false);
        (_endsAt, _crashed) = Read(note);
        _crashedRun = Read(run).Updates;
        if (_unwritten.TryGetValue(context.Store, out var crashed))
        {
            _crashed = crashed;
            await WriteCrashesAsync(cancellationToken).ConfigureAwait(false);
        }

        if (context.Options.Hosting?.WasInterrupted ?? await MarkOpenAsync(cancellationToken).ConfigureAwait(false))
        {
            LogInterrupted(logger);
            if (_crashed is [.., var last]) LogSuspect(logger, last.Sequence, last.Source);
            _endsAt = latestEnd;
            await WriteAsync(NoteKey, _crashed, cancellationToken).ConfigureAwait(false);
        }

        if (_endsAt > now && _endsAt <= latestEnd) _leftAtOpening = TimeSpan.FromMilliseconds(_endsAt - now);
        else if (note is not null) await DeleteNotesAsync().ConfigureAwait(false);

        async ValueTask DeleteNotesAsync()
        {
            if (run is not null) await storage.DeleteValueAsync(RunKey, cancellationToken).ConfigureAwait(false);
            await storage.DeleteValueAsync(NoteKey, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <returns>Whether the mark of the last opening was still there.</returns>
    private async ValueTask<bool> MarkOpenAsync(CancellationToken cancellationToken)
    {
        _isMarkedOpen = true;
        if (await storage.ReadValueAsync(OpenKey, cancellationToken).ConfigureAwait(false) is not null) return true;
        await storage.WriteValueAsync(OpenKey, new byte[1], cancellationToken).ConfigureAwait(false);
        return false;
    }

    private (long EndsAt, ImmutableList<Origin> Updates) Read(byte[]? note)
    {
        (long EndsAt, ImmutableList<Origin> Updates) read = (0, []);
        if (note is null) return read;
        try
        {
            var reader = new CborReader(note);
            read.EndsAt = reader.ReadInt64();
            while (!reader.IsAtEnd)
                read.Updates = read.Updates.Add(new Origin(reader.ReadSource(), reader.ReadHash64(), reader.ReadUInt64()));
        }
        catch (WireFormatException damaged)
        {
            LogNotNoted(logger, damaged.Message);
        }

        return read;
    }

    private async ValueTask WriteCrashesAsync(CancellationToken cancellationToken)
    {
        try
        {
            await WriteAsync(NoteKey, _crashed, cancellationToken).ConfigureAwait(false);
            _unwritten.TryRemove(context.Store, out _);
        }
        catch
        {
            _unwritten[context.Store] = _crashed;
            throw;
        }
    }

    private ValueTask WriteAsync(string key, ImmutableList<Origin> attempts, CancellationToken cancellationToken)
    {
        var writer = new CborWriter(new byte[FieldSize.UInt64 + (attempts.Count * (FieldSize.Source + (2 * FieldSize.UInt64)))]);
        writer.WriteInt64(_endsAt);
        foreach (var update in attempts.TakeLast(MostAttempts))
        {
            writer.WriteSource(update.Source);
            writer.WriteHash64(update.Batch);
            writer.WriteUInt64(update.Sequence);
        }

        return storage.WriteValueAsync(key, writer.Written.ToArray(), cancellationToken);
    }
}
