using System.Reflection;
using ReleaseProgram;
using Scuttlegen.Crdt;

namespace Scuttlegen.Releases.Tests;

/// <summary>Values of every CRDT that this version writes, read and merged by the code of a release.</summary>
public sealed class ReleasedCrdtTests
{
    public static TheoryData<string> Versions => [.. ApplicationPeers.Versions];

    [Theory]
    [MemberData(nameof(Versions))]
    public void A_release_reads_and_merges_every_crdt(string version)
    {
        var (catalogue, check) = (Catalogue.Create(), GetType().GetMethod(nameof(Check), BindingFlags.NonPublic | BindingFlags.Static)!);
        Assert.All(typeof(Catalogue).GetProperties(), crdt =>
            check.MakeGenericMethod(crdt.PropertyType).Invoke(null, [new Release(version), crdt.GetValue(catalogue)]));
    }

    private static void Check<T>(Release release, T value)
        where T : ICrdt<T>, Wire.ICborCodec<T>
    {
        foreach (var isCompact in new[] { false, true })
        {
            var released = new ReleasedCrdt<T>(release, isCompact);
            var (bytes, empty) = (CrdtBytes.Write(value, isCompact), CrdtBytes.Write(T.Empty, isCompact));
            Assert.Equal(bytes, released.Rewrite(bytes));
            Assert.Equal(bytes, released.Merge(empty, bytes));
            Assert.Equal(CrdtBytes.ToJson<T>(bytes, isCompact), released.ToJson(bytes));
        }
    }
}
