// since 0.9: 0.8.0 took the new members of a pure type or namespace as pure.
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
        using var key = X25519DiffieHellman.GenerateKey(); // SCUT1002
        var price = Decimal64.Parse(action.Text); // SCUT1006
        var sum = Decimal64.Parse(action.Text, CultureInfo.InvariantCulture) + price;
        var wave = BFloat16.Sin((BFloat16)action.Number); // SCUT1010
        var room = ZstandardEncoder.GetMaxCompressedLength(action.Text.Length); // SCUT1005
        action.Text.AsSpan().ToUpperOrdinal(sheet.Letters); // SCUT2002
        var last = action.Text.Split(' ').Max(); // SCUT1006
        var pairs = sheet.Tags.FullJoin(sheet.Tags, tag => tag, tag => tag).Count(); // SCUT1012
        return sheet with { Text = sum.ToString(CultureInfo.InvariantCulture) + last, Number = (double)wave + room + pairs };
    }
}
