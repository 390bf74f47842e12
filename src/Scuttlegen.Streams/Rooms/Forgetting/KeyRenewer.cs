using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Scuttlegen.People;

namespace Scuttlegen.Rooms;

/// <summary>
/// Gives the device a new key when the host says that its user was deleted, and has signed up again. The rooms of the old key go first.
/// Only a salt is stored, so other uses of the configured key are not affected.
/// </summary>
internal sealed class KeyRenewer<TStore>
    where TStore : class, IGossipStore
{
    private readonly HostConnection _connection;
    private readonly DeviceRooms<TStore> _rooms;
    private readonly RoomForgetter<TStore> _forgetter;
    private readonly RoomNotices _notices;

    public KeyRenewer(HostConnection connection, DeviceRooms<TStore> rooms, RoomForgetter<TStore> forgetter, ILogger logger)
    {
        _connection = connection;
        _rooms = rooms;
        _forgetter = forgetter;
        _notices = new RoomNotices(logger);
        connection.KeyRetired += salt => _notices.Add(new RoomMessage(RoomMessageType.Forbidden, RoomIndex.Name, salt));
    }

    public async Task LoadAsync() => _connection.Salt = await _rooms.Index.ReadSaltAsync().ConfigureAwait(false);

    /// <summary>Lets a room's store sign with the present key. Another tab may have renewed it.</summary>
    public async ValueTask<Func<StoreOptions, StoreOptions>> FindSignerAsync()
    {
        if (_rooms.Index.IsShared) await LoadAsync().ConfigureAwait(false);
        var salt = _connection.Salt;
        return options => salt is [] || options.SignerFactory is not { } create ? options : options with
        {
            SignerFactory = given =>
            {
                using var configured = create(given);
                return ((IRenewableSigner)configured).Renew(salt);
            },
        };
    }

    /// <inheritdoc cref="RoomNotices.RunAsync"/>
    public Task RunAsync(CancellationToken stop) =>
        _notices.RunAsync((notice, _) => _forgetter.Tabs.InTurnAsync(RoomIndex.Name, () => RenewAsync(notice.Content, stop), stop), stop);

    private async Task RenewAsync(ReadOnlyMemory<byte> retired, CancellationToken stop)
    {
        var isRenewed = false;
        try
        {
            await LoadAsync().ConfigureAwait(false);
            if (retired.Span.SequenceEqual(_connection.Salt))
            {
                if (!await _forgetter.ForgetLostAsync(stop).ConfigureAwait(false)) return;
                await _rooms.Index.WriteSaltAsync(RandomNumberGenerator.GetBytes(32)).ConfigureAwait(false);
                await LoadAsync().ConfigureAwait(false);
            }

            // The host leaves a shared socket open after it has refused a further kind.
            if (!_connection.IsConnected) _connection.Reconnect();
            isRenewed = true;
        }
        finally
        {
            if (!isRenewed) _connection.RefuseKey("This device was removed with its user. Forget its rooms, and it takes a new key.");
        }
    }
}
