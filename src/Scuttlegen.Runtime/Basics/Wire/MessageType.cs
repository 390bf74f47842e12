namespace Scuttlegen.Wire;

/// <summary>
/// The types of messages between peers. A peer that receives an unknown type reports it if the number is odd, and ignores it if the number
/// is even. The unused numbers up to 31 are reserved for further messages about presence, and 40 to 48 for attachments.
/// </summary>
internal static class MessageType
{
    /// <summary>Sent regularly: says what the sender holds (<see cref="HeartbeatMessage"/>).</summary>
    public const uint Heartbeat = 1;

    /// <summary>Says that the sender leaves.</summary>
    public const uint Leave = 2;

    /// <summary>Asks for batches (<see cref="PullMessage"/>).</summary>
    public const uint Pull = 3;

    /// <summary>Answers a pull with batches.</summary>
    public const uint Reply = 5;

    /// <summary>Carries new batches without being asked.</summary>
    public const uint Live = 7;

    /// <summary>Helps to find the place at which a feed has forked (<see cref="ProbeMessage"/>).</summary>
    public const uint Probe = 8;

    /// <summary>Gives the receiver a token (<see cref="GreetingMessage"/>).</summary>
    public const uint Greeting = 9;

    /// <summary>Carries proofs that feeds have forked.</summary>
    public const uint Proof = 10;

    /// <summary>Says that the sender's log begins with a snapshot of the state (<see cref="CutRecord"/>).</summary>
    public const uint Cut = 11;

    /// <summary>Asks for parts of a snapshot.</summary>
    public const uint ChunkRequest = 13;

    /// <summary>Carries parts of a snapshot.</summary>
    public const uint Chunks = 15;

    /// <summary>Carries records of presence.</summary>
    public const uint Presence = 16;

    /// <summary>A <see cref="Wire.Suspicion"/>.</summary>
    public const uint Suspicion = 18;

    /// <summary>
    /// Helps to find the first update after which the states of two peers differ (<see cref="Wire.StateProbe"/>).
    /// </summary>
    public const uint StateProbe = 32;

    /// <summary>Asks in which parts two digests differ (<see cref="CompareMessage"/>).</summary>
    public const uint Compare = 34;

    /// <summary>Answers a comparison (<see cref="DifferencesMessage"/>).</summary>
    public const uint Differences = 36;

    /// <summary>A piece of a frame that is too long for a medium (<see cref="FragmentMessage"/>).</summary>
    public const uint Fragment = 38;

    /// <summary>A <see cref="FarewellMessage"/>.</summary>
    public const uint Farewell = 40;

    /// <summary>Asks a host for confirmations from before its checkpoint.</summary>
    public const uint PageRequest = 50;

    /// <summary>Carries such confirmations.</summary>
    public const uint Page = 52;

    /// <summary>Asks the authority why it has rejected updates of the sender's key.</summary>
    public const uint ReasonRequest = 54;

    /// <summary>Carries such reasons.</summary>
    public const uint Reasons = 56;

    /// <summary>A <see cref="PositionMessage"/>.</summary>
    public const uint Position = 58;
}
