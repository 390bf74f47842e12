using System.Reflection;
using Scuttlegen.People;
using Scuttlegen.Sync;
using Scuttlegen.Tables;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>The right to write the next confirmations of a room. The room decides nothing else until it is used or disposed.</summary>
internal sealed class LentRound<TState>(FinalLog<TState> log, Tip<TState> tip, ulong term, long date) : IDisposable
{
    private readonly Confirmer<TState> _confirmer = log.Driver.Use(static replica => replica.Authority!.Confirmer);
    private bool _isReturned;

    public Tip<TState> Tip => tip;

    public ulong Term => term;

    public DateTimeOffset ServerTime => DateTimeOffset.FromUnixTimeMilliseconds(date);

    /// <summary>Encodes actions that only the host may dispatch, as one update.</summary>
    /// <exception cref="InvalidOperationException">A device could dispatch one of them too.</exception>
    /// <exception cref="ActionRefusedException">The store does not know one of them, or they are too large.</exception>
    public (string Kind, byte[] Payload) EncodeOwn(params IEnumerable<IGossipAction> actions) =>
        actions.FirstOrDefault(static action => action is not (null or IRowEdit) && !IsForOwners(action.GetType())) is { } open
            ? throw new InvalidOperationException(
                $"A device could dispatch '{open.GetType().Name}' in the server's place. Mark it [DispatchedBy(AccessRole.Owner)].")
            : Encode(actions);

    public (string Kind, byte[] Payload) Encode(params IEnumerable<IGossipAction> actions)
    {
        var group = new ActionKinds<TState>(log.Driver.Table).Join(actions);
        var encoder = new ActionEncoder<TState>(log.Driver.Table);
        return group.Parts is [var only]
            ? (only.KindName, encoder.Encode(only.Kind, only.Action).ToArray())
            : (ActionGroup.Kind, encoder.Encode(group, static part => part.Action));
    }

    /// <summary>Makes a new update of the host, which exists only if this round is written.</summary>
    /// <param name="action">The encoded action.</param>
    /// <param name="previous">The update before it in this round, if any.</param>
    public PendingUpdate Stamp((string Kind, byte[] Payload) action, PendingUpdate? previous = null)
    {
        var (source, index, sequence, time) = log.Driver.Use(replica => FindNextPlace(replica, previous));
        var table = log.Driver.Table;
        var version = table.ApplicationVersion;
        var entry = UpdateDecoder<TState>.Quiet(table, new RoomEncryption(default, null))
            .DecodeAccepted(action.Kind, action.Payload, new Stamp(time, source), sequence, date, index, version);
        var header = new BatchHeader(
            sequence, Count: 1, time, 0, date, [action.Kind], HasUnknownCriticalExtension: false, Version: version);
        return new PendingUpdate(new Origin(source, Batch: 0, sequence), entry, header, action.Kind, action.Payload);
    }

    /// <summary>Tries updates on the confirmed state. Nothing is written.</summary>
    public Round<TState> Judge(List<PendingUpdate> updates, bool skipsGuards = false) =>
        _confirmer.Judge.Decide(tip, term, date, updates, skipsGuards);

    /// <summary>Tries an update for the first time. After a crash, that is noted first, as in ordinary rounds.</summary>
    public async Task<Round<TState>> JudgeNewAsync(PendingUpdate update, CancellationToken cancellationToken)
    {
        if (_confirmer.Probation is not { IsOn: true } probation) return Judge([update]);
        if (probation.CrashesOf(update.Key) >= IProbation.CrashesToReject)
            return Judge([update with { Rejection = UnappliedCause.Kills(update.Kind) }]);
        Round<TState>? round = null;
        await probation.JudgeAsync([update], noted => (round = Judge([noted])) is not null, cancellationToken).ConfigureAwait(false);
        return round!;
    }

    /// <summary>Hands the verdicts to the authority, which stores them in its next turn.</summary>
    /// <param name="round">The verdicts.</param>
    /// <param name="stop">Ends the wait.</param>
    /// <param name="written">Called with the lock, before anything else is decided.</param>
    /// <exception cref="IOException">The room was paused or resumed meanwhile, so nothing was written.</exception>
    public async Task WriteAsync(Round<TState> round, CancellationToken stop, Action? written = null)
    {
        var ended = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        Return(round with { Ended = End });
        if (!await ended.Task.WaitAsync(stop).ConfigureAwait(false))
            throw new IOException("The room was paused or resumed before it could write a confirmation.");

        void End(bool isWritten)
        {
            if (isWritten) written?.Invoke();
            ended.SetResult(isWritten);
        }
    }

    public void Dispose()
    {
        if (!_isReturned) Return(round: null);
    }

    [System.Diagnostics.CodeAnalysis.UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "Hosts are not trimmed.")]
    private static bool IsForOwners(Type action) => action.GetInterfaces().Append(action)
        .Any(static type => type.GetCustomAttribute<DispatchedByAttribute>()?.Access == AccessRole.Owner);

    private (Source, int, ulong, ulong) FindNextPlace(Replica<TState> replica, PendingUpdate? previous)
    {
        var source = FeedlessSource.ForNew(replica.Self);
        var decided = replica.Order!.Decided;
        var sequence = previous?.Key.Source == source ? previous.Key.Sequence : decided.LastSequenceOf(source);
        var time = Math.Max(previous?.Entry.Time ?? 0, decided.LastTimeOf(source));
        return (source, replica.Parts.Feeds.GetOrAdd(source).Index, sequence + 1, Math.Max(time + 1, replica.Parts.Own.NextTime(date)));
    }

    private void Return(Round<TState>? round)
    {
        log.Driver.Use(_ =>
        {
            _confirmer.Return(round);
            return _isReturned = true;
        });
        log.Wake();
    }
}
