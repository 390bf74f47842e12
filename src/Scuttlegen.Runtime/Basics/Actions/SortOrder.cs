using System.Collections;
using System.Globalization;

namespace Scuttlegen;

/// <summary>
/// An order that is the same on every peer, for sorted collections in actions and states. Text is compared by its UTF-16 units, as
/// <see cref="StringComparer.Ordinal"/> does. Tuples are compared element by element. All other values are compared by their own
/// <see cref="IComparable"/>, under the invariant culture. <see langword="null"/> comes first.
/// </summary>
/// <remarks>
/// By default, .NET compares text, also in tuples, by the rules of the current culture, which differs from peer to peer. Reducers always
/// get the sorted collections of an action in the order of this class, even if the author of the action used another comparer.
/// </remarks>
/// <typeparam name="T">The type of the elements or keys.</typeparam>
public sealed class SortOrder<T> : IComparer<T>
{
    private SortOrder()
    {
    }

    /// <summary>The only instance.</summary>
    public static SortOrder<T> Instance { get; } = new();

    /// <inheritdoc/>
    /// <exception cref="ArgumentException">The values are not comparable.</exception>
    public int Compare(T? x, T? y)
    {
        if (x is string left && y is string right) return string.CompareOrdinal(left, right);
        var culture = CultureInfo.CurrentCulture;
        if (ReferenceEquals(culture, CultureInfo.InvariantCulture)) return CompareParts(x, y);
        CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
        try
        {
            return CompareParts(x, y);
        }
        finally
        {
            CultureInfo.CurrentCulture = culture;
        }
    }

    private static int CompareParts(T? x, T? y) =>
        x is IStructuralComparable parts && y is not null ? parts.CompareTo(y, PartOrder.Instance) : Comparer<T>.Default.Compare(x, y);

    /// <summary>The order of the elements of tuples, which may be text or tuples themselves.</summary>
    private sealed class PartOrder : IComparer
    {
        public static readonly PartOrder Instance = new();

        public int Compare(object? x, object? y) => (x, y) switch
        {
            (string left, string right) => string.CompareOrdinal(left, right),
            (IStructuralComparable left, not null) => left.CompareTo(y, this),
            _ => Comparer.Default.Compare(x, y),
        };
    }
}
