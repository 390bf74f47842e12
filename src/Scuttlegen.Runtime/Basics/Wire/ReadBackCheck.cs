using System.Runtime.CompilerServices;

namespace Scuttlegen.Wire;

/// <summary>Collects what generated codecs note while they write a value, and compares that with the notes of its decoded copy.</summary>
internal sealed class ReadBackCheck
{
    private readonly List<string> _unverified = [];
    private ShownValues? _shown;
    private bool _hasLazy;
    private bool _isFurther;

    // The lazy sequences from which a trial has taken items, and which were not dispatched since.
    private ConditionalWeakTable<object, object?>? _tried;

    /// <summary>Whether the action is only tried, as by <c>CanDispatch</c>.</summary>
    public bool IsTrial { get; set; }

    /// <summary>Names the lost data and the way out; <see langword="null"/> if no loss is known.</summary>
    public string? Loss { get; set; }

    /// <summary>The first member that holds a default <c>ImmutableArray</c>, if any.</summary>
    public string? DefaultArray { get; set; }

    /// <summary>The expression of the first <see cref="DateTime"/> of the kind <see cref="DateTimeKind.Local"/>, if any.</summary>
    public string? LocalTime { get; set; }

    /// <summary>It is created on demand, so trimming removes the comparison from an application that has no such values.</summary>
    public ShownValues Shown => _shown ??= new(needsOtherFields: _isFurther);

    /// <summary>The notes on losses in collections and hidden members. Only actions are checked for them.</summary>
    public ReadBackCheck Further => field ??= new() { _isFurther = true };

    /// <summary>Whether a decoded copy is needed to find the <see cref="Further"/> losses. A getter could use up a lazy sequence.</summary>
    public bool NeedsFurtherCopy => Further._shown is not null && !_hasLazy;

    /// <summary>Whether only a decoded copy can show that the bytes keep the value.</summary>
    public bool NeedsCopy => _unverified.Count > 0;

    /// <summary>The loss if the copy has other bytes.</summary>
    public string ChangedBytes =>
        $"a constructor or accessor of {string.Join(" or ", _unverified.Select(static type => $"'{type}'"))} changes the value again "
        + "when it is read. Convert values in a factory method, or see SCUT3030";

    /// <summary>The loss if no copy can be made.</summary>
    public static string Describe(Exception failure) => $"reading it back fails: {failure.Message.TrimEnd('.')}";

    public void Clear()
    {
        (Loss, _hasLazy) = (null, false);
        (DefaultArray, LocalTime) = (null, null);
        _unverified.Clear();
        _shown = null;
        Further.Loss = null;
        Further._shown = null;
    }

    public void AddUnverified(string type)
    {
        if (!_unverified.Contains(type)) _unverified.Add(type);
    }

    public void AddLazy(object sequence, bool hasItems)
    {
        _hasLazy = true;
        if (IsTrial && hasItems) (_tried ??= []).AddOrUpdate(sequence, null);
        else if (!IsTrial && _tried?.Remove(sequence) == true && !hasItems)
            Loss ??= "a sequence had items when CanDispatch read it, and has none now. Pass an array";
    }

    /// <summary>Finds a member that is not encoded, and has another value in the copy.</summary>
    /// <param name="copy">The notes of a decoded copy.</param>
    /// <param name="bytes">The encoded value.</param>
    /// <param name="copyAgain">Decodes one more copy, and returns its notes.</param>
    public string? FindLostMember(ReadBackCheck copy, ReadOnlySpan<byte> bytes, Func<ReadOnlySpan<byte>, ReadBackCheck> copyAgain)
    {
        // A getter could read a lazy sequence again.
        if (_hasLazy) return null;
        return _shown?.FindLostMember(copy, bytes, copyAgain);
    }
}
