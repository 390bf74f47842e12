using Scuttlegen.Testing;

namespace Scuttlegen.Crdt.Tests;

/// <summary>One action: both edits, with what a store would give them.</summary>
internal sealed record RichUpdate(ReplicatedText.Edit Edit, TextMarks.Edit? Marks, Dot Dot, Stamp Stamp);

/// <summary>A replica of a text with marks. It applies its edits as stores would: through their bytes.</summary>
internal sealed class Writer(int number = 0)
{
    private ulong _sequence, _time;

    public ReplicatedText Text { get; set; } = ReplicatedText.Empty;

    public TextMarks Marks { get; set; } = TextMarks.Empty;

    public List<RichUpdate> Written { get; } = [];

    public List<RichUpdate> Applied { get; } = [];

    /// <summary>The spans, as in <c>a[b|bold link=x]c</c>.</summary>
    public string Shown => Show(Marks, Text);

    public static string Show(TextMarks marks, ReplicatedText text) => string.Concat(marks.Spans(text).Select(static span =>
        span.Formats.Count == 0 ? span.Text : $"[{span.Text}|{string.Join(' ', span.Formats.Select(Describe))}]"));

    public static Writer Of(string text, params TextFormat[] formats)
    {
        var writer = new Writer();
        writer.Edit([new(0, 0, text)], formats);
        return writer;
    }

    /// <summary>Another replica that has heard this one.</summary>
    public Writer Fork(int other)
    {
        var writer = new Writer(other);
        foreach (var update in Applied) writer.Apply(update);
        return writer;
    }

    public List<RichUpdate> Edit(IEnumerable<TextChange> changes, IEnumerable<TextFormat> formats) =>
        [.. Marks.PrepareEdits(Text, changes, formats).Select(pair => Write(pair.Edit, pair.Marks))];

    public RichUpdate Write(ReplicatedText.Edit edit, TextMarks.Edit? marks)
    {
        var update = new RichUpdate(
            Through(edit, 16 * 1024), marks is null ? null : Through(marks, 8 * 1024), Peers.Dot(number, ++_sequence),
            Peers.Stamp(_time + 1, number));
        Written.Add(update);
        Apply(update);
        return update;
    }

    public RichUpdate Format(int index, int length, string key, string? value = "true") =>
        Assert.Single(Edit([], [new(index, length, key, value)]));

    /// <summary>Types as an editor does that names the formats of new text: those with these keys, and no others.</summary>
    public RichUpdate Type(int index, string text, params string[] keys) =>
        Assert.Single(Edit([new(index, 0, text)], keys.Select(key => new TextFormat(index, text.Length, key, "true"))));

    /// <summary>Types as an editor does that knows no marks.</summary>
    public RichUpdate TypePlain(int index, string text) => Write(Text.PrepareInsert(index, text), null);

    public RichUpdate Delete(int index, int length) => Write(Text.PrepareDelete(index, length), null);

    public void Apply(RichUpdate update)
    {
        (Text, Marks) = (Text.Apply(update.Edit, update.Dot), Marks.Apply(update.Marks, update.Dot, update.Stamp));
        _time = Math.Max(_time, update.Stamp.Time);
        Applied.Add(update);
    }

    /// <summary>Exchanges all updates, and returns what both show.</summary>
    public string Sync(Writer other)
    {
        foreach (var update in other.Written) Apply(update);
        foreach (var update in Written) other.Apply(update);
        Assert.Equal((Marks, Shown), (other.Marks, other.Shown));
        return Shown;
    }

    private static string Describe(KeyValuePair<string, string> format) =>
        format.Value == "true" ? format.Key : $"{format.Key}={format.Value}";

    private static T Through<T>(T edit, int maxBytes)
        where T : Wire.ICborCodec<T>
    {
        var bytes = CodecLaws.Encode(edit);
        Assert.InRange(bytes.Length, 1, maxBytes);
        return CodecLaws.Decode<T>(bytes);
    }
}
