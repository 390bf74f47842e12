using System.Collections;

namespace Scuttlegen.Wire;

/// <summary>The properties of a value that are not encoded, to compare them with those of a decoded copy.</summary>
/// <param name="needsOtherFields">
/// Whether a difference is a loss only if the fields differ too. Otherwise the property shows the order in which a set or map was filled.
/// </param>
internal sealed class ShownValues(bool needsOtherFields)
{
    // A getter such as GetHashCode() % 2 is often equal in two copies, so small values get many.
    private const int MaxCopies = 32, MaxCopiedBytes = 1 << 20;

    private readonly List<(string Member, object? Owner, Func<object?> Read)> _shown = [];

    public void Add<T>(string member, T value, Func<T, object?> read) => _shown.Add((member, value, () => read(value)));

    /// <inheritdoc cref="ReadBackCheck.FindLostMember"/>
    public string? FindLostMember(ReadBackCheck copy, ReadOnlySpan<byte> bytes, Func<ReadOnlySpan<byte>, ReadBackCheck> copyAgain)
    {
        var original = Hash();
        var copied = copy.Shown.Hash();
        var differing = original.Keys.Where(member => original[member] != copied.GetValueOrDefault(member)).ToList();
        if (needsOtherFields) differing.RemoveAll(member => HashOwners(member).Value == copy.Shown.HashOwners(member).Value);
        if (differing.Count == 0) return null;

        // A getter that reads a clock or makes random values also differs from itself.
        var again = Hash();
        differing.RemoveAll(member => original[member] != again[member]);

        var copies = Math.Clamp(MaxCopiedBytes / bytes.Length, 1, MaxCopies);
        for (var i = 0; i < copies && differing.Count > 0; i++)
        {
            var other = copyAgain(bytes).Shown;
            var results = other.Hash();

            // If two copies with equal fields give different results, the getter shows the identity of objects, as a hash code does.
            differing.RemoveAll(member =>
                results.GetValueOrDefault(member) != copied.GetValueOrDefault(member)
                && other.HashOwners(member).Value == copy.Shown.HashOwners(member).Value);
        }

        return differing.Find(member => !DiffersOnlyByEmptyArrays(copy.Shown, member)) is { } lost
            ? $"'{lost}' is not serialized, and has another value when it is read. See SCUT3029 and SCUT3030"
            : null;
    }

    // A sum does not depend on the order in which a set is enumerated.
    private Dictionary<string, int> Hash()
    {
        var sums = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var (member, _, read) in _shown)
            sums[member] = unchecked(sums.GetValueOrDefault(member) + HashOfResult(read));
        return sums;
    }

    private bool DiffersOnlyByEmptyArrays(ShownValues copy, string member)
    {
        var fields = copy.HashOwners(member);
        if (fields.IsPartial) return false;
        return fields.HasEmptyArray && fields.Value == HashOwners(member).Value;
    }

    private FieldHash HashOwners(string member) => new(_shown.Where(shown => shown.Member == member).Select(static shown => shown.Owner));

    private static int HashOf(object? value) => value is IEnumerable items and not string
        ? items.Cast<object?>().Aggregate(0, static (sum, item) => unchecked(sum + HashOf(item)))
        : HashCode.Combine(value, value is null);

    private static int HashOfResult(Func<object?> read)
    {
        try
        {
            return HashOf(read());
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // A getter may refuse some values, as the average of no items. Then the copy's getter must do so too.
            return HashOf(exception.GetType());
        }
    }
}
