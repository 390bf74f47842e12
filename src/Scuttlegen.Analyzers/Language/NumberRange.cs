using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.Language;

/// <summary>The values that a number can have. The bounds are inclusive, and say nothing about NaN.</summary>
internal readonly record struct NumberRange(double Min, double Max, bool IsWhole = false, bool MayBeNaN = false)
{
    public static readonly NumberRange Any = new(double.NegativeInfinity, double.PositiveInfinity, MayBeNaN: true);

    public double Magnitude => Math.Max(Math.Abs(Min), Math.Abs(Max));

    public static NumberRange Of(double value) => double.IsNaN(value) ? Any : new(value, value, value % 1 == 0);

    public static NumberRange Of(ITypeSymbol? type) => type?.SpecialType switch
    {
        SpecialType.System_SByte => new(sbyte.MinValue, sbyte.MaxValue, IsWhole: true),
        SpecialType.System_Byte => new(0, byte.MaxValue, IsWhole: true),
        SpecialType.System_Int16 => new(short.MinValue, short.MaxValue, IsWhole: true),
        SpecialType.System_UInt16 or SpecialType.System_Char => new(0, ushort.MaxValue, IsWhole: true),
        SpecialType.System_Int32 => new(int.MinValue, int.MaxValue, IsWhole: true),
        SpecialType.System_UInt32 => new(0, uint.MaxValue, IsWhole: true),
        SpecialType.System_Int64 => new(long.MinValue, long.MaxValue, IsWhole: true),
        SpecialType.System_UInt64 => new(0, ulong.MaxValue, IsWhole: true),
        _ => Any,
    };

    /// <summary>Whether the integer type holds every value, once its fraction is cut off.</summary>
    public bool Fits(ITypeSymbol? integer) => Min > Of(integer).Min - 1 && Max < Of(integer).Max + 1;

    public NumberRange Or(NumberRange other) =>
        new(Math.Min(Min, other.Min), Math.Max(Max, other.Max), IsWhole && other.IsWhole, MayBeNaN || other.MayBeNaN);

    /// <summary>The results of an operation that has its extremes at the bounds of its operands.</summary>
    public NumberRange Combine(NumberRange other, Func<double, double, double> operation)
    {
        double[] corners = [operation(Min, other.Min), operation(Min, other.Max), operation(Max, other.Min), operation(Max, other.Max)];
        var both = Or(other);
        if (corners.Any(double.IsNaN))
            return Any with { IsWhole = both.IsWhole };
        return new(corners.Min(), corners.Max(), both.IsWhole, both.MayBeNaN || double.IsInfinity(both.Magnitude));
    }

    /// <summary>The values after they are stored in the type, which may round them or overflow.</summary>
    public NumberRange As(ITypeSymbol? type) => type?.SpecialType switch
    {
        SpecialType.System_Double or SpecialType.System_Decimal => this,
        SpecialType.System_Single => this with { Min = (float)Min, Max = (float)Max },

        // Larger bounds are not exact in a double.
        _ when Of(type).IsWhole && Fits(type) && !MayBeNaN && Magnitude < 1e15 => new(Math.Truncate(Min), Math.Truncate(Max), true),
        _ => Of(type),
    };
}
