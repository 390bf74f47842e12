using System.Collections.Immutable;
using System.ComponentModel;
using System.Runtime.CompilerServices;

namespace Scuttlegen.Wire;

/// <content>Lets generated code note what the bytes of a value may leave out.</content>
public ref partial struct CborWriter
{
    /// <summary>Notes if the value is of a derived type, whose own members are not written. Called by generated code.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public readonly void NoteType<T>(T value)
        where T : class
    {
        if (Check is null || value is null || value.GetType() == typeof(T)) return;
        Check.Loss ??= $"a '{value.GetType().Name}' is serialized as its base type '{typeof(T).Name}'. "
            + "Declare the member with the derived type, or with an abstract type that has [GossipUnion]";
    }

    /// <summary>Notes a type whose code the build could not verify. Called by generated code.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public readonly void NoteUnverified(string type) => Check?.AddUnverified(type);

    /// <summary>Notes a member that is not written, and that a decoded copy must show too. Called by generated code.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public readonly void NoteShown<T>(string member, T value, Func<T, object?> read) => Check?.Shown.Add(member, value, read);

    /// <summary>Like <see cref="NoteShown"/>, for a hidden member, or one beside a mutable set or map. Called by generated code.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public readonly void NoteFurtherShown<T>(string member, T value, Func<T, object?> read) =>
        Check?.Further.Shown.Add(member, value, read);

    /// <summary>Notes if a list has further members. Called by generated code.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public readonly void NoteList(object items) => Check?.Further.Loss ??= CollectionLosses.OfType(items);

    /// <summary>Notes if an array is the default one, and returns it. Called by generated code.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public readonly ImmutableArray<T> NoteArray<T>(ImmutableArray<T> items, [CallerArgumentExpression(nameof(items))] string member = "")
    {
        if (items.IsDefault) Check?.DefaultArray ??= member[(member.IndexOf('.', StringComparison.Ordinal) + 1)..];
        return items;
    }

    /// <summary>Notes if a set has further members, or a comparer of its own. Called by generated code.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public readonly void NoteSet<T>(IEnumerable<T> items) => Check?.Further.Loss ??= CollectionLosses.OfSet(items);

    /// <summary>Notes if a map has further members, or a comparer of its own. Called by generated code.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public readonly void NoteMap<TKey, TValue>(IEnumerable<KeyValuePair<TKey, TValue>> items) =>
        Check?.Further.Loss ??= CollectionLosses.OfMap(items);

    /// <summary>Returns the items that <see cref="CborCodec.ReadOnce"/> has read. Called by generated code.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public readonly IEnumerable<T> ReadOnce<T>(IEnumerable<T> sequence)
    {
        var items = LazySequences.Read(sequence);
        if (!ReferenceEquals(items, sequence)) Check?.AddLazy(sequence, hasItems: items.Any());
        return items;
    }
}
