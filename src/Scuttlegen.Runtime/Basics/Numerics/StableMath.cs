namespace Scuttlegen.Numerics;

/// <summary>
/// Rounds and converts numbers as .NET 10 does on x64, on every runtime. .NET 11 and browsers give other results for some of these
/// operations, so a reducer that uses them directly gives other states there. The results of this class never change.
/// </summary>
public static class StableMath
{
    private const int MaxScale = 28;

    private static ReadOnlySpan<double> PowersOfTen =>
    [
        1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14,
        1e15, 1e16, 1e17, 1e18, 1e19, 1e20, 1e21, 1e22, 1e23, 1e24, 1e25, 1e26, 1e27, 1e28,
    ];

    /// <summary>Replaces <see cref="Math.Round(double, int, MidpointRounding)"/>.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="digits"/> is not between 0 and 15.</exception>
    public static double Round(double value, int digits, MidpointRounding mode = MidpointRounding.ToEven)
    {
        var factor = FactorFor(digits, 15);
        return Math.Abs(value) < 1e16 ? Math.Round(value * factor, mode) / factor : value;
    }

    /// <summary>Replaces <see cref="MathF.Round(float, int, MidpointRounding)"/>.</summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="digits"/> is not between 0 and 6.</exception>
    public static float RoundSingle(float value, int digits, MidpointRounding mode = MidpointRounding.ToEven)
    {
        var factor = (float)FactorFor(digits, 6);
        return Math.Abs(value) < 1e8f ? MathF.Round(value * factor, mode) / factor : value;
    }

    /// <summary>Replaces <c>(decimal)value</c>. Keeps 15 significant digits.</summary>
    /// <exception cref="OverflowException">The value is NaN, or too large for a <see langword="decimal"/>.</exception>
    public static decimal ToDecimal(double value) => ToDecimal(value, digits: 15);

    /// <summary>Replaces <c>(decimal)value</c>. Keeps 7 significant digits.</summary>
    /// <exception cref="OverflowException">The value is NaN, or too large for a <see langword="decimal"/>.</exception>
    public static decimal ToDecimal(float value) => ToDecimal(value, digits: 7);

    /// <inheritdoc cref="ToDecimal(double)"/>
    public static decimal? ToDecimal(double? value) => value is { } number ? ToDecimal(number) : null;

    /// <inheritdoc cref="ToDecimal(float)"/>
    public static decimal? ToDecimal(float? value) => value is { } number ? ToDecimal(number) : null;

    /// <inheritdoc cref="ToDouble(decimal)"/>
    public static double? ToDouble(decimal? value) => value is { } number ? ToDouble(number) : null;

    /// <summary>Replaces <c>(double)value</c>. Cast the result to replace <c>(float)value</c>.</summary>
    public static double ToDouble(decimal value)
    {
        const double word = 1L << 32;
        Span<int> bits = stackalloc int[4];
        decimal.GetBits(value, bits);
        var whole = (uint)bits[0] + ((uint)bits[1] * word) + ((uint)bits[2] * word * word);
        return (decimal.IsNegative(value) ? -whole : whole) / PowersOfTen[value.Scale];
    }

    /// <summary>
    /// Replaces <c>(int)value</c>: NaN becomes 0, and a value out of range becomes the nearest limit. Cast the result to replace a
    /// conversion to a smaller integer.
    /// </summary>
    public static int ToInt32(double value) => double.IsNaN(value) ? 0 : (int)Math.Clamp(value, int.MinValue, int.MaxValue);

    /// <summary>Replaces <c>(long)value</c>: NaN becomes 0, and a value out of range becomes the nearest limit.</summary>
    public static long ToInt64(double value) =>
        double.IsNaN(value) ? 0 : value >= long.MaxValue ? long.MaxValue : value <= long.MinValue ? long.MinValue : (long)value;

    private static double FactorFor(int digits, int maxDigits)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(digits);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(digits, maxDigits);
        return PowersOfTen[digits];
    }

    // Each multiplication and division rounds, so a more exact way to find the digits would give other results.
    private static decimal ToDecimal(double value, int digits)
    {
        var (size, exponent) = (Math.Abs(value), Math.ILogB(value));
        if (!double.IsFinite(value) || exponent >= 96) throw new OverflowException("The value does not fit into a decimal.");
        if (exponent < -95) return 0;

        // The estimate of the decimal exponent may be one too high.
        const double digitsPerBit = 1233 / 4096.0;
        var scale = Math.Min(digits - 1 - (int)Math.Floor((exponent + 1) * digitsPerBit), MaxScale);
        if (scale == -1 && size < PowersOfTen[digits]) scale = 0;
        var scaled = scale < 0 ? size / PowersOfTen[-scale] : size * PowersOfTen[scale];
        if (scaled < PowersOfTen[digits - 1] && scale < MaxScale) (scaled, scale) = (scaled * 10, scale + 1);

        var whole = (long)Math.Round(scaled);
        if (whole == 0) return 0;
        for (var zeros = 1; zeros < digits && scale > 0 && whole % 10 == 0; zeros++) (whole, scale) = (whole / 10, scale - 1);
        var result = new decimal((int)whole, (int)(whole >> 32), 0, value < 0, (byte)Math.Max(scale, 0));
        for (; scale < 0; scale++) result *= 10;
        return result;
    }
}
