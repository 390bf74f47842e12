using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>Reads the message of a frame.</summary>
internal delegate TMessage MessageReader<out TMessage>(ref CborReader reader);

/// <summary>A frame that is being received, and the result of receiving it.</summary>
internal sealed class Arrival(TimeSpan now)
{
    public TimeSpan Now => now;

    /// <summary>The sender that the frame names; <see langword="null"/> until that is read.</summary>
    public Source? Sender { get; set; }

    /// <summary>Set if the frame shows that another process has written under this peer's source, and how it shows that.</summary>
    public string? NewSourceReason { get; set; }

    public void Deconstruct(out Source from, out TimeSpan time) => (from, time) = (Sender!.Value, now);
}

/// <summary>Reads frames, and passes each message to the module that has registered its type.</summary>
internal sealed class MessageTable(ModuleContext context, PeerQuotas quotas)
{
    private readonly Dictionary<uint, (Handler Handle, bool AlsoFromSelf)> _handlers = [];

    private delegate IEnumerable<WorkStep> Handler(ref CborReader reader, int unknownFields, Arrival arrival);

    /// <summary>Registers a type of message. Its receiver is called only after the whole frame was read and found well-formed.</summary>
    /// <param name="type">The <see cref="MessageType"/>.</param>
    /// <param name="read">Reads the message.</param>
    /// <param name="receive">Reacts to the message.</param>
    /// <param name="alsoFromSelf">Whether to take frames under this peer's own source. A broadcast medium may echo such frames.</param>
    public void Add<TMessage>(uint type, MessageReader<TMessage> read, Action<TMessage, Arrival> receive, bool alsoFromSelf = false) =>
        AddInSteps(
            type,
            read,
            (message, arrival) =>
            {
                receive(message, arrival);
                return [];
            },
            alsoFromSelf);

    /// <summary>Registers a type of message that takes long to receive. Actions may be dispatched between the receiver's steps.</summary>
    /// <inheritdoc cref="Add"/>
    public void AddInSteps<TMessage>(
        uint type, MessageReader<TMessage> read, Func<TMessage, Arrival, IEnumerable<WorkStep>> receive, bool alsoFromSelf = false)
    {
        _handlers.Add(type, (Handle, alsoFromSelf));

        IEnumerable<WorkStep> Handle(ref CborReader reader, int unknownFields, Arrival arrival)
        {
            var message = read(ref reader);
            reader.SkipValues(unknownFields);
            reader.EnsureEnd();
            return receive(message, arrival);
        }
    }

    /// <summary>
    /// Reads a frame and reacts to it, in steps, because a frame may hold thousands of batches. Enumerate the result to its end before the
    /// next frame. A malformed frame is refused and counted.
    /// </summary>
    public IEnumerable<WorkStep> Receive(byte[] frame, Arrival arrival)
    {
        IEnumerator<WorkStep>? steps = null;
        while (TryAdvance()) yield return default;

        bool TryAdvance()
        {
            try
            {
                steps ??= Read(frame, arrival).GetEnumerator();
                return steps.MoveNext();
            }
            catch (WireFormatException malformed)
            {
                Refuse(arrival, malformed.Error == WireFormatError.TooLarge ? Refusal.TooLarge : Refusal.Undecodable, malformed.Message);
                return false;
            }
        }
    }

    private IEnumerable<WorkStep> Read(byte[] frame, Arrival arrival)
    {
        if (frame.Length > WireLimits.MaxFrameBytes)
        {
            throw new WireFormatException(
                WireFormatError.TooLarge, 0, $"A frame of {frame.Length} bytes exceeds {WireLimits.MaxFrameBytes}");
        }

        // The five fields are the version, the store, the sender, the type of the message, and the message.
        var reader = new CborReader(frame);
        var unknownFields = reader.ReadMessageHeader(5);
        var version = reader.ReadUInt32();
        if (version != Frame.ProtocolMajor)
        {
            var detail = $"it uses version {version} of the protocol, this peer uses version {Frame.ProtocolMajor}";
            return Refuse(arrival, Refusal.UnknownVersion, detail);
        }

        var (store, from) = (reader.ReadStoreId(), reader.ReadSource());
        arrival.Sender = from;
        if (store != context.Store) return Refuse(arrival, Refusal.ForeignStore, $"it is for store {store}, this is {context.Store}");
        if (!quotas.TryReceive(from, frame.Length, arrival.Now))
        {
            return Refuse(
                arrival,
                Refusal.OverQuota,
                $"it sends more than {context.Options.Quotas.ReceivedBytesPerSecond} bytes per second "
                + $"({nameof(Quotas)}.{nameof(Quotas.ReceivedBytesPerSecond)})");
        }

        var type = reader.ReadUInt32();
        var isKnown = _handlers.TryGetValue(type, out var handler);
        if (from == context.Self && !handler.AlsoFromSelf) return [];
        if (type == MessageType.Heartbeat && HeartbeatMessage.IsTooShort(reader))
            return Refuse(arrival, Refusal.UnknownVersion, "its version of Scuttlegen is too old to sync with this one; upgrade it");
        if (isKnown) return handler.Handle(ref reader, unknownFields, arrival);

        // An unknown type with an odd number is critical, so report it. One with an even number is ignored.
        return (type & 1) == 0
            ? []
            : Refuse(arrival, Refusal.UnknownMessage, $"its message type {type} is critical and not known to this version");
    }

    private WorkStep[] Refuse(Arrival arrival, Refusal refusal, string detail)
    {
        context.Refusals.Add(arrival.Sender, refusal, detail);
        return [];
    }
}
