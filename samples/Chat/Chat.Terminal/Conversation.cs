using Scuttlegen;
using Scuttlegen.Sync;
using Scuttlegen.Undo;

namespace Chat.Terminal;

/// <summary>Does what a person types: a command that begins with a slash, or something to say.</summary>
internal sealed class Conversation(ChatStore store, Invitation invitation)
{
    public const string Help =
        "/edit TEXT and /delete change your last message. /undo, /redo, /name NAME, /room NAME, /people, /list, /invite, /quit";

    private readonly UndoStack<Room> _undo = MessageUndo.For(store);

    public ChatStore Store => store;

    public Invitation Invitation => invitation;

    /// <summary>Tells the others that this person is there, until the store closes.</summary>
    public PresenceSlot<Here> Presence { get; } = store.Join(new Here());

    /// <summary>The names of those who are there; <see langword="null"/> while the server cannot be reached.</summary>
    public string? People => store.Sync.Status.Phase == SyncPhase.Offline
        ? null
        : string.Join(", ", Presence.Others.Select(other => other.Key).Union([store.Source.Peer]).Select(store.State.NameOf).Order());

    /// <returns>The answer, for this person only; empty if there is none.</returns>
    public string Execute(string line)
    {
        var (command, rest) = line.Split(' ', 2) is [var first, var second] ? (first, second.Trim()) : (line, "");
        try
        {
            switch (command)
            {
                case "/name":
                    store.Dispatch(new Introduced(rest));
                    return "";
                case "/room":
                    store.Dispatch(new RoomNamed(rest));
                    return "";
                case "/edit" or "/delete" when store.State.LastMessageOf(store.Source.Peer) is { } last:
                    if (command == "/edit") _undo.Dispatch(new Edited(last, rest));
                    else _undo.Dispatch(new Deleted(last));
                    return "";
                case "/edit" or "/delete":
                    return "You have not said anything yet.";
                case "/undo":
                    return _undo.CanUndo ? _undo.Undo()?.Message ?? "" : "There is nothing to undo.";
                case "/redo":
                    return _undo.CanRedo ? _undo.Redo()?.Message ?? "" : "There is nothing to redo.";
                case "/people":
                    return People ?? "You are offline.";
                case "/list":
                    return string.Join('\n', store.State.Messages.Select(entry => Describe(entry.Key, entry.Value)));
                case "/invite":
                    return invitation.ToString();
                default:
                    if (line.StartsWith('/')) return Help;
                    _undo.Dispatch(new Said(line));
                    return "";
            }
        }
        catch (ActionRefusedException)
        {
            return $"Names have 1 to {RoomRules.MaxNameLength} characters, and messages 1 to {RoomRules.MaxTextLength}.";
        }
    }

    public string Describe(Stamp stamp, Message message) =>
        $"{store.State.NameOf(stamp.Source.Peer)}: {Printable.Indent(message.Text)}{Remarks(message)}";

    /// <summary>A terminal shows only the text of a picture.</summary>
    public static string Remarks(Message message) => (message.Picture is null ? "" : " (picture)") + (message.IsEdited ? " (edited)" : "");
}
