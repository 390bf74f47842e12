using Scuttlegen.Wire;

namespace Scuttlegen.Bridging;

/// <summary>Says that a command was dispatched.</summary>
/// <param name="Id">The hash of the command's id.</param>
/// <param name="Content">A checksum of the request, which shows if the id is used for another one.</param>
internal readonly record struct CommandReceipt(UInt128 Id, uint Content)
{
    /// <summary>The end of this peer's feed after the turn that stores the update.</summary>
    public FeedPoint StoredAt { get; init; }
}

/// <summary>A place in one of this peer's feeds, with the first 8 bytes of the chain hash there.</summary>
internal readonly record struct FeedPoint(ulong Incarnation, ulong Sequence, ulong Hash);

/// <summary>The receipts of one local value. They expire together.</summary>
internal sealed class ReceiptPage(ulong number)
{
    public const string Prefix = "command/";
    public const int Capacity = 64;

    private const int ReceiptItems = 5, MaxReceiptBytes = 49;

    public ulong Number => number;

    public string Key => $"{Prefix}{number:x16}";

    public List<CommandReceipt> Receipts { get; } = [];

    /// <summary>When the last receipt was added, in milliseconds since the Unix epoch.</summary>
    public long WrittenAt { get; set; }

    /// <summary>The expiry on the monotonic clock of this run, so that a jump of the wall clock forgets no id.</summary>
    public TimeSpan Deadline { get; set; }

    /// <exception cref="WireFormatException">The value is damaged.</exception>
    public static ReceiptPage Read(ReadOnlySpan<byte> value)
    {
        var reader = new CborReader(value);
        var count = reader.ReadArrayHeader() / ReceiptItems;
        var page = new ReceiptPage(reader.ReadUInt64()) { WrittenAt = reader.ReadInt64() };
        for (var i = 0; i < count; i++)
        {
            page.Receipts.Add(new CommandReceipt(reader.ReadUInt128(), reader.ReadUInt32())
            {
                StoredAt = new FeedPoint(reader.ReadUInt64(), reader.ReadUInt64(), reader.ReadUInt64()),
            });
        }

        reader.EnsureEnd();
        return page;
    }

    public byte[] ToBytes()
    {
        var writer = new CborWriter(new byte[(Receipts.Count + 1) * MaxReceiptBytes]);
        writer.WriteArrayHeader(2 + (Receipts.Count * ReceiptItems));
        writer.WriteUInt64(number);
        writer.WriteInt64(WrittenAt);
        foreach (var receipt in Receipts)
        {
            writer.WriteUInt128(receipt.Id);
            writer.WriteUInt32(receipt.Content);
            writer.WriteUInt64(receipt.StoredAt.Incarnation);
            writer.WriteUInt64(receipt.StoredAt.Sequence);
            writer.WriteUInt64(receipt.StoredAt.Hash);
        }

        return writer.Written.ToArray();
    }
}
