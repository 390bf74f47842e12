using System.Buffers.Binary;
using System.Security.Cryptography;
using Scuttlegen.Values;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Lists the parts in which two states differ, for other peers. The list always fits into one frame.</summary>
internal static class StateDiff
{
    // The list is full when its paths and texts have this many chars. In UTF-8 they then take less than 24 KiB.
    private const int MaxCharacters = 7000;

    private static readonly ValuePrinter Printer = new(maxLength: 120, static text => $"\"{text}\"");

    /// <summary>Lists the smallest parts that differ, from the canonical bytes of two states.</summary>
    public static StateChange[] Between(StateLayout? layout, ReadOnlyMemory<byte> before, ReadOnlyMemory<byte> after)
    {
        var (changes, characters) = (new List<StateChange>(), 0);
        foreach (var change in Change.Between(new CanonicalValue(before, layout), new CanonicalValue(after, layout)))
        {
            var (path, (old, now)) = (Printer.PrintPath(change).TrimStart('.'), Printer.Print(change));
            if (path.Length > StateOutcome.MaxTextLength) path = Printer.Shorten(path);
            var hash = change.After is CanonicalValue value ? BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(value.Bytes.Span)) : 0;
            changes.Add(new StateChange(path, hash, old, now));
            characters += path.Length + (old?.Length ?? 0) + (now?.Length ?? 0);
            if (changes.Count == StateOutcome.MaxChanges || characters >= MaxCharacters) break;
        }

        return [.. changes];
    }

    /// <summary>Whether two paths name the same part, or one contains the other, as <c>Cards</c> and <c>Cards[3].Title</c> do.</summary>
    public static bool Overlap(string path, string other) => path.Length > other.Length
        ? Overlap(other, path)
        : other.StartsWith(path, StringComparison.Ordinal) && (path.Length == 0 || other.AsSpan(path.Length) is [] or ['.' or '[', ..]);
}
