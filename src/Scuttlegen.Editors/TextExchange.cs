using Scuttlegen.Crdt;

namespace Scuttlegen.Editors;

/// <summary>
/// The .NET half of the exchange with an editor in a browser; <c>exchange.js</c> is the other. Requests arrive late, when the store's text
/// has changed. So this class keeps the values that the editor may show, prepares edits against the one that a request names, and lets the
/// CRDTs merge them. Only one thread at a time may use it.
/// </summary>
internal sealed class TextExchange
{
    private readonly ISharedText _shared;
    private readonly bool _isSingleLine;

    // What the editor shows if it has applied the last answer, or the patch that was pushed after that.
    private Shown _answered;
    private Shown? _pushed;

    // What the editor shows if it has not applied the last answer; null if that is not known.
    private Typed? _typed;

    private (int Number, Patch? Answer) _last;
    private int _patches;
    private ulong _refusedEdits;

    public TextExchange(ISharedText shared, bool isSingleLine)
    {
        (_shared, _isSingleLine) = (shared, isSingleLine);
        _answered = Read(0, Document.Empty);
        (First, FirstDocument) = (Load(_answered), _answered.Document);
    }

    /// <summary>The patch with the number 0, with which the editor begins.</summary>
    public Patch First { get; }

    public Document FirstDocument { get; }

    /// <summary>Dispatches the changes of a request, once.</summary>
    /// <returns>
    /// The patch from the request's result to the store's text. <see langword="null"/> if the request is not the next one, or if an
    /// exception has ended an earlier one. The editor then keeps what the user has typed.
    /// </returns>
    public Patch? Answer(Request request)
    {
        if (request.Number == _last.Number) return _last.Answer;
        if (request.Number != _last.Number + 1 || _last is ( > 0, null)) return null;
        _last = (request.Number, null);

        _typed = FindBase(request) is { } found && TryPrepare(found.Document, request) is { } edits
            ? Dispatch(found, edits, request)
            : null;
        if (_typed is not null) _shared.Select(_typed.Document.Text, request.Selection);
        var before = request.Command is null ? null : _shared.Read().Document;
        if (request.Command is { } command) _shared.Run(command);

        (_answered, _pushed) = (Read(++_patches, _typed?.Document ?? _answered.Document), null);
        var answer = _typed is null ? Load(_answered) : Compare(_typed.Document, _answered);
        var ownCaret = before is null ? null : EndOfChanges(before.Text, _answered.Document.Text);
        return (_last = (request.Number, answer with { OwnCaret = ownCaret })).Answer;
    }

    /// <summary>Returns a patch if the editor should show something else. There is no other until the editor sends a request.</summary>
    public Patch? TryPush()
    {
        if (_pushed is not null || _last.Answer is null) return null;
        var now = Read(_patches + 1, _answered.Document);
        var patch = Compare(_answered.Document, now);
        if (patch is { Changes: [], Formats: [] } && now.IsReadOnly == _answered.IsReadOnly && now.Carets.SequenceEqual(_answered.Carets))
        {
            // The editor shows the same letters, so its indices also fit the newer value.
            _answered = _answered with { Document = now.Document };
            return null;
        }

        (_pushed, _patches) = (now, now.Number);
        return patch with { Base = _answered.Number };
    }

    /// <summary>FNV-1a over UTF-16 code units.</summary>
    private static uint Hash(string text)
    {
        var hash = 2166136261;
        foreach (var unit in text) hash = unchecked((hash ^ unit) * 16777619);
        return hash;
    }

    private static int? EndOfChanges(ReplicatedText before, ReplicatedText after) =>
        after.ChangesSince(before) is [.., var last] ? after.Length - (before.Length - last.Index - last.DeletedLength) : null;

    private Typed? FindBase(Request request) =>
        request.Base is null ? _typed
        : request.Base == _answered.Number ? new Typed(_answered.Document, Refusal: null)
        : request.Base == _pushed?.Number ? new Typed(_pushed!.Document, Refusal: null)
        : null;

    /// <returns>The edits; <see langword="null"/> if the request does not fit the text, so that the editor has to load it again.</returns>
    private List<DocumentEdit>? TryPrepare(Document document, Request request)
    {
        var text = document.Text;
        if (request.Length != text.Length || (request.Hash is { } hash && hash != Hash(Display(text.ToString())))) return null;
        try
        {
            return [.. document.Prepare(request.Changes, request.Formats ?? [])];
        }
        catch (ArgumentException)
        {
            // With Blazor Server, anybody can send a request.
            return null;
        }
    }

    private Typed Dispatch(Typed typed, List<DocumentEdit> edits, Request request)
    {
        var (document, refusal) = typed;
        foreach (var (index, edit) in edits.Index())
        {
            // Edits after a refused one may refer to its characters, which the store never gets. So they are refused too.
            var (dot, stamp) = (default(Dot), default(Stamp));
            refusal ??= _shared.TryDispatch(edit, continues: index > 0 || request.Continues, out dot, out stamp);
            if (refusal is not null)
            {
                _shared.Refuse(edit.Text, refusal);

                // The editor shows this edit, so it must win over all others. No peer has the default source, so the next patch undoes it.
                dot = new Dot(default, ++_refusedEdits, 0);
                stamp = new Stamp(ulong.MaxValue - uint.MaxValue + _refusedEdits, default);
            }

            document = document.Apply(edit, dot, stamp);
        }

        return new Typed(document, refusal);
    }

    private Shown Read(int number, Document shown)
    {
        var (document, isReadOnly) = _shared.Read();

        // If the text is gone, the editor keeps what it shows, so that the user can copy it.
        return document is null
            ? new Shown(number, shown, IsReadOnly: true, [])
            : new Shown(number, document, isReadOnly, _shared.FindCarets(document.Text));
    }

    private Patch Load(Shown shown) =>
        shown.ToPatch([], shown.Document.FormatsSince(Document.Empty)) with { Text = Display(shown.Document.Text.ToString()) };

    /// <summary>
    /// In a plain text, leaves out the changes in which only the dots differ, as after an update has moved to a new source. A formatted
    /// text needs them, because the formats count on new characters having none.
    /// </summary>
    private Patch Compare(Document older, Shown newer)
    {
        var changes = newer.Document.Text.ChangesSince(older.Text)
            .Where(change => older.Marks != TextMarks.Empty || change.DeletedLength != change.Text.Length
                || older.Text.Substring(change.Index, change.DeletedLength) != change.Text)
            .Select(change => change with { Text = Display(change.Text) });
        return newer.ToPatch([.. changes], newer.Document.FormatsSince(older));
    }

    /// <summary>A browser would remove these characters, and all later indices would be off. So each shows as a symbol.</summary>
    private string Display(string text) => (_isSingleLine ? text.Replace('\n', '␊') : text).Replace('\r', '␍');

    private sealed record Shown(int Number, Document Document, bool IsReadOnly, IReadOnlyList<Caret> Carets)
    {
        public Patch ToPatch(IReadOnlyList<TextChange> changes, IReadOnlyList<TextFormat> formats) =>
            new(Number, changes, formats, IsReadOnly, Carets);
    }

    /// <param name="Document">A value that the editor was given, with the user's edits since.</param>
    /// <param name="Refusal">Why one of these edits was not dispatched.</param>
    private sealed record Typed(Document Document, UnappliedCause? Refusal);
}
