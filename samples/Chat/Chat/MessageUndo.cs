using Scuttlegen;
using Scuttlegen.Undo;

namespace Chat;

/// <summary>Says which action reverses which change of a message.</summary>
public static class MessageUndo
{
    public static UndoStack<Room> For(ChatStore store) => new UndoStack<Room>(store)
        .For<Said>((_, step) => Delete(step))
        .For<Shown>((_, step) => Delete(step))
        .For<Edited>((action, step) => Restore(action.Message, step))
        .For<Deleted>((action, step) => Restore(action.Message, step))
        .For<Restored>((action, step) => Restore(action.Message, step));

    private static Deleted? Delete(UndoStep<Room> step) => step.Now.Messages.ContainsKey(step.Stamp) ? new Deleted(step.Stamp) : null;

    /// <summary>Does nothing if the person has changed the message again in another window.</summary>
    private static IGossipAction? Restore(Stamp message, UndoStep<Room> step) =>
        !step.TryRestore(room => room.Messages.GetValueOrDefault(message), out var earlier) ? null
        : earlier is null ? new Deleted(message)
        : new Restored(message, earlier);
}
