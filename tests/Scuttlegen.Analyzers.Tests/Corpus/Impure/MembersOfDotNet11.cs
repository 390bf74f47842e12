// SCUT1002, SCUT1005, SCUT1006, SCUT1010, SCUT1012, SCUT2002: these members are impure, although their type or namespace is pure.
#pragma warning disable SCUT4002
using System;
using System.Globalization;
using System.IO.Compression;
using System.Linq;
using System.Numerics;
using System.Security.Cryptography;

public sealed class Tag;

public sealed record Sheet(string Text, double Number, char[] Letters, Tag[] Tags)
{
    public static Sheet Initial { get; } = new("", 0, new char[4], []);
}

[GossipAction] public sealed partial record Filled(string Text, double Number);

[GossipStore(typeof(Sheet))]
public sealed partial class TheStore
{
    [Reducer]
    public static Sheet Fill(Sheet sheet, Filled action)
    {
        using var key = X25519DiffieHellman.GenerateKey(); // here
        var price = Decimal64.Parse(action.Text); // here
        var sum = Decimal64.Parse(action.Text, CultureInfo.InvariantCulture) + price;
        var wave = BFloat16.Sin((BFloat16)action.Number); // here
        var room = ZstandardEncoder.GetMaxCompressedLength(action.Text.Length); // here
        action.Text.AsSpan().ToUpperOrdinal(sheet.Letters); // here
        var last = action.Text.Split(' ').Max(); // here
        var pairs = sheet.Tags.FullJoin(sheet.Tags, tag => tag, tag => tag).Count(); // here
        return sheet with { Text = sum.ToString(CultureInfo.InvariantCulture) + last, Number = (double)wave + room + pairs };
    }
}
