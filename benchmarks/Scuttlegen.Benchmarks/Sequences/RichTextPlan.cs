using Scuttlegen.Crdt;

namespace Scuttlegen.Benchmarks.Sequences;

/// <summary>A made-up session on a formatted text, the same every time.</summary>
/// <param name="Phrases">The insertions that make the text.</param>
/// <param name="Marks">The formats that the text gets before anything is measured.</param>
/// <param name="Keys">Key strokes, in bursts at random places.</param>
/// <param name="Formats">Changes of format. Some remove one.</param>
internal sealed record RichTextPlan(
    List<TextChange> Phrases, List<TextFormat> Marks, List<RichTextPlan.Key> Keys, List<TextFormat> Formats)
{
    private const int PhraseCount = 2000, PhraseLength = 50, MarkCount = 2000, Bursts = 100, KeysPerBurst = 20, FormatCount = 500;

    /// <summary>A typed character with the formats that an editor would name: those that its place gives.</summary>
    public sealed record Key(int Index, string Text, TextFormat[] Formats);

    public static RichTextPlan Create()
    {
        var (random, plan, length) = (new Random(1), new RichTextPlan([], [], [], []), PhraseCount * PhraseLength);
        for (var phrase = 0; phrase < PhraseCount; phrase++)
            plan.Phrases.Add(new TextChange(random.Next((phrase * PhraseLength) + 1), 0, Letters(PhraseLength)));
        plan.Marks.AddRange(Enumerable.Range(0, MarkCount).Select(_ => Format(removes: false)));

        var note = RichReplica.Of(plan, Source.NewIncarnation(PeerId.NewRandom()));
        for (var (key, index) = (0, 0); key < Bursts * KeysPerBurst; key++, index++)
        {
            if (key % KeysPerBurst == 0) index = random.Next(length);
            var (before, letter) = (note.Text, Letters(1));
            note.Apply(before.PrepareInsert(index, letter), null);
            plan.Keys.Add(new Key(index, letter, [.. note.Marks.FormatsSince(note.Text, note.Marks, before)]));
        }

        plan.Formats.AddRange(Enumerable.Range(0, FormatCount).Select(_ => Format(removes: random.Next(4) == 0)));
        return plan;

        string Letters(int count) => new(random.GetItems<char>("etaoin shrdlu", count));

        TextFormat Format(bool removes)
        {
            var (index, count, kind) = (random.Next(length - 40), random.Next(4, 40), random.Next(5));
            var (key, value) = kind == 0 ? ("link", $"https://example.org/{index}") : (kind < 3 ? "bold" : "italic", "true");
            return new TextFormat(index, count, key, removes ? null : value);
        }
    }
}
