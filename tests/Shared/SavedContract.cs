using System.Text;

namespace Scuttlegen.Tests;

/// <summary>A wire contract as some editor has saved it.</summary>
/// <param name="Seed">Repeats this file.</param>
/// <param name="Clean">The same contract as a release writes it.</param>
/// <param name="Text">What the editor has shown.</param>
/// <param name="Encoding">How it has written that.</param>
internal sealed record SavedContract(int Seed, string Clean, string Text, Encoding Encoding)
{
    private static readonly Encoding[] Encodings =
        [new UTF8Encoding(false), new UTF8Encoding(true), Encoding.Unicode, Encoding.BigEndianUnicode, Encoding.Latin1];

    public byte[] Bytes => [.. Encoding.Preamble, .. Encoding.GetBytes(Text)];

    public bool IsOtherCodePage => Encoding == Encoding.Latin1 && !Ascii.IsValid(Text);

    /// <summary>The name in the contract's kinds and comment.</summary>
    public required string Name { get; init; }

    /// <summary>Contracts with the kind <c>Name</c>, a removed kind, a comment and a store, in each format and encoding.</summary>
    public static IEnumerable<SavedContract> Neighbours(int count) => Enumerable.Range(0, count).Select(static seed =>
    {
        var random = new Random(seed);
        var encoding = Encodings[seed % Encodings.Length];
        var name = encoding == Encoding.Latin1 ? Pick("plain", "Küche", "café") : Pick("plain", "Küche", "кухня", "台所😀");
        string[] lines =
        [
            $"# wire contract {random.Next(1, 4)}",
            $"# About {name}",
            $"\"{name}\" Shop.Added [Text:text]",
            $"*REMOVED*\"{name}.old\" Shop.Old [Size:int32]",
            "*STORE*\"shop\"",
        ];
        var newline = Pick("\n", "\r\n");
        var padded = lines.Select(line => Pick("", "", " ", "\t") + line + Pick("", "", "  ", "\t"));
        var text = Pick("", "", newline) + string.Join(newline, padded) + Pick("", newline);
        return new SavedContract(seed, string.Join('\n', lines) + "\n", text, encoding) { Name = name };

        string Pick(params string[] choices) => choices[random.Next(choices.Length)];
    });
}
