using Scuttlegen.Undo;

namespace Scuttlegen.Crdt.Tests;

/// <summary>The work to undo and redo a step grows in proportion to its edits. Allocated bytes stand for the work.</summary>
public sealed class LongUndoTests
{
    [Theory]
    [InlineData("type")]
    [InlineData("backspace")]
    [InlineData("delete")]
    [InlineData("replace")]
    public Task Text(string kind) => Marks(kind);

    [Theory]
    [InlineData("format")]
    [InlineData("mixed")]
    public Task Marks(string kind) => IsLinearAsync(maxGrowth: 1.2, async count =>
    {
        await using var store = await PageStore.OpenAsync(null, TestContext.Current.CancellationToken);
        foreach (var action in store.State.Edit([new(0, 0, new string('a', 2 * count))])) store.Dispatch(action);
        return Measure(store.NewStack(), count, () => store.State.Show(), (page, i) => Assert.Single(kind switch
        {
            "type" => page.Edit([new(i, 0, "b")]),
            "backspace" => page.Edit([new(page.Text.Length - 1, 1, "")]),
            "delete" => page.Edit([new(0, 1, "")]),
            "replace" => page.Edit([new(2 * i, 1, "b")]),
            "mixed" when i % 2 == 1 => page.Edit([new((2 * i) - 2, 1, "b")]),
            _ => page.Edit([], new TextFormat(2 * i, 1, "bold", "true")),
        }));
    });

    [Theory]
    [InlineData("insert")]
    [InlineData("remove")]
    [InlineData("move")]
    [InlineData("set")]
    [InlineData("keys")]
    [InlineData("one key")]
    public Task Collections(string kind) => IsLinearAsync(maxGrowth: 1.5, async count =>
    {
        await using var store = await BinderStore.OpenAsync(null, TestContext.Current.CancellationToken);
        store.Dispatch(new BinderListed(store.State.List.PrepareInsert(0, [.. Enumerable.Range(0, count + 1)])));
        var stack = new UndoStack<Binder>(store)
            .For<BinderListed>((a, step) => new BinderListed(step.Invert(s => s.List, a.Edit)!))
            .For<BinderTagged>((a, step) => a with { Removal = a.Removal is null ? step.Invert(s => s.Tags, a.Tag) : null })
            .For<BinderFiled>((a, step) => a with { Removal = a.Removal is null ? step.Invert(s => s.Files, a.Key) : null });
        return Measure(stack, count, () => store.State.ToString(), (binder, i) => kind switch
        {
            "insert" => new BinderListed(binder.List.PrepareInsert(i, -i)),
            "remove" => new BinderListed(binder.List.PrepareRemove(0)),
            "move" => new BinderListed(binder.List.PrepareMove(0, count)),
            "set" => new BinderTagged(i),
            "keys" => new BinderFiled(i, i),
            _ => new BinderFiled(0, i),
        });
    });

    private static async Task IsLinearAsync(double maxGrowth, Func<int, Task<long>> measure)
    {
        var few = await measure(125);
        var many = await measure(1000);
#if !NO_SHARING
        Assert.True(many < maxGrowth * few, $"An edit takes {few} bytes in a short step, and {many} in a long one.");
#endif
    }

    private static long Measure<TState>(UndoStack<TState> stack, int count, Func<string> show, Func<TState, int, IGossipAction> edit)
    {
        var before = show();
        using (stack.BeginStep())
        {
            for (var i = 0; i < count; i++) stack.Dispatch(state => edit(state, i));
        }

        var after = show();
        var start = GC.GetAllocatedBytesForCurrentThread();
        Assert.Null(stack.Undo());
        Assert.Equal(before, show());
        Assert.Null(stack.Redo());
        Assert.Equal(after, show());
        return (GC.GetAllocatedBytesForCurrentThread() - start) / count;
    }
}
