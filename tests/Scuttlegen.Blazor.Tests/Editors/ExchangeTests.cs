using System.Text;
using Jint.Native;
using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Crdt;
using Scuttlegen.Editors;
using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.Blazor.Tests.Editors;

/// <summary>The exchange between a box and its store, message by message.</summary>
public sealed class ExchangeTests : IAsyncLifetime
{
    private readonly JsValue _scripts = ScriptedBox.LoadScripts();
    private readonly List<string> _refused = [];
    private NotesStore _store = null!;

    private string Stored => _store.State.Text.ToString();

    public async ValueTask InitializeAsync() => _store = await NotesStore.OpenAsync();

    public ValueTask DisposeAsync() => _store.DisposeAsync();

    [Fact]
    public void Two_users_who_press_Enter_and_type_a_name_get_a_line_each()
    {
        _store.Insert(0, "Names:");
        var (ann, bob) = (NewBox(), NewBox());
        ann.Type(6, 0, "\n");
        bob.Type(6, 0, "\n");
        foreach (var (first, second) in "Ann".Zip("Bob"))
        {
            ann.Settle();
            bob.Settle();
            ann.Settle();
            ann.Type(ann.Caret, 0, $"{first}");
            bob.Type(bob.Caret, 0, $"{second}");
        }

        ann.Settle();
        bob.Settle();
        Assert.Equal("Names:\nAnn\nBob", Stored);
    }

    [Fact]
    public void A_letter_typed_among_equal_ones_keeps_its_neighbours_and_needs_no_patch()
    {
        _store.Insert(0, "aa");
        var box = NewBox();
        box.Type(0, 0, "a");
        box.Settle();
        Assert.Equal(0, box.Writes);
        Assert.Equal(2UL, _store.State.Text.AnchorAt(0).Element?.Sequence);
    }

    [Fact]
    public void A_request_that_is_sent_again_is_dispatched_once()
    {
        var box = NewBox();
        box.Type(0, 0, "once");
        box.DeliverRequest();
        box.Type(4, 0, " more");
        box.Call("flush");
        box.Reconnect();
        box.Call("remind");
        box.Settle();
        Assert.Equal(("once more", "once more", 2), (Stored, box.Text, _store.History.Count));
    }

    [Theory]
    [InlineData("x")]
    [InlineData("\"😀\u0001字")]
    public void A_large_paste_travels_in_pieces_and_is_one_step(string unit)
    {
        _store.Insert(0, "<old>");
        var (box, paste) = (NewBox(), string.Concat(Enumerable.Repeat(unit, 40_000 / unit.Length)));
        box.Type(1, 3, paste);
        Assert.InRange(box.Requests.Count, 3, 12);
        Assert.All(box.Requests, static request => Assert.InRange(Encoding.UTF8.GetByteCount(request), 0, 17 * 1024));
        _store.Insert(0, "!");
        box.Settle();
        Assert.Equal(($"!<{paste}>", Stored), (Stored, box.Text));

        box.Call("run", """["undo"]""");
        box.Settle();
        Assert.Equal(("!<old>", "!<old>", 5), (Stored, box.Text, box.Caret));
    }

    [Fact]
    public void An_unsent_format_stays_on_its_letters_and_wins_over_one_that_arrives()
    {
        _store.Insert(0, "abcd");
        var box = NewBox();
        box.Format(new TextFormat(0, 1, "link", "1"));
        box.Format(new TextFormat(1, 2, "link", "2"));
        _store.Format(new TextFormat(2, 2, "link", "3"));
        _store.Insert(0, ">");
        box.DeliverRequest();
        box.DeliverPatch();
        Assert.Equal((">abcd", "-1223-"), (box.Text, box.ValuesOf("link")));
        box.Settle();
        Assert.Equal(("-1223-", "-1223-"), (box.ValuesOf("link"), NewBox().ValuesOf("link")));
    }

    [Fact]
    public void A_format_takes_in_what_the_other_side_has_typed_within_it_meanwhile()
    {
        _store.Insert(0, "ab cd");
        var box = NewBox();
        box.Call("remind");
        box.Type(1, 0, "X");
        box.Format(new TextFormat(4, 2, "link", "1"));
        _store.Format(new TextFormat(0, 2, "link", "2"));
        _store.Insert(4, "Y");
        box.Settle();
        Assert.Equal(("aXb cYd", "222-111-", "222-111-"), (Stored, box.ValuesOf("link"), NewBox().ValuesOf("link")));
    }

    [Fact]
    public void Many_formats_travel_in_pieces_and_are_one_step()
    {
        _store.Insert(0, new string('x', 1200));
        var box = NewBox();
        box.IsComposing = true;
        for (var index = 0; index < 1200; index += 20) box.Format(new TextFormat(index, 10, $"comment:{index}", new string('字', 300)));
        box.IsComposing = false;
        Assert.InRange(box.Requests.Count, 4, 6);
        Assert.All(box.Requests, static request => Assert.InRange(Encoding.UTF8.GetByteCount(request), 0, 17 * 1024));
        box.Settle();
        Assert.Equal(60, CountFormats());

        box.Call("run", """["undo"]""");
        box.Settle();
        Assert.Equal(0, CountFormats());

        int CountFormats() => _store.State.Marks.FormatsSince(_store.State.Text, TextMarks.Empty, ReplicatedText.Empty).Count;
    }

    [Fact]
    public void Keys_that_follow_an_undo_before_its_answer_keep_their_order()
    {
        _store.Insert(0, "one two");
        var box = NewBox();
        box.Type(0, 3, "");
        box.Settle();
        box.Call("run", """["undo"]""");
        box.Type(4, 0, " thr");
        box.Settle();
        box.Type(box.Caret, 0, "ee");
        box.Settle();
        Assert.Equal("one two three", Stored);
    }

    [Fact]
    public void Thousands_of_scattered_characters_can_be_deleted_at_once()
    {
        for (var i = 0; i < 6000; i++) _store.Insert(i / 2, "x");
        var box = NewBox();
        box.Type(0, 6000, "");
        box.Settle();
        Assert.Equal("", Stored);
    }

    [Fact]
    public void A_composition_is_neither_sent_nor_disturbed()
    {
        var box = NewBox();
        box.Type(0, 0, "a");
        box.IsComposing = true;
        box.Type(1, 0, "ㅎ");
        box.DeliverRequest();
        _store.Insert(0, ">");
        box.Settle();
        box.Type(1, 1, "한");
        Assert.Equal((">a", "a한"), (Stored, box.Text));

        box.IsComposing = false;
        box.Settle();
        Assert.Equal((">a한", ">a한", 3, 3), (Stored, box.Text, box.Caret, _store.History.Count));
    }

    [Fact]
    public void Refused_edits_vanish_and_are_reported_but_not_logged()
    {
        _store.Insert(0, "final");
        var box = NewBox();
        _store.Dispatch(new Closed(true));
        box.Type(0, 2, "X");
        box.DeliverRequest();

        // This refers to the refused letter, so it must be refused even though the guard would allow it.
        _store.Dispatch(new Closed(false));
        box.Type(1, 0, "Y");
        box.Call("flush");
        box.Settle();
        Assert.Equal(("final", "final", 3), (Stored, box.Text, _store.History.Count));
        Assert.Equal(["X NotesRules.IsOpen", "Y NotesRules.IsOpen"], _refused);
    }

    [Fact]
    public void Characters_that_a_browser_would_drop_show_as_symbols()
    {
        _store.Insert(0, "a\r\nb");
        var (area, line) = (NewBox(), NewBox(isSingleLine: true));
        line.Type(4, 0, "c");
        _store.Insert(0, "\r");
        line.Settle();
        line.Call("remind");
        line.Settle();
        area.Settle();
        Assert.Equal(("\ra\r\nbc", "␍a␍\nbc", "␍a␍␊bc", 0), (Stored, area.Text, line.Text, line.Reloads));
    }

    [Theory]
    [InlineData("""{"number":2,"base":1,"length":3,"changes":[]}""")]
    [InlineData("""{"number":2,"base":1,"length":4,"changes":[],"hash":1}""")]
    [InlineData("""{"number":2,"base":1,"length":4,"changes":[],"formats":[{"index":3,"length":9,"key":"bold"}]}""")]
    [InlineData("""{"number":2,"base":1,"length":4,"changes":[],"formats":[{"index":0,"length":1}]}""")]
    [InlineData("""{"number":2,"base":9,"length":4,"changes":[]}""")]
    [InlineData("""{"number":2,"base":1,"length":4,"changes":[{"index":3,"deletedLength":2,"text":""}]}""")]
    [InlineData("""{"number":2,"base":1,"length":4,"changes":[{"index":0,"deletedLength":0}]}""")]
    public void A_request_that_does_not_fit_reloads_the_box(string request)
    {
        _store.Insert(0, "text");
        var box = NewBox();
        box.Type(0, 0, "lost ");
        box.Requests.Clear();
        box.Requests.Enqueue(request);
        box.Settle();
        box.Type(4, 0, "!");
        box.Settle();
        Assert.Equal(("text!", "text!", 1), (Stored, box.Text, box.Reloads));
    }

    [Fact]
    public async Task Rejected_typing_is_joined_into_passages()
    {
        _store.Insert(0, "one two");
        var (text, sequence) = (_store.State.Text, 2UL);
        _store.Dispatch(new Closed(true));
        foreach (var letter in "hepl") Edit(new TextChange(text.Length - 4, 0, $"{letter}"));
        Edit(new TextChange(5, 2, ""));
        Edit(new TextChange(5, 0, "lp😀"));
        Edit(new TextChange(3, 0, "<"));
        var paste = string.Concat(Enumerable.Range(0, 5000).Select(static number => $"{number} "));
        Edit(new TextChange(text.Length, 0, paste));

        await Eventually.Holds(() => _store.Sync.Status.Rejected.Length == (int)sequence - 2);
        Assert.Equal(["<help😀", paste], _store.Sync.Status.Rejected.JoinText<Edited>(static action => action.Edit));

        void Edit(TextChange change)
        {
            foreach (var edit in text.PrepareEdits([change]))
            {
                _store.DispatchUnchecked(new Edited(edit));
                text = text.Apply(edit, new Dot(_store.Source, ++sequence, 0));
            }
        }
    }

    private ScriptedBox NewBox(bool isSingleLine = false)
    {
        var binding = new TextBinding<Notes>(
            static notes => notes.Text, static notes => notes.Marks, static (edit, marks) => new Edited(edit, marks))
        {
            Undo = _store.NewStack(),
            Refused = (edit, cause) => _refused.Add($"{edit.Text} {cause.DecidedBy}"),
        };
        var text = new StoreText<Notes>(_store, new SharedCarets(_store, NullLogger.Instance)) { Binding = binding };
        var box = new ScriptedBox(_scripts, text, isSingleLine);
        box.Settle();
        return box;
    }
}
