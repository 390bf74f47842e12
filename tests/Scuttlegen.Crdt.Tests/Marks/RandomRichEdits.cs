namespace Scuttlegen.Crdt.Tests;

/// <summary>Makes up what a user does in an editor.</summary>
internal static class RandomRichEdits
{
    private static readonly string[] Texts = ["", "", "a", "bc", "\n", "d\ne", "🎼", "f🎼\n\ng"];

    private static readonly (string Key, string? Value)[] Styles =
    [
        ("bold", "true"), ("bold", "true"), ("bold", null), ("link", "x"), ("link", "y"), ("link", null),
        ("comment:1", "true"), ("comment:1", null), ("comment:2", "true"), ("block", "h1"), ("block", "bullet"), ("block", null),
    ];

    public static (TextChange[] Changes, TextFormat[] Formats) For(ReplicatedText text, Random random)
    {
        var plain = text.ToString();
        var cuts = Enumerable.Range(0, random.Next(3)).Select(_ => PlaceIn(plain, random, plain.Length)).Order().ToList();
        var changes = cuts.Select((cut, at) => new TextChange(
            cut,
            Whole(plain, Math.Min(at + 1 < cuts.Count ? cuts[at + 1] : plain.Length, cut + (random.Next(2) * random.Next(6)))) - cut,
            Texts[random.Next(Texts.Length)])).ToArray();
        foreach (var (index, deleted, inserted) in changes.Reverse()) plain = plain.Remove(index, deleted).Insert(index, inserted);
        return (changes, [.. Enumerable.Range(0, random.Next(3)).Select(_ => FormatIn(plain, random))]);
    }

    private static TextFormat FormatIn(string text, Random random)
    {
        var (one, other) = (PlaceIn(text, random, text.Length + 1), PlaceIn(text, random, text.Length + 1));
        var (key, value) = Styles[random.Next(Styles.Length)];
        return new TextFormat(Math.Min(one, other), Math.Abs(one - other), key, value);
    }

    private static int PlaceIn(string text, Random random, int last) => Whole(text, random.Next(last + 1));

    private static int Whole(string text, int index) => index < text.Length && char.IsLowSurrogate(text[index]) ? index - 1 : index;
}
