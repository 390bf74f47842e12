namespace Scuttlegen.Wire;

/// <content>
/// Detects details of a state that its bytes leave out, such as the comparer of a set, and notes them in <c>Loss</c>. The runtime does not
/// save a state with such details, because the state would be different after it was read again.
/// </content>
public ref partial struct CborWriter
{
    /// <summary>Notes if a set or map would have another comparer after it was read again. Called by generated code.</summary>
    /// <param name="comparer">The comparer of the collection that is written.</param>
    /// <param name="read">The comparer that the collection has after it was read; <see langword="null"/> for the default one.</param>
    public void NoteComparer<T>(IEqualityComparer<T> comparer, IEqualityComparer<T>? read)
    {
        // Nothing is lost if the default comparer of strings is read back as StringComparer.Ordinal: the two compare in the same way.
        var isOrdinal = typeof(T) == typeof(string)
            && ReferenceEquals(comparer, EqualityComparer<T>.Default)
            && ReferenceEquals(read, StringComparer.Ordinal);
        if (!isOrdinal && !comparer.Equals(read ?? EqualityComparer<T>.Default)) NoteComparer(comparer);
    }

    /// <summary>Notes if a sorted set or map would have another comparer after it was read again. Called by generated code.</summary>
    /// <param name="comparer">The comparer of the collection that is written.</param>
    /// <param name="read">The comparer that the collection has after it was read; <see langword="null"/> for the default one.</param>
    public void NoteOrder<T>(IComparer<T> comparer, IComparer<T>? read)
    {
        if (!comparer.Equals(read ?? Comparer<T>.Default)) NoteComparer(comparer);
    }

    /// <summary>
    /// Notes if a member that is declared as an interface holds a collection other than an array. That type would be lost, because reading
    /// such a member always returns an array. Called by generated code.
    /// </summary>
    /// <param name="items">The items.</param>
    public void NoteItems<T>(IEnumerable<T> items)
    {
        // The compiler creates its own types for collection expressions. No code can name them, so treat them as arrays.
        var isArray = items is T[] || items.GetType().Name.StartsWith("<>", StringComparison.Ordinal);
        if (!isArray) Loss ??= $"it holds a {items.GetType().Name} where an array would be read";
    }

    private void NoteComparer(object comparer) =>
        Loss ??= $"a collection in it has the comparer {comparer.GetType().Name}, which is not written";
}
