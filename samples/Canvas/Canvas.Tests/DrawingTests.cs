using Scuttlegen;
using Scuttlegen.Testing;

namespace Canvas.Tests;

public sealed class DrawingTests
{
    private static readonly Source Alice = new(new PeerId([.. Enumerable.Repeat((byte)1, PeerId.Size)]), 1);
    private static readonly Source Bob = new(new PeerId([.. Enumerable.Repeat((byte)2, PeerId.Size)]), 1);

    [Fact]
    public void Everybody_undoes_and_redoes_only_strokes_of_their_own()
    {
        var drawing = Draw(Draw(Drawing.Initial, Alice, 1, stroke: 7), Bob, 2, stroke: 7);
        drawing = DrawingReducers.Apply(drawing, new Undone(7), At(Bob, 3));
        drawing = DrawingReducers.Apply(drawing, new Redone(7), At(Alice, 4));
        Assert.Equal([(Bob, 7)], drawing.Undone);
        Assert.Empty(DrawingReducers.Apply(drawing, new Redone(7), At(Bob, 5)).Undone);
    }

    [Fact]
    public async Task Only_lines_count()
    {
        await using var store = await CanvasStore.OpenAsync(cancellationToken: TestContext.Current.CancellationToken);
        Assert.True(store.CanDispatch(new Drawn(1, 0, 4, [1, 2])));
        Assert.False(store.CanDispatch(new Drawn(1, 0, 4, [])));
        Assert.False(store.CanDispatch(new Drawn(1, 0, 4, [1, 2, 3])));
        Assert.False(store.CanDispatch(new Drawn(1, 0, -4, [1, 2])));
    }

    [Fact]
    public void The_pieces_that_an_earlier_state_lacks_are_found_also_between_others()
    {
        var before = Draw(Draw(Drawing.Initial, Alice, 1), Alice, 5);

        // Bob's pieces come late, and have their places before Alice's newest one.
        var after = Draw(Draw(Draw(Draw(Draw(Drawing.Initial, Alice, 1), Bob, 2), Bob, 3), Alice, 5), Bob, 6);
        Assert.Equal([(4, 6), (2, 3), (1, 2)], after.FindPiecesSince(before).Select(found => (found.Index, (int)found.Piece.Stamp.Time)));
        Assert.Empty(after.FindPiecesSince(after));
        Assert.Equal(5, after.FindPiecesSince(Drawing.Initial).Count());
    }

    private static Drawing Draw(Drawing drawing, Source author, ulong time, long stroke = 1) =>
        DrawingReducers.Apply(drawing, new Drawn(stroke, 0, 4, [1, 2, 3, 4]), At(author, time));

    private static ReplayContext At(Source author, ulong time) =>
        ReplayContextFactory.Create(new TestUpdate { Source = author, LogicalTime = time, Sequence = time });
}
