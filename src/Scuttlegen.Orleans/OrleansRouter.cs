using Orleans;
using Orleans.Runtime;
using Orleans.Runtime.Placement;
using Scuttlegen.Attachments;
using Scuttlegen.Wire;

namespace Scuttlegen.Rooms;

/// <summary>Takes each request to the <see cref="InstanceService{TState}"/> that has its room, or to all of them.</summary>
internal sealed class OrleansRouter<TState> : IRoomRouter<TState>
{
    private readonly LocalRouter<TState> _local;
    private readonly Cluster _cluster;
    private readonly Relay _relay;
    private readonly IGrainFactory _grains;
    private readonly RoomCodec<TState> _codec;

    public OrleansRouter(HostParts<TState> host, LocalRouter<TState> local, Cluster cluster, Relay relay, IGrainFactory grains)
    {
        Cluster.RequireShared(host.Database);
        (_local, _cluster, _relay, _grains, _codec) = (local, cluster, relay, grains, new(host.Settings.CreateTable()));
        host.Rooms.Instance = cluster.Self.ToParsableString();
    }

    public bool IsLeader => _cluster.Self.Equals(_cluster.Members.Min());

    public Task RunAsync(CancellationToken stop) => _cluster.RunAsync(_relay.DropGone, stop);

    public async Task<string[]> FindOtherInstancesAsync(CancellationToken cancellationToken)
    {
        await _cluster.WhenJoinedAsync(cancellationToken).ConfigureAwait(false);
        return [.. _cluster.Others.Select(static member => member.ToParsableString())];
    }

    public Task<ISeat?> EnterAsync(
        string room, PeerId? key, Decision decision, ITransport connection, Action dropped, CancellationToken cancellationToken) =>
        AskAsync(
            room,
            () => _local.EnterAsync(room, key, decision, connection, dropped, cancellationToken),
            holder => new RemoteSeat(_cluster, _relay, holder, dropped).EnterAsync(room, key, decision.User, connection, cancellationToken),
            cancellationToken);

    public Task<TState> ReadAsync(string room, CancellationToken cancellationToken) => AskAsync(
        room,
        () => _local.ReadAsync(room, cancellationToken),
        async holder => _codec.ReadState(await _cluster[holder].ReadAsync(room, cancellationToken).ConfigureAwait(false)),
        cancellationToken);

    public Task<UnappliedCause?> DispatchAsync(
        string room, IGossipAction[] actions, byte[]? alias, CancellationToken cancellationToken) => AskAsync(
        room,
        () => _local.DispatchAsync(room, actions, alias, cancellationToken),
        async holder =>
        {
            var group = Array.ConvertAll(actions, _codec.WriteAction);
            var cause = await _cluster[holder].DispatchGroupAsync(room, group, alias, cancellationToken).ConfigureAwait(false);
            return cause is var (reason, kind, decidedBy, detail) ? Hosting.PackedCause.Unpack(reason, kind, decidedBy, detail) : null;
        },
        cancellationToken);

    public Task<(byte[] Page, byte[]? Next)> ReadHistoryAsync(string room, byte[]? bookmark, CancellationToken cancellationToken) =>
        AskAsync(
            room,
            () => _local.ReadHistoryAsync(room, bookmark, cancellationToken),
            holder => _cluster[holder].ReadHistoryAsync(room, bookmark, cancellationToken),
            cancellationToken);

    public Task<LogCut?> CutAsync(string room, CutOptions? options, CancellationToken cancellationToken) => AskAsync(
        room,
        () => _local.CutAsync(room, options, cancellationToken),
        async holder =>
        {
            var (cut, refusal) = await _cluster[holder]
                .CutAsync(room, options is null ? null : (options.OlderThan, options.Remember, options.GiveUpUnreadable), cancellationToken)
                .ConfigureAwait(false);
            if (refusal is not null) throw new CutRefusedException(refusal);
            return cut is var (number, updates, bytes, made) ? new LogCut(number, updates, bytes, made) : null;
        },
        cancellationToken);

    public Task<(IReadOnlySet<Attachment>? Files, bool IsQuiet)> FindFilesAsync(string room, CancellationToken cancellationToken) =>
        AskAsync<(IReadOnlySet<Attachment>?, bool)>(
            room,
            () => _local.FindFilesAsync(room, cancellationToken),
            async holder =>
            {
                var (files, isQuiet) = await _cluster[holder].FindFilesAsync(room, cancellationToken).ConfigureAwait(false);
                return (files?.Select(static file => Attachment.Parse(file, provider: null)).ToHashSet(), isQuiet);
            },
            cancellationToken);

    public Task WakeAsync(string room, CancellationToken cancellationToken) => AskAsync(
        room,
        () => DoneAsync(_local.WakeAsync(room, cancellationToken)),
        holder => DoneAsync(_cluster[holder].WakeAsync(room, cancellationToken)),
        cancellationToken);

    public Task FetchAllAsync(string room, Source device, CancellationToken cancellationToken) => AskAsync(
        room,
        () => DoneAsync(_local.FetchAllAsync(room, device, cancellationToken)),
        holder => DoneAsync(_cluster[holder].FetchAllAsync(room, device.ToBytes(), cancellationToken)),
        cancellationToken);

    public Task<(long Decided, bool[] AreAccepted)> FindVerdictsAsync(string room, Stamp[] stamps, CancellationToken cancellationToken) =>
        AskAsync(
            room,
            () => _local.FindVerdictsAsync(room, stamps, cancellationToken),
            holder => _cluster[holder].FindVerdictsAsync(room, [.. stamps.Select(static stamp => $"{stamp}")], cancellationToken),
            cancellationToken);

    public Task<RoomCopy> CopyAsync(string room, PeerId key, Decision decision, CancellationToken cancellationToken) => AskAsync(
        room,
        () => _local.CopyAsync(room, key, decision, cancellationToken),
        async holder =>
        {
            var (genesis, version, log) = await _cluster[holder]
                .CopyAsync(room, key.ToBytes(), decision.User.Person.ToBytes(), decision.User.ClaimsToBytes(), cancellationToken)
                .ConfigureAwait(false);
            return new RoomCopy(room, genesis, version, log);
        },
        cancellationToken);

    public Task RefreshAsync(string room, CancellationToken cancellationToken) => AskAsync(
        room,
        () => DoneAsync(_local.RefreshAsync(room, cancellationToken)),
        holder => DoneAsync(_cluster[holder].RefreshAsync(room, cancellationToken)),
        cancellationToken);

    public Task RetryAsync(string room, CancellationToken cancellationToken) => AskAsync(
        room,
        () => DoneAsync(_local.RetryAsync(room, cancellationToken)),
        holder => DoneAsync(_cluster[holder].RetryAsync(room, cancellationToken)),
        cancellationToken);

    public Task<bool> SkipAsync(string room, string key, CancellationToken cancellationToken) => AskAsync(
        room,
        () => _local.SkipAsync(room, key, cancellationToken),
        holder => _cluster[holder].SkipAsync(room, key, cancellationToken),
        cancellationToken);

    public Task RemoveDeviceAsync(PeerId person, PeerId key) => Task.WhenAll(
        _local.RemoveDeviceAsync(person, key), TellOthersAsync(other => other.RemoveDeviceAsync(person.ToBytes(), key.ToBytes())));

    public Task RecheckAsync(PeerId person) =>
        Task.WhenAll(_local.RecheckAsync(person), TellOthersAsync(other => other.RecheckAsync(person.ToBytes())));

    public Task RecheckRoomAsync(string room) =>
        Task.WhenAll(_local.RecheckRoomAsync(room), TellOthersAsync(other => other.RecheckRoomAsync(room)));

    public Task ResumeAsync(CancellationToken cancellationToken) => Task.WhenAll(
        _local.ResumeAsync(cancellationToken), TellOthersAsync(other => other.ResumeAsync(cancellationToken), cancellationToken));

    public async Task<bool> HasTicketAsync(PeerId person, string ticket)
    {
        var isKnown = await _local.HasTicketAsync(person, ticket).ConfigureAwait(false);
        if (isKnown) return true;
        await TellOthersAsync(async other =>
        {
            if (await other.HasTicketAsync(person.ToBytes(), ticket).ConfigureAwait(false)) isKnown = true;
        }).ConfigureAwait(false);
        return isKnown;
    }

    public Task NoteErasedAsync(string room, bool isDeleted) =>
        Task.WhenAll(_local.NoteErasedAsync(room, isDeleted), TellOthersAsync(other => other.NoteErasedAsync(room, isDeleted)));

    private static async Task<bool> DoneAsync(Task call)
    {
        await call.ConfigureAwait(false);
        return true;
    }

    /// <exception cref="IOException">The room's instance does not answer.</exception>
    private async Task<T> AskAsync<T>(
        string room, Func<Task<T>> here, Func<SiloAddress, Task<T>> there, CancellationToken cancellationToken)
    {
        // No instance has a room with such a name, and it may be no key of a grain.
        if (!RoomMessage.IsName(room)) return await here().ConfigureAwait(false);
        await _cluster.WhenJoinedAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            var holder = await LocateAsync(room).WaitAsync(cancellationToken).ConfigureAwait(false);
            return await (holder.Equals(_cluster.Self) ? here() : there(holder)).ConfigureAwait(false);
        }
        catch (Exception failure) when (Cluster.IsUnanswered(failure) || failure is WireFormatException)
        {
            throw new IOException($"The instance of the room '{room}' has given no usable answer: {failure.Message}", failure);
        }
    }

    /// <summary>Finds the instance of a room. If it has none, it becomes this one. The hint ends with this method.</summary>
    private async Task<SiloAddress> LocateAsync(string room)
    {
        RequestContext.Set(IPlacementDirector.PlacementHintKey, _cluster.Self);
        return await _grains.GetGrain<IRoomGrain>(room).LocateAsync().ConfigureAwait(false);
    }

    private async Task TellOthersAsync(Func<IInstance, Task> call, CancellationToken cancellationToken = default)
    {
        await _cluster.WhenJoinedAsync(cancellationToken).ConfigureAwait(false);

        // Another instance may have joined a moment ago.
        await _cluster.RefreshAsync().ConfigureAwait(false);
        await Task.WhenAll(_cluster.Others.Select(other => _cluster.TellAsync(other, call, cancellationToken))).ConfigureAwait(false);
    }
}
