using Scuttlegen.Crdt;

namespace Scuttlegen.Editors;

/// <summary>
/// The .NET half of the exchange with a box in a browser; <c>exchange.js</c> is the other. Requests arrive late, when the store's text has
/// changed. So this class keeps the values that the box may show, prepares edits against the one that a request names, and lets the CRDT
/// merge them. Only one thread at a time may use it.
/// </summary>
internal sealed class TextExchange
{
    private readonly ISharedText _shared;
    private readonly bool _isSingleLine;

    // What the box shows if it has applied the last answer, or the patch that was pushed after that.
    private Shown _answered;
    private Shown? _pushed;

    // What the box shows if it has not applied the last answer; null if that is not known.
    private Typed? _typed;

    private (int Number, Patch? Answer) _last;
    private int _patches;
    private ulong _refusedEdits;

    public TextExchange(ISharedText shared, bool isSingleLine)
    {
        (_shared, _isSingleLine) = (shared, isSingleLine);
        _answered = Read(0, ReplicatedText.Empty);
        (InitialText, IsReadOnlyAtFirst) = (Display(_answered.Text.ToString()), _answered.IsReadOnly);
    }

    /// <summary>The text with the number 0, with which the box begins.</summary>
    public string InitialText { get; }

    public bool IsReadOnlyAtFirst { get; }

    /// <summary>Dispatches the changes of a request, once.</summary>
    /// <returns>
    /// The patch from the request's result to the store's text. <see langword="null"/> if the request is not the next one, or if an
    /// exception has ended an earlier one. The box then keeps what the user has typed.
    /// </returns>
    public Patch? Answer(Request request)
    {
        if (request.Number == _last.Number) return _last.Answer;
        if (request.Number != _last.Number + 1 || _last is ( > 0, null)) return null;
        _last = (request.Number, null);

        _typed = FindBase(request) is { } found && TryPrepare(found.Text, request) is { } edits ? Dispatch(found, edits, request) : null;
        if (_typed is not null) _shared.Select(_typed.Text, request.Selection);
        var before = request.Command is null ? null : _shared.Read().Text;
        if (request.Command is { } command) _shared.Run(command);

        (_answered, _pushed) = (Read(++_patches, _typed?.Text ?? _answered.Text), null);
        var answer = _typed is null
            ? _answered.ToPatch([]) with { Text = Display(_answered.Text.ToString()) }
            : _answered.ToPatch(ChangesBetween(_typed.Text, _answered.Text));
        return (_last = (request.Number, answer with { OwnCaret = before is null ? null : EndOfChanges(before, _answered.Text) })).Answer;
    }

    /// <summary>Returns a patch if the box should show something else. There is no other until the box sends a request.</summary>
    public Patch? TryPush()
    {
        if (_pushed is not null || _last.Answer is null) return null;
        var now = Read(_patches + 1, _answered.Text);
        var changes = ChangesBetween(_answered.Text, now.Text);
        if (changes.Count == 0 && now.IsReadOnly == _answered.IsReadOnly && now.Carets.SequenceEqual(_answered.Carets))
        {
            // The box shows the same letters, so its indices also fit the newer value.
            _answered = _answered with { Text = now.Text };
            return null;
        }

        (_pushed, _patches) = (now, now.Number);
        return now.ToPatch(changes) with { Base = _answered.Number };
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
        : request.Base == _answered.Number ? new Typed(_answered.Text, Refusal: null)
        : request.Base == _pushed?.Number ? new Typed(_pushed!.Text, Refusal: null)
        : null;

    /// <returns>The edits; <see langword="null"/> if the request does not fit the text, so that the box has to load it again.</returns>
    private IReadOnlyList<ReplicatedText.Edit>? TryPrepare(ReplicatedText text, Request request)
    {
        if (request.Length != text.Length || (request.Hash is { } hash && hash != Hash(Display(text.ToString())))) return null;
        try
        {
            return text.PrepareEdits(request.Changes);
        }
        catch (ArgumentException)
        {
            // With Blazor Server, anybody can send a request.
            return null;
        }
    }

    private Typed Dispatch(Typed typed, IReadOnlyList<ReplicatedText.Edit> edits, Request request)
    {
        var (text, refusal) = typed;
        foreach (var (index, edit) in edits.Index())
        {
            // Edits after a refused one may refer to its characters, which the store never gets. So they are refused too.
            Dot dot = default;
            refusal ??= _shared.TryDispatch(edit, continues: index > 0 || request.Continues, out dot);
            if (refusal is not null)
            {
                _shared.Refuse(edit, refusal);

                // No peer has the default source, so the next patch deletes these characters.
                dot = new Dot(default, ++_refusedEdits, 0);
            }

            text = text.Apply(edit, dot);
        }

        return new Typed(text, refusal);
    }

    private Shown Read(int number, ReplicatedText shown)
    {
        var (text, isReadOnly) = _shared.Read();

        // If the text is gone, the box keeps what it shows, so that the user can copy it.
        return text is null
            ? new Shown(number, shown, IsReadOnly: true, [])
            : new Shown(number, text, isReadOnly, _shared.FindCarets(text));
    }

    /// <summary>Leaves out the changes in which only the dots differ, as after an update has moved to a new source.</summary>
    private List<TextChange> ChangesBetween(ReplicatedText older, ReplicatedText newer) =>
    [
        .. newer.ChangesSince(older)
            .Where(change =>
                change.DeletedLength != change.Text.Length || older.Substring(change.Index, change.DeletedLength) != change.Text)
            .Select(change => change with { Text = Display(change.Text) }),
    ];

    /// <summary>A browser would remove these characters, and all later indices would be off. So each shows as a symbol.</summary>
    private string Display(string text) => (_isSingleLine ? text.Replace('\n', '␊') : text).Replace('\r', '␍');

    private sealed record Shown(int Number, ReplicatedText Text, bool IsReadOnly, IReadOnlyList<Caret> Carets)
    {
        public Patch ToPatch(IReadOnlyList<TextChange> changes) => new(Number, changes, IsReadOnly, Carets);
    }

    /// <param name="Text">A value that the box was given, with the user's edits since.</param>
    /// <param name="Refusal">Why one of these edits was not dispatched.</param>
    private sealed record Typed(ReplicatedText Text, UnappliedCause? Refusal);
}
