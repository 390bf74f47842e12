using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace Scuttlegen.Streams;

/// <content>Referrals: one side has no room for the other, and names some of its neighbours instead.</content>
public sealed partial class StreamConnection
{
    // So many store ids fit a packet for any transport. A newcomer with more stores seeks the others later.
    private const int MaxStoresSought = 1024;

    private volatile IPEndPoint? _listensOn;

    // What the other side offers to those who dial it. Written before _listensOn.
    private Offer _offerToNewcomers;

    /// <summary>Whether the other side has dialled this one.</summary>
    internal bool IsAccepted { get; init; }

    /// <summary>Whether this side has no room for the other one. It only names neighbours, and closes.</summary>
    internal bool IsRefused { get; init; }

    /// <summary>The address for which this side has dialled the other one; <see langword="null"/> if it has not dialled.</summary>
    internal DialledAddress? DialledFor { get; init; }

    /// <summary>Whether this side has dialled the other one only because a full peer has named it.</summary>
    internal bool IsReferred { get; init; }

    /// <summary>Where the other side can be dialled; <see langword="null"/> if it has not said so.</summary>
    internal IPEndPoint? ListensOn => _listensOn;

    /// <summary>If the other side had no room for this one: where some of its neighbours can be dialled.</summary>
    internal IPEndPoint[] Referred { get; private set; } = [];

    /// <summary>Whether the other side had no room for this one, and takes part in none of the stores that this one seeks.</summary>
    internal bool LacksSoughtStores { get; private set; }

    /// <summary>If a full peer has named the other side: the stores for which this side was seeking a connection.</summary>
    internal StoreId[] NamedFor { get; init; } = [];

    internal bool IsEnding => _end is not null;

    private IPAddress? RemoteAddress => (_raw as NetworkStream)?.Socket.RemoteEndPoint is IPEndPoint { Address: var address }
        ? address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address
        : null;

    /// <summary>
    /// Whether updates would pass between this side and a newcomer by way of the other side, in each direction in which they would have
    /// passed directly. The other side must stay connected here. Otherwise it may not hold everything yet.
    /// </summary>
    internal bool CanStandInFor(StreamConnection newcomer) =>
        ListensOn is not null
        && Tails
        && (!newcomer.Gives || (Gives && _offerToNewcomers.HasFlag(Offer.Gives)))
        && (!newcomer.Takes || (Takes && _offerToNewcomers.HasFlag(Offer.Takes)))
        && (!newcomer.Tails || _offerToNewcomers.HasFlag(Offer.Tails));

    /// <summary>Tells the other side where this one listens, and for which stores it would need a referral.</summary>
    private void TakePartInReferrals()
    {
        if (_transport.ListensOn?.Port is { } port)
        {
            var accepted = _options.Accepted;
            var offer = (accepted.Direction == StreamDirection.TakeOnly ? Offer.None : Offer.Gives)
                | (accepted.Direction == StreamDirection.GiveOnly ? Offer.None : Offer.Takes)
                | (accepted.Tail ? Offer.Tails : Offer.None);
            SendControl(Packet.Short(Packet.Listens, (byte)(port >> 8), (byte)port, (byte)offer));
        }

        // The application may have dialled a full peer itself, and added the socket. That peer waits for this packet, too.
        if (IsAccepted || (DialledFor is null && _raw is not NetworkStream)) return;
        var sought = DialledFor is null ? _transport.AllStores() : _transport.SoughtAt(DialledFor);
        Random.Shared.Shuffle(sought);
        SendControl(Packet.Listing(Packet.Seeks, sought.AsSpan(0, Math.Min(sought.Length, MaxStoresSought))));
    }

    /// <summary>Names neighbours for the stores that the newcomer seeks. Ignores whatever else it sends.</summary>
    /// <returns>Whether to go on reading.</returns>
    private bool TakeOfNewcomer(ReadOnlySpan<byte> packet)
    {
        if (packet[0] != Packet.Seeks || IsEnding) return packet[0] != Packet.Bye;
        var shared = new HashSet<StoreId>();
        for (var content = packet[1..]; !content.IsEmpty;)
        {
            var (store, _) = Packet.ReadHead(ref content, withPeer: false);
            if (!LinksOf(store).IsEmpty) shared.Add(store);
        }

        SendControl(_transport.Refer(this, shared).ToPacket());
        Refuse();
        return true;
    }

    private void Refuse()
    {
        Finish(
            new StreamEnd(
                StreamEndReason.Full,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{Remote} came when there were {_options.MaxConnections} connections already "
                        + $"({nameof(StreamTransportOptions.MaxConnections)}).")));
    }

    private void TakeListens(ReadOnlySpan<byte> content)
    {
        if (content.Length != 3)
        {
            throw new StreamViolationException(
                StreamEndReason.Malformed, $"{Remote} sent {content.Length} bytes to say where it listens, not 3.");
        }

        _offerToNewcomers = (Offer)content[2];
        if (!OperatingSystem.IsBrowser() && RemoteAddress is { } address)
            _listensOn = new IPEndPoint(address, BinaryPrimitives.ReadUInt16BigEndian(content));
    }

    private void TakeReferral(ReadOnlySpan<byte> content)
    {
        var referral = Referral.Read(content);
        if (!OperatingSystem.IsBrowser() && _options.Referrals && RemoteAddress is { } address)
            Referred = [.. referral.ReachableLike(address)];
        LacksSoughtStores = !referral.HasSoughtStore;
        var others = Referred.Length > 0 ? $"It names {Referred.Length} of its neighbours instead"
            : LacksSoughtStores ? "It takes part in none of the stores that need a connection here"
            : "It names no other peer to connect to";
        Abort(
            new StreamEnd(
                StreamEndReason.Full,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{Remote} has as many connections as it takes ({referral.MaxConnections}). {others}.")));
    }
}
