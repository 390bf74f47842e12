using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Entries;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>Rewords messages for the entry points of other libraries, which have neither peers nor the runtime's API.</summary>
internal static class ForeignWording
{
    /// <summary>The page of a rule shows fixes that need the runtime, so findings link to this guide.</summary>
    public static readonly string HelpLink = $"{SourceLinks.Files}docs/how-to/analyzers-alone.md#fix-a-finding";

    private static readonly (string Own, string Foreign)[] Phrases =
    [
        ("every peer and every replay", "every replay"),
        ("another peer or a replay", "a replay"),
        ("on every peer and in", "in"),
        ("from peer to peer", "from run to run"),
        ("on each peer", "on each runtime"),
        ("peers differ", "replays differ"),
        (" and checkpoints", ""),
        ("mark it [Deterministic] if it is yours, or ", ""),
        ("in a subscriber", "outside of it"),
    ];

    public static string OfMessage(string message) =>
        Phrases.Aggregate(message, static (text, phrase) => text.Replace(phrase.Own, phrase.Foreign));

    public static string OfAdvice(Advice advice, EntryKind kind)
    {
        if (advice.NeedsRuntime)
            return advice.WithoutRuntime ?? kind.Instead!;

        var reworded = OfMessage(advice.Text!);
        return kind.Instead == EntryKind.ApplyMethod.Instead
            ? reworded.Replace("before Dispatch", "where the event is created").Replace("the action", "the event")
            : reworded;
    }
}
