using Scuttlegen.Encryption;

namespace Scuttlegen.Tool;

/// <summary>The room keys that the user has named: none, or several. The first one encrypts, and all of them decrypt.</summary>
internal sealed class RoomKeys : IDisposable
{
    private readonly RoomKeyRing? _ring;
    private readonly IRoomCipher? _cipher;

    private RoomKeys(RoomKeyRing? ring) =>
        (_ring, _cipher) = (ring, ring is null ? null : new StoreOptions().UseRoomKeys(ring).RoomCipherFactory!(new StoreOptions()));

    /// <summary>Reads files that each hold a key in hexadecimal digits.</summary>
    /// <exception cref="UsageException">A file is missing, or holds something else.</exception>
    public static RoomKeys Read(IEnumerable<string> files)
    {
        var keys = files.Select(ReadDigits).Distinct(StringComparer.OrdinalIgnoreCase).ToList()
            .ConvertAll(static digits => RoomKey.Import(Convert.FromHexString(digits)));
        return new RoomKeys(keys.Count == 0 ? null : new RoomKeyRing(keys[0], keys.Skip(1)));
    }

    /// <summary>Whether one of the keys has this id.</summary>
    public bool Holds(RoomKeyId key) => _cipher?.Holds(key) ?? false;

    /// <summary>Gives the keys to a store. Dispose them after the store.</summary>
    public StoreOptions Configure(StoreOptions options) => _ring is null ? options : options.UseRoomKeys(_ring);

    /// <summary>Creates an object that decrypts the batches of a store. Only one thread at a time may use it.</summary>
    public RoomEncryption CreateEncryption(StoreId store) => new(store, _cipher);

    public void Dispose()
    {
        _cipher?.Dispose();
        _ring?.Dispose();
    }

    private static string ReadDigits(string file)
    {
        // Programs such as xxd wrap the digits.
        var content = string.Concat(TextFile.ReadAll(file, "The room key").Where(static digit => !char.IsWhiteSpace(digit)));
        return content.Length == 2 * RoomKey.Size && content.All(char.IsAsciiHexDigit)
            ? content
            : throw new UsageException($"The file '{file}' holds no room key: {2 * RoomKey.Size} hexadecimal digits.");
    }
}
