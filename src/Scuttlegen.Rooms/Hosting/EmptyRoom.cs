using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Attachments;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>A room's store without its log, in memory. It has the room's id and keys, wherever the room itself is open.</summary>
internal sealed class EmptyRoom<TState>(Store<TState> store, FinalLog<TState> log)
{
    public Store<TState> Store => store;

    public static async Task<EmptyRoom<TState>> OpenAsync(
        HostParts<TState> host, string name, Genesis? genesis, CancellationToken cancellationToken)
    {
        var real = host.Configure(new StoreOptions { Room = name });
        FinalLog<TState> log = null!;
        var store = await host.Settings.Open(Configure, cancellationToken).ConfigureAwait(false);
        return new EmptyRoom<TState>(store, log);

        StoreOptions Configure(StoreOptions options) => options with
        {
            Room = name,
            Genesis = genesis,

            // The application's function that opens a room may add a network.
            NeedsNoOwner = true,
            NeedsNoStorage = true,
            LoggerFactory = NullLoggerFactory.Instance,
            SignerFactory = real.SignerFactory,
            RoomCipherFactory = real.RoomCipherFactory,
            Hosting = new StoreHosting<TState>(opened => log = opened),
        };
    }

    /// <summary>Opens an encrypted file. Disposing the result closes the store.</summary>
    public Stream OpenFile(AttachmentPieces pieces) => log.OpenFile(pieces, owned: store);
}
