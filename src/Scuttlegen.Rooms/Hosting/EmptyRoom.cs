using System.Collections.Immutable;
using System.Diagnostics;
using Scuttlegen.Attachments;
using Scuttlegen.Runtime;

namespace Scuttlegen.Rooms;

/// <summary>A room's store without its log, in memory. It has the room's id and keys, wherever the room itself is open.</summary>
internal sealed class EmptyRoom<TState> : StoreHost<TState>
{
    public Store<TState> Store { get; private set; } = null!;

    protected override ImmutableArray<(string Name, Type Action)> Effects => [];

    protected override long KnownUpdates => 0;

    public static async Task<EmptyRoom<TState>> OpenAsync(
        HostParts<TState> host, string name, Genesis? genesis, CancellationToken cancellationToken)
    {
        var (room, real) = (new EmptyRoom<TState>(), host.Configure(new StoreOptions { Room = name }));
        room.Store = await host.Settings.Open(Configure, cancellationToken).ConfigureAwait(false);
        return room;

        StoreOptions Configure(StoreOptions options) => room.Attach(options with
        {
            Room = name,
            Genesis = genesis,
            SignerFactory = real.SignerFactory,
            RoomCipherFactory = real.RoomCipherFactory,
        });
    }

    /// <summary>Opens an encrypted file. Disposing the result closes the store.</summary>
    public Stream OpenFile(AttachmentPieces pieces) => Decrypt(pieces, owned: Store);

    protected override bool MayConfirm(PeerId author) => false;

    protected override Task RunEffectAsync(int effect, Update action, TState state, string key, CancellationToken cancellationToken) =>
        throw new UnreachableException("It has no effects.");
}
