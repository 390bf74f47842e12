namespace Scuttlegen.Wire;

/// <summary>
/// The largest sizes of the fields of records and messages, in bytes, each with its CBOR head. The head is the first 1 to 9 bytes of an
/// item: its type, and its length or numeric value. Code adds these sizes up to find out how large a buffer must be, or how much fits into
/// a frame.
/// </summary>
internal static class FieldSize
{
    /// <summary>The head of an array or map with up to 23 items, or of a string with up to 23 bytes. Also a number up to 23.</summary>
    public const int Small = 1;

    /// <summary>A number up to 255, or the head of an array or map with up to 255 items.</summary>
    public const int UInt8 = 2;

    /// <summary>The head of a text or byte string with up to 255 bytes.</summary>
    public const int ShortStringHead = 2;

    /// <summary>The head of a text or byte string with up to 65,535 bytes.</summary>
    public const int StringHead = 3;

    /// <summary>A number of 32 bits, or the head of an array or string of any length.</summary>
    public const int UInt32 = 5;

    /// <summary>A number of 64 bits, or the first 8 bytes of a hash.</summary>
    public const int UInt64 = 9;

    public const int Hash = ShortStringHead + ChainHash.Size;
    public const int StoreId = Small + Scuttlegen.StoreId.Size;
    public const int RoomKeyId = Small + Scuttlegen.RoomKeyId.Size;
    public const int PeerId = ShortStringHead + Scuttlegen.PeerId.Size;
    public const int Source = CborSize.Source;

    /// <summary>The name of a record's format, such as <c>scuttlegen cut 1</c>, with up to 22 characters.</summary>
    public const int FormatName = ShortStringHead + 22;
}
