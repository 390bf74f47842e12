namespace Scuttlegen.Testing;

/// <summary>
/// Random numbers that are recorded as they are drawn. A recording can be replayed, also after its numbers were made smaller. So any
/// function that takes a <see cref="Random"/> can be asked for a simpler result, without knowing what it does.
/// </summary>
/// <remarks>
/// Small numbers lead to simple results: the first item, the shortest length, false. But bytes are never made smaller: ids are made from
/// them, and must stay unique.
/// </remarks>
internal sealed class Choices : Random
{
    // A function may draw until it gets another number. So only this many zeros follow a recording.
    private const int MaxZeros = 100;

    private readonly int _seed;
    private readonly Random _random;
    private readonly Random _bytes;
    private readonly IReadOnlyList<ulong>? _replayed;
    private readonly List<ulong> _drawn = [];

    /// <param name="seed">Determines the numbers that are not replayed.</param>
    /// <param name="replayed">Recorded numbers, which zeros follow; <see langword="null"/> to draw new ones.</param>
    public Choices(int seed, IReadOnlyList<ulong>? replayed) =>
        (_seed, _random, _bytes, _replayed) = (seed, new Random(seed), new Random(~seed), replayed);

    /// <summary>The numbers that were drawn until now.</summary>
    public IReadOnlyList<ulong> Drawn => _drawn;

    /// <summary>Choices that give the same numbers and bytes again, from the first.</summary>
    public Choices Repeat() => new(_seed, _drawn);

    public override int Next() => (int)Draw(int.MaxValue);

    public override int Next(int maxValue)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(maxValue);
        return maxValue == 0 ? 0 : (int)Draw((ulong)maxValue);
    }

    public override int Next(int minValue, int maxValue) => (int)NextInt64(minValue, maxValue);

    public override long NextInt64() => (long)Draw(long.MaxValue);

    public override long NextInt64(long maxValue)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(maxValue);
        return maxValue == 0 ? 0 : (long)Draw((ulong)maxValue);
    }

    public override long NextInt64(long minValue, long maxValue)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(minValue, maxValue);
        return minValue == maxValue ? minValue : minValue + (long)Draw((ulong)(maxValue - minValue));
    }

    public override double NextDouble() => Draw(1UL << 53) * (1.0 / (1UL << 53));

    public override float NextSingle() => Draw(1UL << 24) * (1.0f / (1UL << 24));

    public override void NextBytes(byte[] buffer)
    {
        ArgumentNullException.ThrowIfNull(buffer);
        NextBytes(buffer.AsSpan());
    }

    public override void NextBytes(Span<byte> buffer) => _bytes.NextBytes(buffer);

    protected override double Sample() => NextDouble();

    /// <summary>Draws a number below <paramref name="range"/>.</summary>
    private ulong Draw(ulong range)
    {
        var number = _drawn.Count < _replayed?.Count ? Math.Min(_replayed[_drawn.Count], range - 1)
            : _drawn.Count < _replayed?.Count + MaxZeros ? 0
            : (ulong)_random.NextInt64() % range;
        _drawn.Add(number);
        return number;
    }
}
