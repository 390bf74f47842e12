using System.Numerics;
using System.Security.Cryptography;
using System.Text;

namespace Scuttlegen.Ed25519.Tests;

/// <summary>A signature that only an attacker makes, and on which libraries differ.</summary>
internal sealed record SignatureVector(string Name, byte[] Key, byte[] Message, byte[] Signature)
{
    /// <summary>Honest signatures, and such with a small point in key or signature.</summary>
    public static IEnumerable<SignatureVector> Ordinary
    {
        get
        {
            for (var i = 0; i < 4; i++)
            {
                var (a, r, message) = (Number($"key {i}"), Number($"nonce {i}"), Encoding.ASCII.GetBytes($"message {i}"));
                var (key, point) = (Edwards.Multiply(a, Edwards.Base), Edwards.Multiply(r, Edwards.Base));
                var honest = Sign("honest", a, Edwards.Encode(key), r, Edwards.Encode(point), message);
                yield return honest;
                var scalar = new BigInteger(honest.Signature.AsSpan(32), isUnsigned: true);
                yield return honest with
                {
                    Name = "scalar above the order",
                    Signature = [.. honest.Signature[..32], .. Edwards.ToBytes(scalar + Edwards.Order)],
                };
                for (var t = 1; t < 8; t++)
                {
                    var (twistedKey, twistedPoint) = (Edwards.Add(key, Edwards.Torsion[t]), Edwards.Add(point, Edwards.Torsion[t]));
                    yield return Sign("key plus a small point", a, Edwards.Encode(twistedKey), r, Edwards.Encode(point), message);
                    yield return Sign("R plus a small point", a, Edwards.Encode(key), r, Edwards.Encode(twistedPoint), message);
                    twistedKey = Edwards.Add(key, Edwards.Torsion[(i + 1) % 8]);
                    yield return Sign("both plus a small point", a, Edwards.Encode(twistedKey), r, Edwards.Encode(twistedPoint), message);
                }
            }
        }
    }

    /// <summary>Keys and points of small order, and every spelling of a coordinate that is not below the prime.</summary>
    public static IEnumerable<SignatureVector> Odd
    {
        get
        {
            byte[][] small = [.. Edwards.Torsion.Select(Edwards.Encode), Edwards.Encode(1, 1), Edwards.Encode(Edwards.Field - 1, 1)];
            var aboveThePrime =
                from y in Enumerable.Range(0, 19)
                from sign in (int[])[0, 1]
                where Edwards.Find(y, sign) is not null
                select Edwards.Encode(Edwards.Field + y, sign);
            var (a, r) = (Number("key"), Number("nonce"));
            var (key, point) = (Edwards.Encode(Edwards.Multiply(a, Edwards.Base)), Edwards.Encode(Edwards.Multiply(r, Edwards.Base)));
            foreach (var odd in small.Concat(aboveThePrime))
            {
                for (byte i = 0; i < 4; i++)
                {
                    yield return Sign("odd key", 0, odd, r, point, [i]);
                    yield return Sign("odd R", a, key, 0, odd, [i]);
                    yield return Sign("odd key and R", 0, odd, 0, small[i], [i]);
                }
            }
        }
    }

    /// <summary>Whether it counts by the protocol's rule.</summary>
    public bool Counts => Edwards.Accepts(Key, Message, Signature);

    public override string ToString() =>
        $"{Name}: key {Convert.ToHexString(Key)}, message {Convert.ToHexString(Message)}, signature {Convert.ToHexString(Signature)}";

    private static SignatureVector Sign(string name, BigInteger a, byte[] key, BigInteger r, byte[] point, byte[] message) =>
        new(name, key, message, [.. point, .. Edwards.ToBytes((r + (Edwards.Challenge(point, key, message) * a)) % Edwards.Order)]);

    private static BigInteger Number(string name) =>
        new BigInteger(SHA256.HashData(Encoding.ASCII.GetBytes(name)), isUnsigned: true) % Edwards.Order;
}
