using Scuttlegen;

namespace Chat;

/// <summary>What each action does. None of them can conflict: people only change what is theirs.</summary>
public static class RoomReducers
{
    [Reducer]
    public static Room Say(Room state, Said action, ReplayContext context) =>
        state with { Messages = state.Messages.Add(context.Stamp, new Message(action.Text, context.Timestamp)) };

    [Reducer]
    public static Room Show(Room state, Shown action, ReplayContext context) =>
        state with { Messages = state.Messages.Add(context.Stamp, new Message(action.Text, context.Timestamp, Picture: action.Picture)) };

    [Reducer]
    public static Room Edit(Room state, Edited action) => state.Messages.TryGetValue(action.Message, out var message)
        ? state with { Messages = state.Messages.SetItem(action.Message, message with { Text = action.Text, IsEdited = true }) }
        : state;

    [Reducer]
    public static Room Delete(Room state, Deleted action) => state with { Messages = state.Messages.Remove(action.Message) };

    [Reducer]
    public static Room Restore(Room state, Restored action) =>
        state with { Messages = state.Messages.SetItem(action.Message, action.Earlier) };

    [Reducer]
    public static Room Introduce(Room state, Introduced action, ReplayContext context) =>
        state with { Names = state.Names.SetItem(context.Source.Peer, action.Name) };

    [Reducer]
    public static Room NameRoom(Room state, RoomNamed action) => state with { Name = action.Name };
}
