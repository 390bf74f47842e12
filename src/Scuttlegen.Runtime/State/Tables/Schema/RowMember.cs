using Scuttlegen.Wire;

namespace Scuttlegen.Tables;

/// <summary>One member of a row, for code that does not know its type.</summary>
internal abstract class RowMember<TRow>(string name, Type type, bool isEditable)
{
    public string Name => name;

    public Type Type => type;

    public bool IsEditable => isEditable;

    /// <summary>Whether guards refuse a patch that holds it. Scuttlegen 0.4.0 missed its lock, so patches have a place for it.</summary>
    public bool IsLocked { get; protected set; }

    public abstract bool CanHold(object? value);

    public abstract object? Get(TRow row);

    public abstract TRow Set(TRow row, object? value);

    public abstract bool AreSame(object? one, object? other);

    /// <summary>Like <see cref="AreSame"/>, but 510 equals 510.0. A type's own <c>Equals</c> could overlook a real change.</summary>
    public abstract bool AreEquivalent(object? one, object? other);

    public abstract bool IsSameIn(TRow one, TRow other);

    /// <summary>The rule that a new value breaks. A value that has not changed may be older than the rule, and passes.</summary>
    public abstract string? FindBrokenRule(TRow? before, TRow after, bool isCorrected);

    /// <summary>The rule that a value breaks, including those that Scuttlegen 0.4.0 missed.</summary>
    public abstract string? FindBrokenRule(object? value);

    /// <summary>Whether an added row may have its value.</summary>
    public abstract bool MayBeAdded(TRow row, bool isCorrected);

    public abstract void Write(ref CborWriter writer, object? value);

    public abstract object? Read(ref CborReader reader);
}

/// <inheritdoc cref="RowSchema{TRow}.AddMember" path="/param"/>
internal sealed class RowMember<TRow, T>(
    string member,
    Func<TRow, T> get,
    CborWriter.PartWriter<T> write,
    CborReader.PartReader<T> read,
    Func<TRow, T, TRow>? set,
    Func<T, T, bool>? areSame,
    Func<T, string?>? validate,
    Func<T>? initial) : RowMember<TRow>(member, typeof(T), isEditable: set is not null)
{
    private (Func<T, string?>? Validate, Func<T>? Initial)? _corrected;

    public void Correct(bool isLocked, Func<T, string?>? rules, Func<T>? value) => (IsLocked, _corrected) = (isLocked, (rules, value));

    public BlockFormat<T, TRow> AsKey(Comparison<T> compare, CborWriter.PartWriter<TRow> writeRow, CborReader.PartReader<TRow> readRow) =>
        new(get, compare, write, read, writeRow, readRow);

    public override bool CanHold(object? value) => value is T || (value is null && default(T) is null);

    public override object? Get(TRow row) => get(row);

    public override TRow Set(TRow row, object? value) => set!(row, (T)value!);

    public override bool AreSame(object? one, object? other) => HaveSameBytes((T)one!, (T)other!);

    public override bool AreEquivalent(object? one, object? other) => HaveSameBytes((T)one!, (T)other!, normalizes: true);

    public override bool IsSameIn(TRow one, TRow other) => HaveSameBytes(get(one), get(other));

    public override string? FindBrokenRule(TRow? before, TRow after, bool isCorrected)
    {
        var rules = isCorrected && _corrected is { } corrected ? corrected.Validate : validate;
        return rules is null || (before is not null && IsSameIn(before, after)) ? null : rules(get(after));
    }

    public override string? FindBrokenRule(object? value) =>
        (_corrected is { } corrected ? corrected.Validate : validate)?.Invoke((T)value!);

    public override bool MayBeAdded(TRow row, bool isCorrected) =>
        (isCorrected ? _corrected?.Initial : initial) is not { } value || HaveSameBytes(get(row), value());

    public override void Write(ref CborWriter writer, object? value) => write(ref writer, (T)value!);

    public override object? Read(ref CborReader reader) => read(ref reader);

    private bool HaveSameBytes(T one, T other, bool normalizes = false)
    {
        if (one is null || other is null) return one is null && other is null;
        if (!typeof(T).IsValueType && ReferenceEquals(one, other)) return true;
        if (areSame is not null && !normalizes) return areSame(one, other);

        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer) { IsState = true, Normalizes = normalizes };
        write(ref writer, one);
        var middle = writer.Length;
        write(ref writer, other);
        return writer.Written[..middle].SequenceEqual(writer.Written[middle..]);
    }
}
