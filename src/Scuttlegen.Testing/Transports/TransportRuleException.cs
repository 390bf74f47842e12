namespace Scuttlegen.Testing;

/// <summary>
/// A transport breaks a rule. The message says what happened, and what to do.
/// </summary>
public sealed class TransportRuleException : Exception
{
    internal TransportRuleException(TransportRule rule, Type transport, string finding, Exception? innerException = null)
        : base($"{Text.NameOf(transport)} breaks the rule {rule}: {finding}\nWhat to do: {AdviceOn(rule)}", innerException) =>
        (Rule, Transport, Finding) = (rule, transport, finding);

    /// <summary>The rule that is broken.</summary>
    public TransportRule Rule { get; }

    /// <summary>The type of the transport.</summary>
    public Type Transport { get; }

    /// <summary>What was expected, and what happened.</summary>
    public string Finding { get; }

    private static string AdviceOn(TransportRule rule) => rule switch
    {
        TransportRule.Joining =>
            "Connect in the background, and return the link without waiting for the connection.",
        TransportRule.Connection =>
            "Call OnConnected on each receiver when the medium can be reached, for the first time and after each outage. Call "
            + "OnDisconnected with a reason when it no longer can.",
        TransportRule.Broadcast =>
            "Give the frame to every other link of the same store. Links of the same ITransport count, too: some media do not return a "
            + "connection's own frames, so the transport itself must pass them on.",
        TransportRule.OwnFrames =>
            "Leave out the link that sends. If the medium returns a connection's own frames, recognise and drop them.",
        TransportRule.Addressee =>
            "Compare the addressee with the source under which each link joined.",
        TransportRule.StoreIsolation =>
            "Send the store's id with each frame and compare it on arrival, or use an address of its own for each store.",
        TransportRule.WholeFrames =>
            "Mark where each frame ends, read until all of it is there, and return a MaxFrameBytes that the medium carries.",
        TransportRule.FrameLimit =>
            "Return a MaxFrameBytes of at least WireLimits.MinFrameBytes, and split frames if the medium's own messages are shorter. Check "
            + "the length of each frame before anything is sent.",
        TransportRule.FrameMemory =>
            "Copy the frame before the call completes, if the transport sends it later.",
        TransportRule.Flush =>
            "Wait until all queues of this process are empty and the medium has taken what was in them.",
        TransportRule.Sharing =>
            "Keep the links apart, and guard what they share: stores call from several threads at the same time.",
        TransportRule.LinkDisposal =>
            "Remove the link from whatever delivers frames, and complete when no call to its receiver is under way. Remember that it is "
            + "disposed: a second call does nothing, and sending throws an ObjectDisposedException or does nothing.",
        TransportRule.TransportDisposal =>
            "Dispose all links as if each had been disposed by itself, and refuse to join with an ObjectDisposedException.",
        TransportRule.Outage =>
            "Drop frames while there is no connection. Only FlushAsync may fail, with a TransportUnavailableException.",
        TransportRule.Hang =>
            "Put frames into a bounded buffer, drop those for which there is no room, and let another task wait for the medium.",
        _ =>
            "The transport passes the frames of this test, but not those of stores. Look for frames that it treats differently.",
    };
}
