using Scuttlegen.Wire;

namespace Scuttlegen.Rooms;

/// <summary>The types of <see cref="RoomMessage"/>. Both ends ignore types that they do not know.</summary>
internal enum RoomMessageType : uint
{
    /// <summary>The host's first message. The content is 32 random bytes. The number is the id of its last restore, or 0.</summary>
    Challenge = 1,

    /// <summary>The device's first message. The content is its key, and its signature of <see cref="RoomMessage.ToSign"/>.</summary>
    Proof = 2,

    /// <summary>The device asks to take part in a room. The content is the nonce of the genesis that it holds, if any.</summary>
    Open = 3,

    /// <summary>The device takes part in the room now. The content is the genesis.</summary>
    Opened = 4,

    /// <summary>The device leaves a room.</summary>
    Close = 5,

    /// <summary>The device asks for the versions of a room.</summary>
    Watch = 6,

    /// <summary>The device wants no more versions of a room.</summary>
    Unwatch = 7,

    /// <summary>The content is 16 bytes that change with each write to the room; nothing once the room is out of reach.</summary>
    Version = 8,

    /// <summary>
    /// The user may not enter the room, or it does not exist. Without a room, the host refuses the device. The number 1 then says that its
    /// user was deleted and has signed in again, so the host would take a new key.
    /// </summary>
    Forbidden = 9,

    /// <summary>The host wants a fresh sign-in.</summary>
    SignIn = 10,

    /// <summary>The host cannot open the room now. The device tries again.</summary>
    Unavailable = 11,

    /// <summary>
    /// The device's content is 1 if it wants <see cref="Denied"/>. The host answers with the other kinds of rooms on this connection,
    /// separated by spaces.
    /// </summary>
    Hello = 12,

    /// <summary>The content is 1 if the device wants the versions of the rooms that the application lists for its user, or 0.</summary>
    WatchListed = 13,

    /// <summary>The device names rooms that it holds: see <see cref="RoomMessage.Held"/>.</summary>
    Held = 14,

    /// <summary>The content is a deleted room's nonce, then the host's signature. After a restore, the device sends it back.</summary>
    Deleted = 15,

    /// <summary>
    /// The application keeps the user out of the held room with this nonce. The number 1 says that it takes the unsent work. Without a
    /// room, the device was removed.
    /// </summary>
    Denied = 16,

    /// <summary>The content is 16 bytes that change with each erasure in a held room.</summary>
    Erased = 17,

    /// <summary>
    /// The device asks for the erased files of a room. The host sends the reference of each, and then no content. If the device is not in
    /// the room, the host sends only a zero byte.
    /// </summary>
    ErasedFile = 18,

    /// <summary>The host was restored from a backup, and this device has not returned its rooms since.</summary>
    Restored = 20,

    /// <summary>The device asks the host to fetch all that it holds of an open room. The content is its source, then the genesis.</summary>
    Return = 21,

    /// <summary>
    /// The host has stored all of a room. With a zero byte, it cannot take the room. Without a room, the device has returned all its rooms.
    /// </summary>
    Returned = 22,

    /// <summary>A returning device names the rooms that it has deleted: see <see cref="RoomMessage.DroppedSize"/>.</summary>
    Dropped = 23,

    /// <summary>
    /// The device sends the nonce and the pending updates of a lost room in parts, and then no content. The host answers with the byte 1 if
    /// the application has them, or 0.
    /// </summary>
    HandIn = 24,

    /// <summary>
    /// The device names followed rooms that it has never opened, separated by spaces. The host answers for each, in one message or
    /// several: see <c>RoomCopy</c>.
    /// </summary>
    Copies = 25,
}

/// <summary>Why a host cannot open a room. An unknown number counts as a failure.</summary>
internal enum UnavailableCode : uint
{
    Failure = 0,
    HostIsFull = 1,
}

/// <summary>
/// A message between a device and a host, as the CBOR array <c>[type, room, content]</c>. These messages travel as the frames of a store
/// that does not exist, so the protocol of streams need not know them. The package <c>Scuttlegen.Rooms</c> compiles this file, too.
/// </summary>
/// <param name="Type">What the message says.</param>
/// <param name="Room">The name of a room; empty if the message is about the connection.</param>
/// <param name="Content">Depends on the type. A refusal holds a sentence in UTF-8.</param>
internal readonly record struct RoomMessage(RoomMessageType Type, string Room = "", ReadOnlyMemory<byte> Content = default)
{
    /// <summary>The header with which a request for a file names the challenge of its device's connection.</summary>
    public const string TicketHeader = "Scuttlegen-Connection";

    /// <summary>How many rooms one connection may have open, and how many it may watch.</summary>
    public const int MaxOpen = 64, MaxWatched = 20_000;

    public const int ChallengeSize = 32, MaxHandInBytes = 1 << 20;

    /// <summary>The size of a dropped room: its nonce, and then how many updates were decided.</summary>
    public const int DroppedSize = Genesis.NonceSize + sizeof(long);

    private const int MaxBytes = 2048, MaxNameLength = 64, HeldPerMessage = 24;

    /// <summary>How long one attempt to return a room may take. The next attempt goes on where it has ended.</summary>
    public static TimeSpan ReturnTimeout { get; } = TimeSpan.FromMinutes(1);

    /// <summary>The store whose frames are these messages.</summary>
    public static StoreId Store { get; } = StoreOf("");

    /// <summary>Follows the array in some messages of the host.</summary>
    public ulong? Number { get; init; }

    /// <summary>The number of <see cref="RoomMessageType.Unavailable"/>.</summary>
    public UnavailableCode? Code { get => (UnavailableCode?)Number; init => Number = (ulong?)value; }

    /// <summary>The store for the messages about a further kind of rooms.</summary>
    public static StoreId StoreOf(string kind) => StoreId.Create("scuttlegen rooms 1", kind);

    /// <summary>Names rooms in few messages. Each content is a CBOR array in which names and nonces alternate.</summary>
    public static IEnumerable<RoomMessage> Held(List<(string Room, byte[] Nonce)> rooms) => rooms.Chunk(HeldPerMessage).Select(some =>
    {
        var writer = new CborWriter(stackalloc byte[MaxBytes]);
        writer.WriteArrayHeader(2 * some.Length);
        foreach (var (room, nonce) in some)
        {
            writer.WriteString(room);
            writer.WriteBytes(nonce);
        }

        return new RoomMessage(RoomMessageType.Held, Content: writer.Written.ToArray());
    });

    /// <summary>Begins the text of <see cref="RoomMessageType.Unavailable"/>. The cause follows, if the host knows it.</summary>
    public static string CannotOpen(string room) => $"The host cannot open the room '{room}' now.";

    /// <summary>Whether a room may have this name. It is then also a safe file name on all systems, even where case is ignored.</summary>
    public static bool IsName(string? name) => name is { Length: > 0 and <= MaxNameLength } and not ['-' or '_', ..]
        && name.All(static letter => char.IsAsciiLetterLower(letter) || char.IsAsciiDigit(letter) || letter is '-' or '_');

    /// <exception cref="ArgumentException">No room can have this name.</exception>
    public static void CheckName(string room)
    {
        if (IsName(room)) return;
        throw new ArgumentException(
            $"The name of a room has 1 to {MaxNameLength} of the characters a to z, 0 to 9, '-' and '_', and begins with a letter or a "
            + "digit. Use an id as the name, and keep the title in the state.",
            nameof(room));
    }

    /// <exception cref="ArgumentException">No kind of rooms can have this name.</exception>
    public static void CheckKind(string kind)
    {
        if (!IsName(kind)) throw new ArgumentException("A kind is named like a room, such as 'chats'.", nameof(kind));
    }

    /// <summary>What a device signs to prove its key. Without the host's name, another site could pass a challenge on.</summary>
    public static byte[] ToSign(ReadOnlySpan<byte> challenge, string host, string purpose = "scuttlegen device 1")
    {
        var writer = new CborWriter(new byte[MaxBytes + CborSize.OfText(host)]);
        writer.WriteArrayHeader(3);
        writer.WriteString(purpose);
        writer.WriteBytes(challenge);
        writer.WriteString(host);
        return writer.Written.ToArray();
    }

    /// <returns>The message; <see langword="null"/> if the bytes are malformed.</returns>
    public static RoomMessage? TryRead(ReadOnlySpan<byte> frame, int mostBytes = MaxBytes)
    {
        if (frame.Length > mostBytes) return null;
        try
        {
            var reader = new CborReader(frame);
            reader.ReadArrayHeader(3);
            var message = new RoomMessage((RoomMessageType)reader.ReadUInt32(), reader.ReadString(), reader.ReadBytes().ToArray());
            var mayHaveNumber = message.Type is RoomMessageType.Challenge
                or RoomMessageType.Forbidden or RoomMessageType.Unavailable or RoomMessageType.Denied;
            if (mayHaveNumber && !reader.IsAtEnd) message = message with { Number = reader.ReadUInt64() };
            return message.Room.Length == 0 || IsName(message.Room) ? message : null;
        }
        catch (WireFormatException)
        {
            return null;
        }
    }

    /// <returns>The rooms of <see cref="Held"/>; <see langword="null"/> if the content is malformed.</returns>
    public List<(string Room, byte[] Nonce)>? TryReadHeld()
    {
        try
        {
            var reader = new CborReader(Content.Span);
            List<(string Room, byte[] Nonce)> rooms = [];
            for (var left = reader.ReadArrayHeader(); left > 0; left -= 2) rooms.Add((reader.ReadString(), reader.ReadBytes().ToArray()));
            return rooms.TrueForAll(static held => IsName(held.Room) && held.Nonce.Length == Genesis.NonceSize) ? rooms : null;
        }
        catch (WireFormatException)
        {
            return null;
        }
    }

    /// <summary>Hands the message to a connection. It is dropped if there is none.</summary>
    public void SendOver(ITransportLink link)
    {
        var writer = new CborWriter(Type == RoomMessageType.Copies ? new byte[MaxBytes + Content.Length] : stackalloc byte[MaxBytes]);
        writer.WriteArrayHeader(3);
        writer.WriteUInt32((uint)Type);
        writer.WriteString(Room);
        writer.WriteBytes(Content.Span);
        if (Number is { } number) writer.WriteUInt64(number);

        // A link of a StreamTransport never waits.
        _ = link.BroadcastAsync(writer.Written.ToArray()).AsTask();
    }
}
