using System.Runtime.CompilerServices;
using ReleaseProgram;
using Scuttlegen.Crdt;

namespace Scuttlegen.Releases.Tests;

/// <summary>
/// Up to 0.3.0, <c>PrepareReplace</c> put the new text before the old, as <c>Replace</c> still does. The program calls the former,
/// so this class builds its samples again with the latter.
/// </summary>
internal static class ReleasedReplacements
{
    private static readonly Source A = WireSamples.Author;
    private static readonly Source B = new(new PeerId([.. Enumerable.Repeat((byte)0xB0, 32)]), 7);
    private static readonly ReplicatedText Own = ReplicatedText.Empty.Insert(0, "Hello world", new Dot(A, 1, 0));
    private static readonly ReplicatedText Shared = Own.Insert(5, ", wide", new Dot(B, 1, 0));

    /// <summary>What this build writes, by the name of the sample.</summary>
    public static IReadOnlyDictionary<string, string> Texts { get; } = Create();

    private static Dictionary<string, string> Create()
    {
        var text = Shared.Delete(0, 1).Value;
        var typed = text.Replace(0, 4, "Yell🦊", new Dot(A, 2, 0));
        Sample[] samples =
        [
            .. Sample.OfValue("ReplicatedText.Edit", text.PrepareReplaceInFront(0, 4, "Yell🦊")),
            .. Sample.OfValue("ReplicatedText.Delta", typed.Delta),
            .. Sample.OfValue("ReplicatedText.Replaced", typed.Value),
            Sample.OfAction("ShortEdit.InOwnText", new Typed(Own.PrepareReplaceInFront(2, 3, "🦊").ShortFor(A))),
            Sample.OfAction("ShortEdit.AcrossAuthors", new Typed(Shared.PrepareReplaceInFront(3, 10, "c").ShortFor(A))),
        ];
        var texts = samples.ToDictionary(static sample => sample.Name, static sample => sample.Text);
        var edited = Edit(Edit(Shared, A, 2).Merge(Edit(Shared, B, 2)), B, 42);
        var compact = Convert.ToHexStringLower(CrdtBytes.Write(edited, true));
        texts["Compact.Edited"] = compact;
        texts["Compact.Edited.AndUsual"] = $"{compact} {Convert.ToHexStringLower(CrdtBytes.Write(edited, false))}";
        return texts;
    }

    /// <summary>The private method that makes the edit which <c>Replace</c> applies.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern ReplicatedText.Edit PrepareReplaceInFront(this ReplicatedText target, int index, int length, string text);

    /// <summary>The edits of <see cref="TextSamples"/>.</summary>
    private static ReplicatedText Edit(ReplicatedText text, Source author, int first)
    {
        var start = 0;
        for (var n = first; n < first + 40; n++)
        {
            if (n % 4 == 0) start = (n * 7 + (int)(author.Incarnation % 5)) % (text.Length + 1);
            var word = "some longer words of text"[..(n % 11 == 0 ? 25 : n % 3)];
            text = text.Replace(start, n % 5 == 0 ? Math.Min(3, text.Length - start) : 0, word, new Dot(author, (ulong)n, 0));
            start += word.Length;
        }

        return text;
    }
}
