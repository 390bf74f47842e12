using System.Runtime.InteropServices;
using System.Runtime.InteropServices.JavaScript;

namespace Scuttlegen.Browser;

/// <summary>Calls libsodium's WebAssembly build through <c>sodium.js</c>.</summary>
internal static partial class Sodium
{
    /// <summary>The length of a secret key, in bytes: the seed of RFC 8032, followed by the public key.</summary>
    public const int SecretKeySize = 64;

    private const string Name = "Scuttlegen.Browser/sodium";

    /// <summary>Loads libsodium. Call this before all other methods.</summary>
    public static Task LoadAsync(CancellationToken cancellationToken) =>
        JSHost.ImportAsync(Name, "../_content/Scuttlegen.Browser/sodium.js", cancellationToken);

    /// <summary>Computes the secret key that belongs to a seed.</summary>
    public static void Expand(ReadOnlySpan<byte> seed, Span<byte> secretKey) => ExpandCore(View(seed), secretKey);

    public static void Sign(ReadOnlySpan<byte> message, ReadOnlySpan<byte> secretKey, Span<byte> signature) =>
        SignCore(View(message), View(secretKey), signature);

    public static bool Verify(ReadOnlySpan<byte> signature, ReadOnlySpan<byte> message, ReadOnlySpan<byte> publicKey) =>
        VerifyCore(View(signature), View(message), View(publicKey));

    public static void Encrypt(
        ReadOnlySpan<byte> plaintext, ReadOnlySpan<byte> data, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> key, Span<byte> ciphertext) =>
        EncryptCore(View(plaintext), View(data), View(nonce), View(key), ciphertext);

    public static bool TryDecrypt(
        ReadOnlySpan<byte> ciphertext, ReadOnlySpan<byte> data, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> key, Span<byte> plaintext) =>
        DecryptCore(View(ciphertext), View(data), View(nonce), View(key), plaintext);

    /// <summary>Returns the hash in base 64; <see langword="null"/> if the page is no secure context.</summary>
    [JSImport("sha256", Name)]
    public static partial Task<string?> Sha256Async(byte[] bytes);

    // Only writable spans can be passed to JavaScript. sodium.js does not change the inputs.
    private static Span<byte> View(ReadOnlySpan<byte> bytes) =>
        MemoryMarshal.CreateSpan(ref MemoryMarshal.GetReference(bytes), bytes.Length);

    [JSImport("expand", Name)]
    private static partial bool ExpandCore(
        [JSMarshalAs<JSType.MemoryView>] Span<byte> seed, [JSMarshalAs<JSType.MemoryView>] Span<byte> secretKey);

    [JSImport("sign", Name)]
    private static partial bool SignCore(
        [JSMarshalAs<JSType.MemoryView>] Span<byte> message,
        [JSMarshalAs<JSType.MemoryView>] Span<byte> secretKey,
        [JSMarshalAs<JSType.MemoryView>] Span<byte> signature);

    [JSImport("verify", Name)]
    private static partial bool VerifyCore(
        [JSMarshalAs<JSType.MemoryView>] Span<byte> signature,
        [JSMarshalAs<JSType.MemoryView>] Span<byte> message,
        [JSMarshalAs<JSType.MemoryView>] Span<byte> publicKey);

    [JSImport("encrypt", Name)]
    private static partial bool EncryptCore(
        [JSMarshalAs<JSType.MemoryView>] Span<byte> plaintext,
        [JSMarshalAs<JSType.MemoryView>] Span<byte> data,
        [JSMarshalAs<JSType.MemoryView>] Span<byte> nonce,
        [JSMarshalAs<JSType.MemoryView>] Span<byte> key,
        [JSMarshalAs<JSType.MemoryView>] Span<byte> ciphertext);

    [JSImport("decrypt", Name)]
    private static partial bool DecryptCore(
        [JSMarshalAs<JSType.MemoryView>] Span<byte> ciphertext,
        [JSMarshalAs<JSType.MemoryView>] Span<byte> data,
        [JSMarshalAs<JSType.MemoryView>] Span<byte> nonce,
        [JSMarshalAs<JSType.MemoryView>] Span<byte> key,
        [JSMarshalAs<JSType.MemoryView>] Span<byte> plaintext);
}
