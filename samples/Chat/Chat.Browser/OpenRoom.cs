using Scuttlegen;
using Scuttlegen.Browser;
using Scuttlegen.Sync;
using Scuttlegen.Undo;

namespace Chat.Browser;

/// <summary>A room that this page takes part in.</summary>
public sealed class OpenRoom : IAsyncDisposable
{
    private readonly BrowserRoomKeys _keys;

    private OpenRoom(ChatStore store, BrowserRoomKeys keys) =>
        (Store, Undo, Presence, _keys) = (store, MessageUndo.For(store), store.Join(new Here()), keys);

    public ChatStore Store { get; }

    /// <summary>Changes of messages go through this stack.</summary>
    public UndoStack<Room> Undo { get; }

    /// <summary>Tells the others that this page is there, and knows who else is.</summary>
    public PresenceSlot<Here> Presence { get; }

    /// <summary>The person at this browser.</summary>
    public PeerId Me => Store.Source.Peer;

    /// <param name="invitation">The way into the room.</param>
    /// <param name="key">Signs what the person writes.</param>
    /// <exception cref="IndexedDbException">The browser does not let the page keep the messages.</exception>
    public static async Task<OpenRoom> OpenAsync(Invitation invitation, BrowserKey key)
    {
        var keys = await BrowserRoomKeys.CreateAsync(invitation.Key);
        var store = await ChatStore.OpenAsync(o => (o with { Room = invitation.Room })
            .UseIndexedDb($"chat-{invitation.Room}")
            .UseBrowserKey(key)
            .WithoutOwner()
            .UseBrowserRoomKeys(keys)
            .UseAttachmentHost(invitation.Gossip.ToString())
            .UseTransports(o => o.UseTabs(), o => o.UseWebSocket(invitation.Gossip.ToString())));
        return new OpenRoom(store, keys);
    }

    public async ValueTask DisposeAsync()
    {
        await Store.DisposeAsync();
        _keys.Dispose();
    }
}
