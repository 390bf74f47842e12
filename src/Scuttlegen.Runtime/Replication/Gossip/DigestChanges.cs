using System.Numerics;
using System.Runtime.InteropServices;

namespace Scuttlegen.Gossip;

/// <summary>
/// Remembers how this peer's digest has changed lately. With that, this peer can tell whether another peer's digest differs only because
/// the latest updates have not arrived there yet.
/// </summary>
/// <remarks>
/// The hash of a digest is the XOR of one hash for each feed. A change is remembered as the XOR of the digest's hashes before and after it.
/// If another peer lacks some of the latest changes, and nothing else, then the XOR of these changes equals the XOR of the two peers'
/// hashes. Gaussian elimination over GF(2) finds out whether any subset of the changes has this XOR. It does not matter in which order the
/// other peer receives the changes.
/// </remarks>
/// <param name="lifetime">How long a change is remembered. After this time, every other peer should have received it.</param>
internal sealed class DigestChanges(TimeSpan lifetime)
{
    // How many consecutive changes (a window) are searched for a subset at a time. Two peers receive nearly the same changes in nearly the
    // same order. So the search assumes that the other peer holds all changes before the window, any of those in it, and none after it. A
    // window holds the changes of a tenth of a second if the room writes 400 updates a second. It has 2⁴⁸ subsets, and there are 2⁶⁴
    // hashes. So if the other peer holds updates that this peer lacks, its hash matches a window by chance in one of 2¹⁶ cases. Changes are
    // remembered only for a short time, so a later heartbeat then shows the difference.
    private const int Window = 48;

    // How far the window moves between two attempts.
    private const int Step = 8;

    private const int MaxChanges = 256;

    private readonly List<(TimeSpan At, ulong Difference)> _changes = [];
    private ulong _digest;

    /// <summary>
    /// Notes the present hash of the digest. All that has changed since the last call counts as one change. So call this method between any
    /// two changes that may reach other peers separately.
    /// </summary>
    public void Note(ulong digest, TimeSpan now)
    {
        if (digest == _digest) return;
        if (_changes.Count == MaxChanges) _changes.RemoveRange(0, Step);
        _changes.Add((now, digest ^ _digest));
        _digest = digest;
    }

    /// <summary>Whether a peer with this hash holds all that this peer holds, except for some of the latest changes.</summary>
    public bool LacksOnlyLatest(ulong digest, TimeSpan now)
    {
        var firstRecent = _changes.FindIndex(change => now - change.At <= lifetime);
        _changes.RemoveRange(0, firstRecent < 0 ? _changes.Count : firstRecent);
        var rest = digest ^ _digest;
        var changes = CollectionsMarshal.AsSpan(_changes);
        while (changes.Length > Window)
        {
            if (IsXorOfSome(rest, changes[^Window..])) return true;

            // Move the window back by Step changes. Assume that the other peer lacks the changes that leave the window.
            foreach (var (_, difference) in changes[^Step..]) rest ^= difference;
            changes = changes[..^Step];
        }

        return IsXorOfSome(rest, changes);
    }

    private static bool IsXorOfSome(ulong value, ReadOnlySpan<(TimeSpan At, ulong Difference)> changes)
    {
        // basis[i] is 0, or a XOR of changes whose highest bit is i.
        Span<ulong> basis = stackalloc ulong[64];
        foreach (var (_, difference) in changes)
        {
            var rest = Reduce(difference, basis);
            if (rest != 0) basis[BitOperations.Log2(rest)] = rest;
        }

        return Reduce(value, basis) == 0;
    }

    /// <summary>
    /// XORs the value with the basis element for its highest bit, again and again until there is no such element. The result is 0 if the
    /// value is a XOR of changes.
    /// </summary>
    private static ulong Reduce(ulong value, ReadOnlySpan<ulong> basis)
    {
        while (value != 0 && basis[BitOperations.Log2(value)] is var change and not 0) value ^= change;
        return value;
    }
}
