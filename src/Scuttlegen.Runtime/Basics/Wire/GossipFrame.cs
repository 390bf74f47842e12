namespace Scuttlegen.Wire;

/// <summary>Tells a transport the purpose of a frame, so that the transport does not have to know the protocol.</summary>
internal static class GossipFrame
{
    /// <summary>
    /// Returns the purpose of a frame. Never throws: if the bytes are not a frame that this version of Scuttlegen knows, the result is
    /// <see cref="GossipFrameUse.Tells"/>.
    /// </summary>
    public static GossipFrameUse UseOf(ReadOnlySpan<byte> frame)
    {
        try
        {
            // A frame is the CBOR array [protocol version, store id, sender, message type, message]. The message type decides.
            var reader = new CborReader(frame);
            if (reader.ReadArrayHeader() < 5 || reader.ReadUInt32() != Frame.ProtocolMajor) return GossipFrameUse.Tells;
            reader.SkipValues(2);
            return reader.ReadUInt32() switch
            {
                MessageType.Pull or MessageType.ChunkRequest or MessageType.Compare or MessageType.PageRequest
                    or MessageType.ReasonRequest => GossipFrameUse.Asks,
                MessageType.Greeting or MessageType.Presence or MessageType.Suspicion or MessageType.Position => GossipFrameUse.Greets,
                _ => GossipFrameUse.Tells,
            };
        }
        catch (WireFormatException)
        {
            return GossipFrameUse.Tells;
        }
    }
}

/// <summary>The purpose of a frame.</summary>
internal enum GossipFrameUse
{
    /// <summary>
    /// The frame carries updates, or information about its sender. A transport that lets updates pass in only one direction may let this
    /// frame pass only in that direction.
    /// </summary>
    Tells,

    /// <summary>
    /// The frame asks for updates and carries none. A transport that lets updates pass in only one direction may let this frame pass only
    /// in the opposite direction.
    /// </summary>
    Asks,

    /// <summary>
    /// The frame must pass in both directions, and neither carries updates nor asks for any. It is a greeting, which two peers exchange
    /// before one answers the other. Or it carries presence.
    /// </summary>
    Greets,
}
