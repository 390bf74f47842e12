namespace Scuttlegen.Extensions;

/// <summary>Adds up the counts of CRDTs. The package imports this namespace.</summary>
public static class CrdtExtensions
{
    /// <summary>Adds up counts, as in <c>stock.Values.Sum()</c>. LINQ has no sum of 128-bit integers.</summary>
    /// <exception cref="OverflowException">The sum does not fit.</exception>
    public static Int128 Sum(this IReadOnlyCollection<Int128> counts) =>
        counts.Aggregate(Int128.Zero, static (sum, count) => checked(sum + count));
}
