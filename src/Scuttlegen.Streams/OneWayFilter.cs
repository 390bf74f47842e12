using Scuttlegen.Wire;

namespace Scuttlegen.Streams;

/// <summary>Over a one-way connection, one end may only ask for updates, and the other may only send them.</summary>
internal static class OneWayFilter
{
    /// <summary>Whether a frame from the other end may reach the stores.</summary>
    /// <param name="frame">The frame.</param>
    /// <param name="gives">Whether this is the end that gives updates.</param>
    public static bool Admits(ReadOnlySpan<byte> frame, bool gives) => GossipFrame.UseOf(frame) switch
    {
        GossipFrameUse.Asks => gives,
        GossipFrameUse.Tells => !gives && !IsFragment(frame),
        _ => true,
    };

    /// <summary>A store would join fragments to a frame of any type. No connection is so narrow that it needs them.</summary>
    private static bool IsFragment(ReadOnlySpan<byte> frame) => FrameHead.TypeOf(frame, out _) == FrameHead.Fragment;
}
