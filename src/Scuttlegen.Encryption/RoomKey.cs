using System.Security.Cryptography;
using NSec.Cryptography;

namespace Scuttlegen.Encryption;

/// <summary>
/// A key that the members of a room share. Everybody who has it can read what is encrypted with it. Your application has to give it to the
/// members.
/// </summary>
/// <remarks>
/// libsodium guards the memory that holds the key, locks it where the system allows that, and wipes it when the key is disposed.
/// <see cref="ToString"/> does not reveal the key.
/// </remarks>
public sealed class RoomKey : IDisposable
{
    /// <summary>The length of an exported key, in bytes.</summary>
    public const int Size = 32;

    private readonly Key _key;

    private RoomKey(Key key)
    {
        _key = key;
        Span<byte> bytes = stackalloc byte[Size];
        Export(bytes);
        Id = RoomKeyId.Of(bytes);
        CryptographicOperations.ZeroMemory(bytes);
    }

    /// <summary>The id by which encrypted batches name this key. It reveals nothing about a random key.</summary>
    public RoomKeyId Id { get; }

    /// <exception cref="PlatformNotSupportedException">This is a page in a browser, or libsodium cannot be loaded.</exception>
    internal static AeadAlgorithm Algorithm => OperatingSystem.IsBrowser()
        ? throw new PlatformNotSupportedException(
            "RoomKey does not work in a browser. There, use UseBrowserRoomKeys of the package Scuttlegen.Browser. "
            + "Its encryption is the same.")
        : Libsodium.Load(static () => AeadAlgorithm.XChaCha20Poly1305);

    internal Key Key => _key;

    /// <summary>Creates a random key.</summary>
    public static RoomKey Create() => new(Key.Create(Algorithm, Parameters));

    /// <summary>
    /// Creates a key from the bytes that <see cref="Export"/> wrote on another machine, or that a key exchange produced. Do not use a
    /// password: everybody who has an encrypted batch could try out passwords. Wipe <paramref name="key"/> after the call.
    /// </summary>
    /// <param name="key"><see cref="Size"/> bytes.</param>
    /// <exception cref="ArgumentException"><paramref name="key"/> is not <see cref="Size"/> bytes long.</exception>
    public static RoomKey Import(ReadOnlySpan<byte> key)
    {
        if (key.Length != Size) throw new ArgumentException($"A room key has {Size} bytes, not {key.Length}.", nameof(key));
        return new RoomKey(Key.Import(Algorithm, key, KeyBlobFormat.RawSymmetricKey, Parameters));
    }

    /// <summary>
    /// Writes the key to the start of <paramref name="key"/>. Everybody who has these bytes can read the room. Wipe them after use
    /// (<see cref="CryptographicOperations.ZeroMemory"/>).
    /// </summary>
    /// <param name="key">Receives <see cref="Size"/> bytes.</param>
    /// <exception cref="ArgumentException"><paramref name="key"/> is shorter than <see cref="Size"/>.</exception>
    /// <exception cref="ObjectDisposedException">The key was disposed.</exception>
    public void Export(Span<byte> key)
    {
        if (key.Length < Size)
            throw new ArgumentException($"A room key has {Size} bytes, but the buffer has only {key.Length}.", nameof(key));
        if (!_key.TryExport(KeyBlobFormat.RawSymmetricKey, key, out _))
            throw new ArgumentException($"A room key has {Size} bytes.", nameof(key));
    }

    /// <summary>Wipes the key.</summary>
    public void Dispose() => _key.Dispose();

    /// <summary>The id of the key. It does not reveal the key.</summary>
    public override string ToString() => Id.ToString();

    private static KeyCreationParameters Parameters => new() { ExportPolicy = KeyExportPolicies.AllowPlaintextExport };
}
