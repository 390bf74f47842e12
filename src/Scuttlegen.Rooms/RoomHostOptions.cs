using System.Runtime.CompilerServices;
using Microsoft.Extensions.Configuration;

namespace Scuttlegen.Rooms;

/// <summary>The limits of a host of rooms. Set them with <c>Configure</c> after <c>AddRooms</c>, in code or from configuration.</summary>
public sealed record RoomHostOptions
{
    internal const long DefaultMaxStateBytes = 256 << 20;

    private long? _bytesPerSecondPerPerson;

    /// <summary>
    /// Whether devices start from a recent snapshot, so that an old room opens as fast as a new one with the same state. The host then
    /// compacts each log by itself, which cannot be undone. <see cref="Store{TState}.History"/> begins at the last checkpoint. The
    /// store needs an authority, access control and a <c>StateVersion</c>. Default <see langword="false"/>.
    /// </summary>
    public bool Checkpoints { get; init; }

    /// <summary>
    /// How long a room keeps its past updates. Later, host and devices delete them, and the copies in <c>RoomDecision</c>. That can take a
    /// quarter longer, or two weeks at most. The state stays. It needs <see cref="Checkpoints"/>, and <see cref="StoreOptions.Cuts"/> take
    /// its place if they are set. Default <see langword="null"/> (the host keeps them until you compact the log); at least one day.
    /// </summary>
    public TimeSpan? KeepHistory { get; init; }

    /// <summary>
    /// How long <c>RoomDecision</c> keeps at least the key of a decision whose update is pruned. Set it above the age of the oldest backup
    /// that you may restore, or that restore books orders twice. Default <see langword="null"/> (for ever); at least one day.
    /// </summary>
    public TimeSpan? KeepDecisionKeys { get; init; }

    /// <summary>
    /// Whether a decision rejects its update if the database refuses the data: by a unique index, a foreign key, a check constraint,
    /// <c>NOT NULL</c>, or a value that does not fit its column. <see cref="RoomsBuilder{TState}.RejectRefusedData"/> adds a reason.
    /// Default <see langword="true"/>. If it is off, the update stays pending, and is tried again.
    /// </summary>
    public bool RejectRefusedData { get; init; } = true;

    /// <summary>
    /// The addresses at which devices reach the host, such as <c>https://sites.example</c>. Set them if a proxy changes the header
    /// <c>Host</c>: a device signs the name that it has dialled, and a page sends its origin. Paths are ignored. Default: none.
    /// </summary>
    public IReadOnlyList<string> PublicAddresses { get; init; } = [];

    /// <summary>
    /// How many rooms may be open. Each takes memory for its state and latest updates, and in SQLite four file handles. Beyond the limit,
    /// the longest idle one closes, or devices are told to try again. Default 1,000.
    /// </summary>
    public int MaxOpenRooms { get; init; } = 1000;

    /// <summary>How long a room stays open after its last device has left. Unfinished work adds a minute. Default one minute.</summary>
    public TimeSpan IdleTimeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// How long work may wait for an effect or a projection before it counts as stuck, and the health check is degraded. Work that has
    /// failed counts at once. Default five minutes.
    /// </summary>
    public TimeSpan StuckAfter { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>How many rooms may write to one projection, or read mirrors, at a time. Each takes a connection. Default 8.</summary>
    public int MaxProjectionWrites { get; init; } = 8;

    /// <summary>
    /// How often the host looks for changes that other programs have made in the application's database. It runs the mirrors' queries for
    /// all rooms, which takes a tenth of the time at most. Default five minutes.
    /// </summary>
    public TimeSpan MirrorInterval { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>
    /// How many bytes of updates one person may write a second, on all devices and in all rooms of one instance. Each update counts 64
    /// bytes more than it has. Two minutes' worth may come at once. Further updates stay pending on the device until their turn. There is
    /// no limit between a restore and <see cref="RoomHost{TState}.ResumeAsync"/>. Default 256 KiB. Unless you set it, an instance also
    /// has a reserve of 256 MiB a day for imports, which a person can use while nobody else writes.
    /// </summary>
    public long BytesPerSecondPerPerson { get => _bytesPerSecondPerPerson ?? 256 << 10; init => _bytesPerSecondPerPerson = value; }

    internal long ReserveBytesPerDay => _bytesPerSecondPerPerson is null ? 256 << 20 : 0;

    /// <summary>
    /// The size of a room's encoded state beyond which the room is full. It then rejects the updates of devices that make the state larger.
    /// In memory, a state takes several times as much. Only a store with an authority and a <c>StateVersion</c> has this limit.
    /// Default 256 MiB; <see langword="null"/> for no limit.
    /// </summary>
    public long? MaxStateBytes { get; init; } = DefaultMaxStateBytes;

    /// <summary>
    /// How many bytes may wait for all connections of one instance together. Beyond that, a device that is behind gets nothing until it
    /// reads again, and then fetches what it lacks. At twice as much, the fullest connections are closed. Default 32 MiB.
    /// </summary>
    public long MaxUnsentBytes { get; init; } = 32 << 20;

    /// <summary>The length of one attachment, in bytes. Default 100 MiB.</summary>
    public long MaxFileBytes { get; init; } = 100L << 20;

    /// <summary>The bytes of all attachments that one user has uploaded. Each counts as at least 32 KiB. Default 10 GiB.</summary>
    public long MaxFileBytesPerPerson { get; init; } = 10L << 30;

    /// <summary>The bytes of all attachments of one room. Each counts as at least 32 KiB. Default 10 GiB.</summary>
    public long MaxFileBytesPerRoom { get; init; } = 10L << 30;

    /// <summary>
    /// How long an attachment stays after the room has last named it, or after its last upload. Raise it to the age of the oldest backup
    /// that you would restore. Default 7 days.
    /// </summary>
    public TimeSpan KeepRemovedFiles { get; init; } = TimeSpan.FromDays(7);

    /// <summary>
    /// How long an effect waits for an attachment, from the moment in which its action was accepted. After that, a file that has not
    /// arrived counts as <see cref="Attachments.AttachmentUnavailableReason.Refused"/> in that call, so that the handler can go on without
    /// it. Its device may still upload it. Default 7 days; <see langword="null"/> for ever.
    /// </summary>
    public TimeSpan? MaxFileWait { get; init; } = TimeSpan.FromDays(7);

    /// <summary>The public addresses, as a browser writes them into the header <c>Origin</c>.</summary>
    internal IEnumerable<string> ListOrigins() => PublicAddresses.Select(static address => new Uri(address))
        .Select(static address => new UriBuilder(address.Scheme, address.IdnHost, address.Port).Uri.GetLeftPart(UriPartial.Authority));

    /// <exception cref="ArgumentException">A key is no option, or its value cannot be read.</exception>
    internal RoomHostOptions With(IConfiguration section)
    {
        // .NET would read "60" as sixty days, and "05:00" as five hours.
        foreach (var time in GetType().GetProperties().Where(static property => property.PropertyType.IsAssignableFrom(typeof(TimeSpan))))
        {
            if (section[time.Name] is { } text && !TimeSpan.TryParseExact(text, [@"h\:mm\:ss", @"d\.hh\:mm\:ss"], null, out _))
                throw new ArgumentException($"{time.Name} is '{text}'. Write 00:05:00 for five minutes, or 7.00:00:00 for seven days.");
        }

        try
        {
            var bound = this with { };
            section.Bind(bound, static binder => binder.ErrorOnUnknownConfiguration = true);

            // The binder also assigns the properties that the section does not name.
            if (section[nameof(BytesPerSecondPerPerson)] is null) bound._bytesPerSecondPerPerson = _bytesPerSecondPerPerson;
            return bound;
        }
        catch (InvalidOperationException failure)
        {
            throw new ArgumentException($"The options of the host cannot be read. {failure.Message}", nameof(section), failure);
        }
    }

    /// <exception cref="ArgumentOutOfRangeException">A value is not allowed.</exception>
    internal void Validate()
    {
        foreach (var address in PublicAddresses)
        {
            if (!Uri.TryCreate(address, UriKind.Absolute, out var parsed) || parsed.Scheme is not ("http" or "https"))
                throw new ArgumentOutOfRangeException(nameof(PublicAddresses), address, "Write an address as https://sites.example.");
        }

        AtLeast(TimeSpan.FromDays(1), KeepHistory ?? TimeSpan.MaxValue, nameof(KeepHistory));
        AtLeast(TimeSpan.FromDays(1), KeepDecisionKeys ?? TimeSpan.MaxValue, nameof(KeepDecisionKeys));
        AtLeast(1, MaxOpenRooms);
        AtLeast(TimeSpan.Zero, IdleTimeout);
        AtLeast(TimeSpan.FromSeconds(1), StuckAfter);
        AtLeast(1, MaxProjectionWrites);
        AtLeast(TimeSpan.FromSeconds(1), MirrorInterval);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(MirrorInterval, TimeSpan.FromDays(30));
        AtLeast(1, BytesPerSecondPerPerson);
        AtLeast(1, MaxStateBytes ?? 1, nameof(MaxStateBytes));
        AtLeast(1, MaxUnsentBytes);
        AtLeast(0, MaxFileBytes);
        AtLeast(0, MaxFileBytesPerPerson);
        AtLeast(0, MaxFileBytesPerRoom);
        AtLeast(TimeSpan.Zero, KeepRemovedFiles);
        AtLeast(TimeSpan.Zero, MaxFileWait ?? TimeSpan.Zero, nameof(MaxFileWait));

        static void AtLeast<T>(T least, T value, [CallerArgumentExpression(nameof(value))] string name = "")
            where T : IComparable<T> => ArgumentOutOfRangeException.ThrowIfLessThan(value, least, name);
    }
}
