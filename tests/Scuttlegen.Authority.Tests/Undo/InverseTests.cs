using System.Diagnostics;
using Scuttlegen.Crdt;
using Scuttlegen.Undo;

namespace Scuttlegen.Authority.Tests.Undo;

/// <summary>The inverses of the CRDTs, case by case.</summary>
public sealed class InverseTests
{
    [Fact]
    public async Task A_word_is_undone_where_it_is_now()
    {
        await using var ann = await Author.OpenAsync();
        await using var bob = await Author.OpenAsync(2, ann.Clock);
        ann.Stack.Type(0, 0, "Ann");
        bob.Hear(ann);
        bob.Stack.Type(0, 0, "Bob ");
        bob.Stack.Type(5, 0, "!");
        ann.Hear(bob);

        ann.Undo();
        Assert.Equal("Bob !", ann.Text);
        ann.Redo();
        Assert.Equal("Bob A!nn", ann.Text);
    }

    [Fact]
    public async Task The_copy_of_a_deleted_letter_goes_with_its_word()
    {
        await using var ann = await Author.OpenAsync();
        ann.Stack.Type(0, 0, "abc");
        ann.Stack.Type(1, 1, "");
        ann.Undo();
        Assert.Equal("abc", ann.Text);
        ann.Undo();
        Assert.Equal("", ann.Text);
    }

    [Fact]
    public async Task An_edit_of_an_older_value_restores_only_what_it_has_deleted()
    {
        await using var ann = await Author.OpenAsync();
        await using var bob = await Author.OpenAsync(2, ann.Clock);
        bob.Stack.Type(0, 0, "one two three");
        ann.Hear(bob);
        var shown = ann.Sheet.Text;
        bob.Stack.Type(4, 4, "");
        ann.Hear(bob);

        using (ann.Stack.BeginStep())
        {
            foreach (var edit in shown.PrepareEditsTo("1 three 4")) ann.Stack.Dispatch(new Typed(edit));
        }

        ann.Undo();
        Assert.Equal("one three", ann.Text);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_large_deletion_returns_in_several_updates(bool isGroup)
    {
        await using var ann = await Author.OpenAsync();
        var text = string.Concat(Enumerable.Range(0, 12_000).Select(static number => $"{number}ü😀 "));
        using (ann.Stack.BeginStep())
        {
            foreach (var edit in ann.Sheet.Text.PrepareEditsTo(text)) ann.Stack.Dispatch(new Typed(edit));
        }

        var deletion = new Typed(ann.Sheet.Text.PrepareDelete(0, text.Length));
        ann.Stack.Dispatch(isGroup ? [new Painted("red"), deletion] : [deletion]);
        var count = ann.Store.History.Count;
        ann.Undo();
        Assert.Equal((text, "white"), (ann.Text, ann.Store.State.Colour));
        Assert.InRange(ann.Store.History.Count - count, 4, 12);
        ann.Undo();
        Assert.Equal("", ann.Text);
        ann.Redo();
        Assert.Equal(text, ann.Text);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_insertion_in_many_pieces_is_deleted_in_several_updates_unless_the_reducer_ignores_them(bool isFrozen)
    {
        const int Pieces = 1500;
        await using var ann = await Author.OpenAsync();
        ann.Stack.Type(0, 0, new string('a', Pieces));
        for (var index = Pieces; index > 0; index--) ann.Store.Dispatch(new Typed(ann.Sheet.Text.PrepareInsert(index, "b")));
        if (isFrozen) ann.Store.Dispatch(new Frozen());
        var count = ann.Store.History.Count;
        ann.Undo();
        Assert.Equal(isFrozen ? 2 * Pieces : Pieces, ann.Text.Length);
        Assert.Equal(isFrozen, ann.Store.History.Count == count + 1);
    }

    [Fact]
    public async Task Large_items_return_in_several_updates()
    {
        await using var ann = await Author.OpenAsync();
        string[] items = [.. "abcde".Select(static letter => new string(letter, 10_000))];
        foreach (var item in items) ann.Store.Dispatch(new Listed(ann.Sheet.List.PrepareInsert(ann.Sheet.List.Count, item)));
        ann.Stack.Dispatch(new Listed(ann.Sheet.List.PrepareRemove(0, items.Length)));
        ann.Undo();
        Assert.Equal(items, ann.Sheet.List);
    }

    [Fact]
    public async Task An_item_that_somebody_has_moved_since_stays()
    {
        await using var ann = await Author.OpenAsync();
        await using var bob = await Author.OpenAsync(2, ann.Clock);
        ann.Stack.Dispatch(new Listed(ann.Sheet.List.PrepareInsert(0, "a", "b", "c")));
        ann.Stack.Dispatch(new Listed(ann.Sheet.List.PrepareMove(0, 2)));
        bob.Hear(ann);
        bob.Stack.Dispatch(new Listed(bob.Sheet.List.PrepareMove(2, 1)));
        ann.Hear(bob);
        ann.Undo();
        Assert.Equal(["b", "a", "c"], ann.Sheet.List);
    }

    [Fact]
    public async Task Items_that_moved_after_their_removal_was_prepared_return_in_their_later_order()
    {
        await using var ann = await Author.OpenAsync();
        ann.Stack.Dispatch(new Listed(ann.Sheet.List.PrepareInsert(0, "a", "b", "c", "d")));
        var removal = ann.Sheet.List.PrepareRemove(1, 2);
        ann.Stack.Dispatch(new Listed(ann.Sheet.List.PrepareMove(2, 1)));
        ann.Stack.Dispatch(new Listed(removal));
        ann.Stack.Dispatch(new Listed(ann.Sheet.List.PrepareRemove(0, 2)));
        ann.Undo();
        ann.Undo();
        Assert.Equal(["a", "c", "b", "d"], ann.Sheet.List);
    }

    [Fact]
    public async Task A_node_does_not_follow_its_former_parent_into_the_trash()
    {
        await using var ann = await Author.OpenAsync();
        ann.Store.Dispatch(new NodeCreated(TreeNodeId.Root, 1));
        var parent = ann.Sheet.Tree.Single().Id;
        ann.Store.Dispatch(new NodeCreated(parent, 2));
        ann.Stack.Dispatch(new NodeMoved(ann.Sheet.Tree.Last().Id, TreeNodeId.Root));
        ann.Store.Dispatch(new NodeMoved(parent, TreeNodeId.Trash));
        ann.Undo();
        Assert.Equal(2, ann.Sheet.Tree.Single().Value);
    }

    [Fact]
    public async Task The_same_add_of_somebody_else_stays()
    {
        await using var ann = await Author.OpenAsync();
        await using var bob = await Author.OpenAsync(2, ann.Clock);
        foreach (var author in new[] { ann, bob }) author.Stack.Dispatch([new Tagged(1), new Linked(1, 1), new Filed(1, 1)]);
        ann.Hear(bob);
        ann.Undo();
        Assert.Equal((1, 1, 1), (ann.Sheet.Tags.Count, ann.Sheet.Links.Count, ann.Sheet.Files.Count));

        bob.Undo();
        ann.Hear(bob);
        Assert.Equal((0, 0, 0), (ann.Sheet.Tags.Count, ann.Sheet.Links.Count, ann.Sheet.Files.Count));
    }

    [Fact]
    public async Task An_element_that_somebody_else_had_added_before_survives_its_removal_and_both_undos()
    {
        await using var ann = await Author.OpenAsync();
        await using var bob = await Author.OpenAsync(2, ann.Clock);
        bob.Stack.Dispatch(new Tagged(1));
        ann.Hear(bob);
        ann.Stack.Dispatch(new Tagged(1));
        ann.Stack.Dispatch(new Untagged(ann.Sheet.Tags.Observe(1)));
        ann.Undo();
        ann.Undo();
        Assert.Equal([1], ann.Sheet.Tags);
    }

    [Fact]
    public async Task A_new_key_goes_also_after_its_removal_was_undone()
    {
        await using var ann = await Author.OpenAsync();
        ann.Stack.Dispatch(new Filed(1, 7));
        ann.Stack.Dispatch(new Unfiled(7, ann.Sheet.Files.Observe(1)));
        ann.Undo();
        ann.Undo();
        Assert.Empty(ann.Sheet.Files);
    }

    [Fact]
    public async Task Nothing_is_left_to_undo_in_an_object_that_was_removed()
    {
        await using var ann = await Author.OpenAsync();
        var stack = new UndoStack<Desk>(ann.Store)
            .For<Typed>((a, step) => step.Invert(s => Find(s).Sheet.Text, a.Edit) is { } edit ? new Typed(edit) : null)
            .For<Painted>((_, step) => step.TryRestore(s => Find(s).Colour, out var old) ? new Painted(old) : null);
        stack.Dispatch([new Typed(ann.Sheet.Text.PrepareInsert(0, "a")), new Painted("red")]);
        ann.Store.Dispatch(new Locked(true));
        Assert.Null(stack.Undo());
        Assert.Equal((2, false), (ann.Store.History.Count, stack.CanUndo));

        static Desk Find(Desk desk) => desk.IsLocked ? throw new KeyNotFoundException() : desk;
    }

    /// <summary>Prints the time of <c>Undo</c> for six key strokes, in a text of 20,000 scattered insertions.</summary>
    [Fact]
    [Trait("Run", "ByHand")]
    public async Task Undoing_a_word_in_100000_characters()
    {
        await using var ann = await Author.OpenAsync();
        var (random, times) = (new Random(1), new List<double>());
        while (ann.Sheet.Text.Length < 100_000)
            ann.Store.Dispatch(new Typed(ann.Sheet.Text.PrepareInsert(random.Next(ann.Sheet.Text.Length + 1), "word ")));
        for (var round = 0; round < 3000; round++)
        {
            var index = random.Next(100_000);
            foreach (var letter in "letter") ann.Stack.Type(index++, 0, $"{letter}", joinWithin: TimeSpan.FromSeconds(1));
            var started = Stopwatch.GetTimestamp();
            ann.Undo();
            times.Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
        }

        Assert.Equal((100_000, 0), (ann.Sheet.Text.Length, ann.Store.Statistics.Rewinds));
        var sorted = times.Order().ToList();
        TestContext.Current.TestOutputHelper!.WriteLine($"Median {sorted[1500]:F3} ms, 90 % {sorted[2700]:F3} ms, first {times[0]:F1} ms");
    }
}
