using System.Reflection;
using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>Gives bytes to a CRDT of a release since 0.2.0. Its exceptions come unwrapped, and are of that release's types.</summary>
/// <typeparam name="T">The CRDT, as this version has it.</typeparam>
/// <param name="release">The release.</param>
/// <param name="isCompact">Whether the bytes have the form of snapshots.</param>
internal sealed class ReleasedCrdt<T>(Release release, bool isCompact = false)
{
    public byte[] Rewrite(byte[] value) => (byte[])Call(nameof(CrdtBytes.Rewrite), [typeof(T)], value);

    public byte[] Merge(byte[] value, byte[] other) => (byte[])Call(nameof(CrdtBytes.Merge), [typeof(T)], value, other);

    public string ToJson(byte[] value) => (string)Call(nameof(CrdtBytes.ToJson), [typeof(T)], value);

    private object Call(string method, Type[] types, params byte[][] values) => release.Assemblies.TypeOf(typeof(CrdtBytes))
        .GetMethod(method)!
        .MakeGenericMethod([.. types.Select(release.Assemblies.TypeOf)])
        .Invoke(null, BindingFlags.DoNotWrapExceptions, null, [.. values, isCompact], null)!;
}
