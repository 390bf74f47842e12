namespace Scuttlegen.Wire;

/// <summary>Collects what generated codecs note while they write a value, and compares that with the notes of its decoded copy.</summary>
internal sealed class ReadBackCheck
{
    private readonly List<string> _unverified = [];
    private readonly List<(string Member, Func<object?> Read)> _shown = [];

    /// <summary>What the bytes lose, with the way out; <see langword="null"/> if no loss is known.</summary>
    public string? Loss { get; set; }

    /// <summary>Whether only a decoded copy can show that the bytes keep the value.</summary>
    public bool NeedsCopy => _unverified.Count > 0;

    /// <summary>The loss if the copy has other bytes.</summary>
    public string ChangedBytes =>
        $"a constructor or setter of {string.Join(" or ", _unverified.Select(static type => $"'{type}'"))} changes the value again "
        + "when it is read. Convert values in a factory method, or see SCUT3030";

    /// <summary>The loss if no copy can be made.</summary>
    public static string Describe(Exception failure) => $"reading it back fails: {failure.Message.TrimEnd('.')}";

    public void Clear()
    {
        Loss = null;
        _unverified.Clear();
        _shown.Clear();
    }

    public void AddUnverified(string type)
    {
        if (!_unverified.Contains(type)) _unverified.Add(type);
    }

    public void AddShown<T>(string member, T value, Func<T, object?> read) => _shown.Add((member, () => read(value)));

    /// <summary>Finds a member that is not encoded, and has another value in the copy.</summary>
    public string? FindLostMember(ReadBackCheck copy)
    {
        if (_shown.Count == 0) return null;
        var (original, copied) = (Hash(), copy.Hash());
        var differing = original.Keys.Where(member => original[member] != copied.GetValueOrDefault(member)).ToList();
        if (differing.Count == 0) return null;

        // A getter that reads a clock or makes random values also differs from itself.
        var again = Hash();
        return differing.Find(member => original[member] == again[member]) is { } lost
            ? $"'{lost}' is not serialized, and has another value when it is read. See SCUT3029 and SCUT3030"
            : null;
    }

    // A sum does not depend on the order in which a set is enumerated.
    private Dictionary<string, int> Hash()
    {
        var sums = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var (member, read) in _shown)
        {
            var outcome = OutcomeOf(read);
            sums[member] = unchecked(sums.GetValueOrDefault(member) + HashCode.Combine(outcome, outcome is null));
        }

        return sums;
    }

    private static object? OutcomeOf(Func<object?> read)
    {
        try
        {
            return read();
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // A getter may refuse some values, as the average of no items. Then the copy's getter must do so too.
            return exception.GetType();
        }
    }
}
