using Scuttlegen;
using Scuttlegen.Crdt;

namespace ReleaseProgram;

/// <summary>Texts in the compact form, and short edits.</summary>
public static class TextSamples
{
    private static readonly Source A = WireSamples.Author;
    private static readonly Source B = new(new PeerId([.. Enumerable.Repeat((byte)0xB0, 32)]), 7);

    public static IReadOnlyList<Sample> All { get; } = Create();

    private static Sample[] Create()
    {
        var own = ReplicatedText.Empty.Insert(0, "Hello world", new Dot(A, 1, 0)).Value;
        var shared = own.Insert(5, ", wide", new Dot(B, 1, 0)).Value;
        var edited = Edit(Edit(shared, A, 2, 40).Merge(Edit(shared, B, 2, 40)), B, 42, 40);
        return
        [
            .. Compact("Empty", ReplicatedText.Empty),
            .. Compact("OneAuthor", own),
            .. Compact("Edited", edited),
            Sample.OfAction("ShortEdit.First", new Typed(ReplicatedText.Empty.PrepareInsert(0, "a").ShortFor(A))),
            Sample.OfAction("ShortEdit.InOwnText", new Typed(own.PrepareReplace(2, 3, "🦊").ShortFor(A))),
            Sample.OfAction("ShortEdit.InOtherText", new Typed(own.PrepareInsert(4, "b").ShortFor(B))),
            Sample.OfAction("ShortEdit.AcrossAuthors", new Typed(shared.PrepareReplace(3, 10, "c").ShortFor(A))),
        ];
    }

    private static ReplicatedText Edit(ReplicatedText text, Source author, int first, int count)
    {
        var start = 0;
        for (var n = first; n < first + count; n++)
        {
            // Mostly the author types on, and now and then jumps and deletes.
            if (n % 4 == 0) start = (n * 7 + (int)(author.Incarnation % 5)) % (text.Length + 1);
            var word = "some longer words of text"[..(n % 11 == 0 ? 25 : n % 3)];
            var edit = text.PrepareReplace(start, n % 5 == 0 ? Math.Min(3, text.Length - start) : 0, word);
            text = text.Apply(edit, new Dot(author, (ulong)n, 0)).Value;
            start += word.Length;
        }

        return text;
    }

    /// <summary>The second sample reads the compact form, and holds what it has read against the usual form.</summary>
    private static Sample[] Compact(string name, ReplicatedText text) =>
    [
        new($"Compact.{name}", Write(text, true), static compact => Write(Read(compact), true)),
        new($"Compact.{name}.AndUsual", $"{Write(text, true)} {Write(text, false)}", static both =>
            $"{both.Split(' ')[0]} {Write(Read(both.Split(' ')[0]), false)}"),
    ];

    private static ReplicatedText Read(string compact) => CrdtBytes.Read<ReplicatedText>(Convert.FromHexString(compact), true);

    private static string Write(ReplicatedText text, bool isCompact) => Convert.ToHexStringLower(CrdtBytes.Write(text, isCompact));
}
