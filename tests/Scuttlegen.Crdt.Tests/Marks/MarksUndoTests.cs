using Scuttlegen.Undo;

namespace Scuttlegen.Crdt.Tests;

/// <summary>Undo and redo of actions that have a text edit and marks.</summary>
public sealed class MarksUndoTests : IAsyncLifetime
{
    private PageStore _store = null!;
    private UndoStack<Page> _stack = null!;

    private string Shown => _store.State.Show();

    public async ValueTask InitializeAsync() => _stack = (_store = await PageStore.OpenAsync()).NewStack();

    public ValueTask DisposeAsync() => _store.DisposeAsync();

    [Fact]
    public void Formats_that_others_gave_since_stay()
    {
        Edit([new(0, 0, "abcd")], new TextFormat(0, 1, "link", "old"));
        Edit([], new TextFormat(0, 4, "link", "mine"));
        Hear(static bob =>
        {
            bob.Format(2, 1, "link", "mine");
            bob.Format(3, 1, "link", "bob");
            bob.TypePlain(2, "x");
        });
        Assert.Null(_stack.Undo());
        Assert.Equal("[a|link=old]bx[c|link=mine][d|link=bob]", Shown);
    }

    [Fact]
    public void Restored_text_has_its_former_formats_under_those_that_others_gave_since()
    {
        Edit([new(0, 0, "ab\ncd")], new(1, 1, "link", "u"), new(2, 1, "block", "h1"), new(3, 1, "colour", "red"));
        Edit([new(1, 3, "")]);
        Hear(static bob => bob.Format(0, 2, "bold"));
        Assert.Null(_stack.Undo());
        Assert.Equal("[a|bold][b|bold link=u][\n|block=h1 bold][c|bold colour=red][d|bold]", Shown);
    }

    [Fact]
    public void Copies_of_deleted_characters_are_formatted_as_their_originals()
    {
        Edit([new(0, 0, "ab")]);
        Edit([], new TextFormat(1, 1, "bold", "true"));
        Edit([], new TextFormat(0, 1, "link", "u"));
        for (var step = 0; step < 3; step++) Assert.Null(_stack.Undo());
        for (var step = 0; step < 3; step++) Assert.Null(_stack.Redo());
        Assert.Equal("[a|link=u][b|bold]", Shown);
    }

    [Fact]
    public void Large_changes_return_in_several_actions()
    {
        var links = Enumerable.Range(0, 400).Select(static line => new TextFormat(4 * line, 2, "link", $"https://example.org/{line}"));
        Edit([new(0, 0, string.Concat(Enumerable.Repeat("🎼.\n", 400)))], [.. links]);
        var linked = Shown;
        Edit([], new TextFormat(0, 1600, "link", null));
        Assert.Null(_stack.Undo());
        Assert.Equal(linked, Shown);
        Edit([new(0, 1600, "")]);
        Assert.Null(_stack.Undo());
        Assert.Equal(linked, Shown);
    }

    [Fact]
    public void An_undo_in_parts_ends_if_its_marks_are_ignored()
    {
        Edit([new(0, 0, new string('.', 400))], [.. Enumerable.Range(0, 400).Select(static at => new TextFormat(at, 1, "link", $"{at}"))]);
        var calls = 0;
        var stack = new UndoStack<Page>(_store).For<PageEdited>((action, step) =>
            ++calls < 10 && step.Invert(static s => s.Text, static s => s.Marks, action.Edit, action.Marks) is var (edit, _)
                ? new PageEdited(edit)
                : null);
        stack.Dispatch(_store.State.Edit([], new TextFormat(0, 400, "link", null))[0]);
        Assert.Null(stack.Undo());
        Assert.Equal(2, calls);
    }

    [Fact]
    public async Task One_user_goes_back_and_forth_through_all_states()
    {
        for (var seed = 0; seed < 12; seed++)
        {
            await DisposeAsync();
            await InitializeAsync();
            var (random, states, at) = (new Random(seed), new List<string> { "" }, 0);
            for (var step = 0; step < 40; step++)
            {
                if (random.Next(2) == 0)
                {
                    var (changes, formats) = RandomRichEdits.For(_store.State.Text, random);
                    if (!Changes(changes, formats)) continue;
                    Edit(changes, formats);
                    states = [.. states[..++at], Shown];
                }
                else if (random.Next(3) > 0 && at > 0)
                {
                    Assert.Null(_stack.Undo());
                    at--;
                }
                else if (at + 1 < states.Count)
                {
                    Assert.Null(_stack.Redo());
                    at++;
                }

                Assert.Equal((seed, step, states[at]), (seed, step, Shown));
            }
        }
    }

    /// <summary>The stack skips a step that has changed nothing.</summary>
    private bool Changes(TextChange[] changes, TextFormat[] formats)
    {
        var editor = EditorModel.Of(_store.State.Marks ?? TextMarks.Empty, _store.State.Text);
        var before = editor.ToString();
        editor.Apply(changes, formats);
        return editor.ToString() != before;
    }

    private void Edit(TextChange[] changes, params TextFormat[] formats)
    {
        using var step = _stack.BeginStep();
        foreach (var action in _store.State.Edit(changes, formats)) _stack.Dispatch(action);
    }

    private void Hear(Action<Writer> write)
    {
        var bob = new Writer(1) { Text = _store.State.Text, Marks = _store.State.Marks! };
        bob.Apply(new RichUpdate(bob.Text.PrepareInsert(0, ""), null, Peers.Dot(2, 1), _store.Dispatch(new PageLocked(false))));
        write(bob);
        _store.Dispatch(new PageMerged(bob.Text, bob.Marks));
    }
}
