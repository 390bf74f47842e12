using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Reassembles frames that were sent in pieces, called fragments. Fragments may be lost, be repeated, or arrive in any order. This class
/// may be used from several threads.
/// </summary>
internal sealed class Fragments
{
    /// <summary>The longest frame that is sent in fragments. A full batch needs about a quarter of that.</summary>
    public const int MaxFrameBytes = 128 * 1024;

    // If a fragment of a new frame arrives while this many frames are incomplete, the oldest frame is dropped. Its missing fragments have
    // probably been lost.
    private const int MaxIncomplete = 64;

    private readonly Lock _gate = new();
    private readonly List<Incomplete> _incomplete = [];

    /// <summary>Adds a fragment to its frame. Drops the frame if it grows beyond <see cref="MaxFrameBytes"/>.</summary>
    /// <returns>The frame, if this fragment completes it.</returns>
    public byte[]? Add(Source sender, FragmentMessage fragment)
    {
        lock (_gate)
        {
            var frame = _incomplete.Find(frame => frame.Number == fragment.Number && frame.Sender == sender) ?? Begin(sender, fragment);

            // Ignore a fragment that has arrived before, or that disagrees with earlier ones on how many fragments the frame has.
            if (frame.Pieces.Length != fragment.Count || frame.Pieces[fragment.Index] is not null) return null;
            frame.Pieces[fragment.Index] = fragment.Bytes;
            var isTooLong = frame.Pieces.Sum(static piece => piece?.Length ?? 0) > MaxFrameBytes;
            if (!isTooLong && Array.Exists(frame.Pieces, static piece => piece is null)) return null;
            _incomplete.Remove(frame);
            return isTooLong ? null : Join(frame.Pieces);
        }
    }

    private static byte[] Join(ReadOnlyMemory<byte>?[] pieces)
    {
        List<byte> frame = [];
        foreach (var piece in pieces) frame.AddRange(piece!.Value.Span);
        return [.. frame];
    }

    private Incomplete Begin(Source sender, FragmentMessage fragment)
    {
        if (_incomplete.Count == MaxIncomplete) _incomplete.RemoveAt(0);
        _incomplete.Add(new Incomplete(sender, fragment.Number, new ReadOnlyMemory<byte>?[fragment.Count]));
        return _incomplete[^1];
    }

    private sealed record Incomplete(Source Sender, uint Number, ReadOnlyMemory<byte>?[] Pieces);
}
