using Microsoft.Extensions.Logging;
using Orleans.Runtime;

namespace Scuttlegen.Rooms;

/// <summary>Answers the other instances from the rooms and connections of this one.</summary>
internal sealed class InstanceService<TState>(
    GrainId id, Silo silo, ILoggerFactory loggers, HostParts<TState> host, LocalRouter<TState> local, Relay relay)
    : GrainService(id, silo, loggers), IInstance
{
    private readonly RoomCodec<TState> _codec = new(host.Settings.CreateTable());

    public Task DeliverAsync(SiloAddress from, Parcel[] parcels) => Task.Run(() => relay.Deliver(from, parcels));

    public Task<(byte[] Genesis, byte[] Store, byte[] Self)?> EnterAsync(
        SiloAddress from, Guid seat, string room, byte[]? key, byte[] person, byte[] claims)
    {
        var connection = new RemoteConnection(relay, seat, from, room, SignedInUser.FromBytes(new PeerId(person), claims));
        relay.Add(connection);
        return RunAsync<(byte[], byte[], byte[])?>(async () =>
        {
            try
            {
                var decision = await host.AuthorizeAsync(connection.User, room, CancellationToken.None);
                PeerId? device = key is null ? null : new PeerId(key);
                var entered = await local.EnterAsync(room, device, decision, connection, connection.Drop, default);
                if (entered is null) return null;
                _ = connection.HoldAsync(entered);
                return (entered.Genesis.Bytes.ToArray(), connection.Joined.Store.ToBytes(), connection.Joined.Self.ToBytes());
            }
            finally
            {
                if (connection.Seat is null) relay.Remove(connection);
            }
        });
    }

    public Task<bool> UpdateSeatAsync(Guid seat) => RunAsync(async () =>
    {
        if (relay.Find(seat) is not RemoteConnection { Seat: { } entered } connection) throw new IOException("The room has closed.");
        var decision = await host.AuthorizeAsync(connection.User, connection.Room, CancellationToken.None);
        return await entered.UpdateAsync(decision, CancellationToken.None);
    });

    public Task<byte[]> ReadAsync(string room, CancellationToken cancellationToken) =>
        RunAsync(async () => _codec.WriteState(await local.ReadAsync(room, cancellationToken)), cancellationToken);

    public Task<(int Reason, string? Kind, string? DecidedBy, string? Detail)?> DispatchGroupAsync(
        string room, (string Kind, byte[] Bytes)[] actions, byte[]? alias, CancellationToken cancellationToken) =>
        RunAsync<(int, string?, string?, string?)?>(
            async () =>
            {
                var group = Array.ConvertAll(actions, action => _codec.ReadAction(action.Kind, action.Bytes));
                var cause = await local.DispatchAsync(room, group, alias, cancellationToken);
                return cause is null ? null : Hosting.PackedCause.Pack(cause);
            },
            cancellationToken);

    public Task<(byte[] Page, byte[]? Next)> ReadHistoryAsync(string room, byte[]? bookmark, CancellationToken cancellationToken) =>
        RunAsync(() => local.ReadHistoryAsync(room, bookmark, cancellationToken), cancellationToken);

    public Task<((long Number, long Updates, long Bytes, DateTimeOffset Made)? Cut, string? Refusal)> CutAsync(
        string room, (TimeSpan OlderThan, TimeSpan Remember, bool GiveUpUnreadable)? options, CancellationToken cancellationToken) =>
        RunAsync<((long, long, long, DateTimeOffset)?, string?)>(
            async () =>
            {
                try
                {
                    var asked = options is var (olderThan, remember, givesUp)
                        ? new CutOptions { OlderThan = olderThan, Remember = remember, GiveUpUnreadable = givesUp }
                        : null;
                    var cut = await local.CutAsync(room, asked, cancellationToken);
                    return (cut is null ? null : (cut.Number, cut.Updates, cut.Bytes, cut.Made), null);
                }
                catch (CutRefusedException refusal)
                {
                    return (null, refusal.Message);
                }
            },
            cancellationToken);

    public Task<(string[]? Files, bool IsQuiet)> FindFilesAsync(string room, CancellationToken cancellationToken) => RunAsync(
        async () =>
        {
            var (files, isQuiet) = await local.FindFilesAsync(room, cancellationToken);
            return (files?.Select(static file => file.ToString()).ToArray(), isQuiet);
        },
        cancellationToken);

    public Task WakeAsync(string room, CancellationToken cancellationToken) =>
        RunAsync(() => local.WakeAsync(room, cancellationToken), cancellationToken);

    public Task FetchAllAsync(string room, byte[] device, CancellationToken cancellationToken) =>
        RunAsync(() => local.FetchAllAsync(room, new Source(device), cancellationToken), cancellationToken);

    public Task<(long Decided, bool[] AreAccepted)> FindVerdictsAsync(string room, string[] stamps, CancellationToken cancellationToken) =>
        RunAsync(
            () => local.FindVerdictsAsync(room, [.. stamps.Select(static stamp => Stamp.Parse(stamp, null))], cancellationToken),
            cancellationToken);

    public Task<(byte[] Genesis, byte[] Version, byte[] Log)> CopyAsync(
        string room, byte[] key, byte[] person, byte[] claims, CancellationToken cancellationToken) => RunAsync(
        async () =>
        {
            var decision = await host.AuthorizeAsync(SignedInUser.FromBytes(new PeerId(person), claims), room, cancellationToken);
            var copy = await local.CopyAsync(room, new PeerId(key), decision, cancellationToken);
            return (copy.Genesis, copy.Version, copy.Log);
        },
        cancellationToken);

    public Task RefreshAsync(string room, CancellationToken cancellationToken) =>
        RunAsync(() => local.RefreshAsync(room, cancellationToken), cancellationToken);

    public Task RetryAsync(string room, CancellationToken cancellationToken) =>
        RunAsync(() => local.RetryAsync(room, cancellationToken), cancellationToken);

    public Task<bool> SkipAsync(string room, string key, CancellationToken cancellationToken) =>
        RunAsync(() => local.SkipAsync(room, key, cancellationToken), cancellationToken);

    public Task RemoveDeviceAsync(byte[] person, byte[] key) => RunAsync(() => local.RemoveDeviceAsync(new(person), new(key)));

    public Task RecheckAsync(byte[] person) => RunAsync(() => local.RecheckAsync(new(person)));

    public Task RecheckRoomAsync(string room) => RunAsync(() => local.RecheckRoomAsync(room));

    public Task ResumeAsync(CancellationToken cancellationToken) => RunAsync(() => local.ResumeAsync(cancellationToken), cancellationToken);

    public Task<bool> HasTicketAsync(byte[] person, string ticket) => local.HasTicketAsync(new(person), ticket);

    public Task NoteErasedAsync(string room, bool isDeleted) => RunAsync(() => local.NoteErasedAsync(room, isDeleted));

    private static Task<bool> RunAsync(Func<Task> work, CancellationToken cancellationToken = default) => RunAsync(
        async () =>
        {
            await work();
            return true;
        },
        cancellationToken);

    /// <summary>Leaves the one thread of this service. Orleans sends only exceptions of .NET, so others become the nearest.</summary>
    private static async Task<T> RunAsync<T>(Func<Task<T>> work, CancellationToken cancellationToken = default)
    {
        try
        {
            return await Task.Run(work, cancellationToken);
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            throw failure switch
            {
                KeyNotFoundException => new KeyNotFoundException(failure.Message),
                ArgumentException => new ArgumentException(failure.Message),
                InvalidOperationException and not (ObjectDisposedException or StoreFaultedException) =>
                    new InvalidOperationException(failure.Message),
                _ => new IOException($"{failure.GetType().Name} on the room's instance: {failure.Message}", failure.HResult),
            };
        }
    }
}
