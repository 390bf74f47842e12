using Scuttlegen.Undo;

namespace Scuttlegen.Authority.Tests.Undo;

/// <summary>Steps, groups, guards and subscribers in one store.</summary>
public sealed class UndoStackTests
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    [Fact]
    public async Task A_later_value_of_somebody_else_stays_and_the_step_is_used_up()
    {
        await using var ann = await Author.OpenAsync();
        ann.Stack.Type(0, 0, "a");
        ann.Stack.Dispatch(new Painted("blue"));
        ann.Store.Dispatch(new Painted("red"));
        ann.Undo();
        Assert.Equal(("red", "a", false), (ann.Store.State.Colour, ann.Text, ann.Stack.CanRedo));
        ann.Undo();
        Assert.Equal("", ann.Text);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Two_changes_of_one_field_are_undone_from_the_last_to_the_first(bool isGroup)
    {
        await using var ann = await Author.OpenAsync();
        using (ann.Stack.BeginStep())
        {
            IGossipAction[] actions = [new Painted("blue"), new Painted("red")];
            foreach (var update in actions.Chunk(isGroup ? 2 : 1)) ann.Stack.Dispatch(update);
        }

        ann.Undo();
        Assert.Equal(("white", isGroup ? 2 : 4), (ann.Store.State.Colour, ann.Store.History.Count));
        ann.Redo();
        Assert.Equal(("red", isGroup ? 3 : 6), (ann.Store.State.Colour, ann.Store.History.Count));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_guard_stops_the_undo_and_the_rest_of_the_step_stays(bool isGroup)
    {
        await using var ann = await Author.OpenAsync();
        ann.Store.Dispatch(new Typed(ann.Sheet.Text.PrepareInsert(0, "abc")));
        using (ann.Stack.BeginStep())
        {
            IGossipAction[] actions = [new Typed(ann.Sheet.Text.PrepareDelete(1, 1)), new Painted("red")];
            foreach (var update in actions.Chunk(isGroup ? 2 : 1)) ann.Stack.Dispatch(update);
        }

        ann.Store.Dispatch(new Locked(true));
        Assert.Equal("DeskRules.MayType", ann.Stack.Undo()?.DecidedBy);
        Assert.Equal("DeskRules.MayType", ann.Stack.Undo()?.DecidedBy);
        Assert.Equal(("ac", isGroup ? "red" : "white"), (ann.Text, ann.Store.State.Colour));
        Assert.Empty(ann.Store.History.Unapplied());

        ann.Store.Dispatch(new Locked(false));
        ann.Undo();
        Assert.Equal(("abc", "white", false), (ann.Text, ann.Store.State.Colour, ann.Stack.CanUndo));
    }

    [Fact]
    public async Task A_refused_action_is_no_step_and_keeps_the_redo()
    {
        await using var ann = await Author.OpenAsync();
        ann.Stack.Dispatch(new Painted("red"));
        ann.Undo();
        Assert.Equal("DeskRules.IsCovered", ann.Stack.TryDispatch(new Paid(-5))?.DecidedBy);
        Assert.Throws<ActionRefusedException>(() => ann.Stack.Dispatch([new Painted("blue"), new Paid(-5)]));
        Assert.Equal((false, true), (ann.Stack.CanUndo, ann.Stack.CanRedo));
        ann.Stack.Dispatch(new Paid(5));
        Assert.Equal((true, false), (ann.Stack.CanUndo, ann.Stack.CanRedo));
    }

    [Fact]
    public async Task An_action_without_an_inverse_is_not_logged()
    {
        await using var ann = await Author.OpenAsync();
        Assert.Contains("For<Locked>", Assert.Throws<InvalidOperationException>(() => ann.Stack.Dispatch(new Locked(true))).Message);
        Assert.Throws<InvalidOperationException>(() => ann.Stack.Dispatch([new Paid(1), new Locked(true)]));
        Assert.Throws<ActionRefusedException>(() => ann.Stack.Dispatch(new Painted(new string('a', 40_000))));
        Assert.Empty(ann.Store.History);
        ann.Store.Dispatch(new Paid(1));
        Assert.False(ann.Stack.CanUndo);
    }

    [Fact]
    public async Task Redo_does_not_skip_an_inverse_without_an_inverse()
    {
        await using var ann = await Author.OpenAsync();
        ann.Stack.For<Locked>((_, _) => new Frozen());
        ann.Stack.Dispatch(new Locked(true));
        ann.Stack.Dispatch(new Paid(1));
        ann.Undo();
        ann.Undo();
        Assert.Equal((true, false), (ann.Store.State.IsFrozen, ann.Stack.CanRedo));
    }

    [Fact]
    public async Task An_inverse_that_throws_does_not_block_older_steps()
    {
        await using var ann = await Author.OpenAsync();
        ann.Stack.For<Locked>((_, _) => throw new FormatException());
        ann.Stack.Dispatch(new Paid(1));
        ann.Stack.Dispatch(new Locked(true));
        Assert.Throws<FormatException>(ann.Stack.Undo);
        ann.Undo();
        Assert.Equal(0, ann.Store.State.Balance);
    }

    [Fact]
    public async Task Key_strokes_join_until_a_pause_another_action_or_an_undo()
    {
        await using var ann = await Author.OpenAsync();
        ann.Stack.Type(0, 0, ">");
        Type("abc");
        ann.Clock.Advance(TimeSpan.FromTicks(1));
        Type("de");
        ann.Undo();
        Type("f");
        Assert.Equal([">abcf", ">abc", ">"], UndoAll());

        void Type(string letters)
        {
            foreach (var letter in letters)
            {
                ann.Stack.Type(ann.Text.Length, 0, $"{letter}", Pause);
                ann.Clock.Advance(Pause);
            }
        }

        IEnumerable<string> UndoAll()
        {
            for (; ann.Stack.CanUndo; ann.Undo()) yield return ann.Text;
        }
    }

    [Fact]
    public async Task A_step_ends_with_its_outermost_scope()
    {
        await using var ann = await Author.OpenAsync();
        for (var round = 0; round < 2; round++)
        {
            using var outer = ann.Stack.BeginStep();
            using (ann.Stack.BeginStep()) ann.Stack.Dispatch(new Paid(1));
            ann.Stack.Dispatch(new Paid(2));
        }

        ann.Undo();
        Assert.Equal(3, ann.Store.State.Balance);
    }

    [Fact]
    public async Task The_stack_keeps_100_steps()
    {
        await using var ann = await Author.OpenAsync();
        for (var count = 0; count < 105; count++) ann.Stack.Dispatch(new Paid(1));
        while (ann.Stack.CanUndo) ann.Undo();
        Assert.Equal(5, ann.Store.State.Balance);
    }

    [Fact]
    public async Task Subscribers_hear_each_change_of_the_abilities()
    {
        await using var ann = await Author.OpenAsync();
        var heard = new System.Collections.Concurrent.ConcurrentQueue<(bool, bool)>();
        using var subscription = await Task.Run(() => ann.Stack.Subscribe(() => heard.Enqueue((ann.Stack.CanUndo, ann.Stack.CanRedo))));
        Action[] calls = [() => ann.Stack.Dispatch([new Paid(1)]), ann.Undo, ann.Redo];
        foreach (var (index, call) in calls.Index())
        {
            call();
            await Scuttlegen.Tests.Eventually.Holds(() => heard.Count > index);
        }

        Assert.Equal([(true, false), (false, true), (true, false)], heard);
    }

    [Fact]
    public async Task An_immediate_subscriber_may_use_the_stack()
    {
        await using var ann = await Author.OpenAsync();
        using var subscription = ann.Store.Subscribe(
            desk =>
            {
                if (desk.Colour == "blue" && !ann.Stack.CanRedo) ann.Stack.Dispatch(new Painted("red"));
            },
            Delivery.Immediate);
        ann.Stack.Dispatch(new Painted("blue"));
        ann.Undo();
        Assert.Equal("blue", ann.Store.State.Colour);
    }

    [Fact]
    public async Task Another_thread_waits_until_the_whole_step_is_undone()
    {
        await using var ann = await Author.OpenAsync();
        for (var amount = 1; amount <= 2; amount++) ann.Stack.Dispatch(new Paid(amount), Pause);
        var other = new Thread(() => ann.Stack.Dispatch(new Paid(7)));
        using var subscription = ann.Store.Subscribe(
            desk =>
            {
                if (desk.Balance != 1) return;
                other.Start();
                SpinWait.SpinUntil(() => other.ThreadState is ThreadState.WaitSleepJoin or ThreadState.Stopped);
            },
            Delivery.Immediate);
        ann.Undo();
        other.Join();
        Assert.Equal([1, 2, -2, -1, 7], ann.Store.History.Select(static update => ((Paid)update.Action!).Amount));
    }

    [Fact]
    public async Task Threads_share_a_stack()
    {
        await using var ann = await Author.OpenAsync();
        await Task.WhenAll(Enumerable.Range(0, 4).Select(thread => Task.Run(() =>
        {
            for (var round = 0; round < 25; round++)
            {
                ann.Stack.Type(0, 0, "ab");
                ann.Store.Dispatch(new Paid(1));
                for (var count = 0; count < 10; count++) Assert.Null(ann.Stack.Undo() ?? ann.Stack.Redo());
            }
        })));

        while (ann.Stack.CanUndo) ann.Undo();
        Assert.Equal(("", 100), (ann.Text, ann.Store.State.Balance));
    }
}
