using System.Text.Json;
using ReleaseProgram;
using Scuttlegen.Crdt;

namespace Scuttlegen.Releases.Tests;

/// <summary>Values in which this version has erased data, read by the code of a release.</summary>
public sealed class ReleasedErasureTests
{
    private static readonly Source Author = WireSamples.Author;

    public static TheoryData<string> Versions => new(Release.Versions);

    /// <summary>The releases that do not know the forms of erased maps.</summary>
    public static TheoryData<string> EarlierVersions => new(Release.Before("0.3.0"));

    /// <summary>A release that skipped what it does not know would let a stale replica bring the keys back.</summary>
    [Theory]
    [MemberData(nameof(EarlierVersions))]
    public void Maps_are_read_until_keys_are_erased_and_then_refused(string version)
    {
        var release = new Release(version).Assemblies;
        var settings = LWWMap<string, int>.Empty.Set("kept", 1, At(1)).Value.Remove("gone", At(2)).Value;
        AssertRead(release, settings);
        AssertRefused(release, settings.EraseHidden().Value);

        var counts = PNCounterMap<string>.Empty.Increment("kept", Author).Value.Increment("gone", Author).Value.Remove("gone").Value;
        AssertRead(release, counts);
        var (erased, erasure) = counts.EraseHidden();
        AssertRefused(release, erased);
        AssertRefused(release, erasure);
        AssertRefused(release, erased.Increment("new", Author).Delta);
        AssertRefused(release, erased.Remove("kept").Value.EraseHidden().Value);
        AssertRead(release, erased.Observe("kept"));

        var nested = ORMap<string, ORMap<string, ResettableCounter>>.Empty;
        foreach (var key in new[] { "kept", "gone" })
            nested = nested.Update("outer", inner => inner.Update(key, static counter => counter.Increment(Author)));
        nested = nested.Update("outer", static inner => inner.Remove("gone"));
        AssertRead(release, nested);
        AssertRefused(release, nested.EraseHidden().Value);
        AssertRefused(release, nested.EraseHidden().Delta);
    }

    /// <summary>These erasures are made of changes that every release knows.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public void Erasures_of_sets_trees_texts_and_lists_merge_as_they_do_here(string version)
    {
        var release = new Release(version).Assemblies;
        var set = RWSet<string>.Empty.Add("gone", DotAt(1)).Value.Remove("gone", DotAt(2)).Value;
        AssertMerges(release, set, set.EraseHidden());

        var tree = ReplicatedTree<string>.Empty.Create(TreeNodeId.Trash, "gone", DotAt(1), At(1)).Value;
        AssertMerges(release, tree, tree.EraseHidden(""));

        var text = ReplicatedText.Empty.MergeDelta(ReplicatedText.Empty.Insert(0, "a", DotAt(1)).Value.Insert(1, "gone", DotAt(2)).Delta);
        AssertMerges(release, text, text.EraseHidden());

        var list = ReplicatedList<string>.Empty;
        list = list.MergeDelta(list.Insert(0, "a", DotAt(1)).Value.Insert(1, "gone", DotAt(2)).Delta);
        AssertMerges(release, list, list.EraseHidden());
    }

    private static Stamp At(ulong time) => new(time, Author);

    private static Dot DotAt(ulong sequence) => new(Author, sequence, 0);

    private static object ReadBy<T>(ReleasedAssemblies release, T value) =>
        JsonSerializer.Deserialize(JsonSerializer.Serialize(value), release.TypeOf(typeof(T)))!;

    private static void AssertRead<T>(ReleasedAssemblies release, T value) =>
        Assert.Equal(JsonSerializer.Serialize(value), JsonSerializer.Serialize(ReadBy(release, value)));

    private static void AssertRefused<T>(ReleasedAssemblies release, T value) =>
        Assert.Equal("WireFormatException", Assert.Throws<JsonException>(() => ReadBy(release, value)).InnerException?.GetType().Name);

    private static void AssertMerges<T, TDelta>(ReleasedAssemblies release, T stale, Mutation<T, TDelta> erasure)
        where TDelta : ICrdt<TDelta>
    {
        var (type, expected) = (release.TypeOf(typeof(T)), JsonSerializer.Serialize(erasure.Value));
        Assert.NotEqual(expected, JsonSerializer.Serialize(stale));
        Assert.Equal(expected, Merged("Merge", ReadBy(release, erasure.Value)));
        Assert.Equal(expected, Merged("MergeDelta", ReadBy(release, erasure.Delta)));

        string Merged(string method, object other) =>
            JsonSerializer.Serialize(type.GetMethod(method)!.Invoke(ReadBy(release, stale), [other]));
    }
}
