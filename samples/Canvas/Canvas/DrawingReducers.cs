using Scuttlegen;

namespace Canvas;

public static class DrawingReducers
{
    /// <summary>All peers ignore other pieces, so that a broken program cannot break the page of everybody.</summary>
    [Verifier]
    public static bool IsLine(Drawn action, Update update) =>
        action.Points.Length is >= 2 and <= 4000 && action.Points.Length % 2 == 0
        && action.Width is > 0 and <= 100 && action.Colour is >= 0 and <= 0xFFFFFF;

    [Reducer]
    public static Drawing Apply(Drawing state, Drawn action, ReplayContext context) =>
        state with { Pieces = state.Pieces.Add(new Piece(context.Stamp, action)) };

    [Reducer]
    public static Drawing Apply(Drawing state, Undone action, ReplayContext context) =>
        state with { Undone = state.Undone.Add((context.Source, action.Stroke)) };

    [Reducer]
    public static Drawing Apply(Drawing state, Redone action, ReplayContext context) =>
        state with { Undone = state.Undone.Remove((context.Source, action.Stroke)) };
}
