using System.Globalization;
using System.Numerics;
using System.Security.Cryptography;

namespace Scuttlegen.Ed25519.Tests;

/// <summary>
/// The curve of Ed25519 with big numbers, by RFC 8032: slow, and independent of every library. It makes signatures that no honest signer
/// makes, and says by the protocol's rule whether they count.
/// </summary>
internal static class Edwards
{
    public static readonly BigInteger Field = BigInteger.Pow(2, 255) - 19;
    public static readonly BigInteger Order =
        BigInteger.Pow(2, 252) + BigInteger.Parse("27742317777372353535851937790883648493", CultureInfo.InvariantCulture);

    private static readonly BigInteger D = Mod(-121665 * Inverse(121666));
    private static readonly BigInteger RootOfMinusOne = BigInteger.ModPow(2, (Field - 1) / 4, Field);

    public static readonly Point Zero = new(0, 1);
    public static readonly Point Base = Find(Mod(4 * Inverse(5)), 0)!.Value;

    /// <summary>The eight points whose order divides 8: multiples of one of order 8.</summary>
    public static readonly Point[] Torsion = FindTorsion();

    public static Point Add(Point a, Point b) => Fraction.Add(new(a.X, a.Y, 1), new(b.X, b.Y, 1)).ToPoint();

    public static Point Multiply(BigInteger factor, Point point)
    {
        var (result, power) = (new Fraction(0, 1, 1), new Fraction(point.X, point.Y, 1));
        for (; factor > 0; factor >>= 1, power = Fraction.Add(power, power))
        {
            if (!factor.IsEven) result = Fraction.Add(result, power);
        }

        return result.ToPoint();
    }

    /// <summary>The point with this y coordinate and this lowest bit of x, if there is one.</summary>
    public static Point? Find(BigInteger y, int sign)
    {
        var square = Mod(((y * y) - 1) * Inverse((D * y * y) + 1));
        var x = BigInteger.ModPow(square, (Field + 3) / 8, Field);
        if (Mod((x * x) - square) != 0) x = Mod(x * RootOfMinusOne);
        if (Mod((x * x) - square) != 0) return null;
        return new(x.IsEven == (sign == 0) ? x : Mod(-x), y);
    }

    public static byte[] Encode(Point point) => Encode(point.Y, point.X.IsEven ? 0 : 1);

    /// <summary>Also writes coordinates that are not below the prime.</summary>
    public static byte[] Encode(BigInteger y, int sign) => ToBytes(y + (sign * BigInteger.Pow(2, 255)));

    public static byte[] ToBytes(BigInteger number)
    {
        var bytes = new byte[32];
        Assert.True(number.TryWriteBytes(bytes, out _, isUnsigned: true));
        return bytes;
    }

    /// <summary>What the signature's scalar multiplies the key with.</summary>
    public static BigInteger Challenge(ReadOnlySpan<byte> r, ReadOnlySpan<byte> key, ReadOnlySpan<byte> message) =>
        new BigInteger(SHA512.HashData([.. r, .. key, .. message]), isUnsigned: true) % Order;

    /// <summary>
    /// The rule of the protocol: the scalar is below the order, the key is canonical, key and point are not of small order, and the
    /// equation holds without cofactor.
    /// </summary>
    public static bool Accepts(byte[] key, byte[] message, byte[] signature)
    {
        var s = new BigInteger(signature.AsSpan(32), isUnsigned: true);
        if (s >= Order || Decode(key) is not { } a || Decode(signature.AsSpan(0, 32)) is not { } r) return false;
        if (Torsion.Contains(a) || Torsion.Contains(r)) return false;
        return Multiply(s, Base) == Add(r, Multiply(Challenge(signature.AsSpan(0, 32), key, message), a));
    }

    /// <summary>None if it is not canonical, or not on the curve.</summary>
    private static Point? Decode(ReadOnlySpan<byte> bytes)
    {
        var number = new BigInteger(bytes, isUnsigned: true);
        var (y, sign) = (number % BigInteger.Pow(2, 255), number >= BigInteger.Pow(2, 255) ? 1 : 0);
        if (y >= Field || Find(y, sign) is not { } point) return null;
        return point.X.IsZero && sign == 1 ? null : point;
    }

    private static Point[] FindTorsion()
    {
        for (BigInteger y = 2; ; y++)
        {
            if (Find(y, 0) is not { } point) continue;
            var small = Multiply(Order, point);
            if (Multiply(4, small) != Zero) return [.. Enumerable.Range(0, 8).Select(i => Multiply(i, small))];
        }
    }

    private static BigInteger Mod(BigInteger number) => ((number % Field) + Field) % Field;

    private static BigInteger Inverse(BigInteger number) => BigInteger.ModPow(Mod(number), Field - 2, Field);

    public readonly record struct Point(BigInteger X, BigInteger Y);

    /// <summary>The point (X/Z, Y/Z): adding needs no division, which is slow.</summary>
    private readonly record struct Fraction(BigInteger X, BigInteger Y, BigInteger Z)
    {
        public static Fraction Add(Fraction a, Fraction b)
        {
            var (x, y, z) = (Mod(a.X * b.X), Mod(a.Y * b.Y), Mod(a.Z * b.Z));
            var (square, k) = (Mod(z * z), Mod(D * x * y));
            var mixed = ((a.X + a.Y) * (b.X + b.Y)) - x - y;
            return new(Mod(z * (square - k) * mixed), Mod(z * (square + k) * (x + y)), Mod((square - k) * (square + k)));
        }

        public Point ToPoint()
        {
            var inverse = Inverse(Z);
            return new(Mod(X * inverse), Mod(Y * inverse));
        }
    }
}
