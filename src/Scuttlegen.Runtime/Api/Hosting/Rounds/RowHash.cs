using System.Security.Cryptography;
using Scuttlegen.Tables;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>Identifies the content of a row in all openings of its room.</summary>
internal static class RowHash
{
    public static string Of<TRow>(TRow row)
        where TRow : class, IRow<TRow>
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer) { IsState = true };
        TRow.Schema.WriteRow(ref writer, row);
        return Convert.ToHexString(SHA256.HashData(writer.Written));
    }
}
