using System.Runtime.CompilerServices;
using Scuttlegen.Runtime;

namespace Scuttlegen.Tables;

/// <summary>
/// Decides whether a selected part of a state has changed. <c>Equals</c> alone overlooks changes that a user sees: the offset of a time,
/// and the scale of a decimal.
/// </summary>
internal sealed class PartComparer<T> : IEqualityComparer<T>
{
    public static PartComparer<T> Instance { get; } = new();

    public bool Equals(T? x, T? y) => EqualityComparer<T>.Default.Equals(x, y) && !LookDifferent(x, y);

    public int GetHashCode(T obj) => obj is null ? 0 : EqualityComparer<T>.Default.GetHashCode(obj);

    private static bool LookDifferent<TPart>(TPart x, TPart y) => (x, y) switch
    {
        (IRow one, IRow other) => !one.HasSameBytes(other),
        (decimal one, decimal other) => !BitwiseEquality.Of(one, other),
        (DateTimeOffset one, DateTimeOffset other) => !BitwiseEquality.Of(one, other),
        (DateTime one, DateTime other) => one.Kind != other.Kind,
        (ITuple one, ITuple other) => ItemsLookDifferent(one, other),
        _ => false,
    };

    private static bool ItemsLookDifferent(ITuple one, ITuple other) =>
        Enumerable.Range(0, one.Length).Any(i => LookDifferent(one[i], other[i]));
}
