using System.Security.Cryptography;

namespace Scuttlegen.Browser;

/// <summary>
/// The private key with which the tabs of a browser sign their updates (Ed25519, RFC 8032). Its public half is the <see cref="PeerId"/>.
/// </summary>
/// <remarks>
/// The key is kept in IndexedDB, so all scripts of the site can read it. If a page of the site runs a stranger's script, the stranger can
/// write in this peer's name. If the data of the site is deleted, the key is lost, and the next visit creates another peer: see
/// <see cref="RequestPersistenceAsync"/>.
/// </remarks>
public sealed class BrowserKey : IDisposable
{
    private readonly byte[] _secret;
    private bool _isDisposed;

    private BrowserKey(byte[] secret)
    {
        _secret = secret;
        Peer = new PeerId(secret.AsSpan(KeyFile.SeedSize));
    }

    /// <summary>The public key.</summary>
    public PeerId Peer { get; }

    /// <summary>The secret key in libsodium's form.</summary>
    /// <exception cref="ObjectDisposedException">The key was disposed.</exception>
    internal ReadOnlySpan<byte> Secret
    {
        get
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            return _secret;
        }
    }

    /// <summary>Loads the key of this browser. Creates it at the first visit. All tabs get the same key.</summary>
    /// <param name="name">The name of the database that holds the key.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="IndexedDbException">The browser does not let the page keep data.</exception>
    /// <exception cref="InvalidDataException">The stored key is damaged.</exception>
    /// <exception cref="PlatformNotSupportedException">This is not a page in a browser.</exception>
    public static async Task<BrowserKey> LoadOrCreateAsync(
        string name = "scuttlegen-key", CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        if (!OperatingSystem.IsBrowser()) throw NotInBrowser();
        await Task.WhenAll(Sodium.LoadAsync(cancellationToken), IndexedDbModule.LoadAsync(cancellationToken)).ConfigureAwait(false);
        using var created = Create(RandomNumberGenerator.GetBytes(KeyFile.SeedSize));
        return Parse(await StoredKey.GetOrAddAsync(name, created.ToKeyFile(), cancellationToken).ConfigureAwait(false));
    }

    /// <summary>
    /// Reads a key file, for example one that a program on the desktop created, and keeps the key as that of this browser.
    /// </summary>
    /// <param name="keyFile">The text of the key file.</param>
    /// <param name="name">The name of the database that is to hold the key.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="InvalidDataException"><paramref name="keyFile"/> is not the text of a key file, or is damaged.</exception>
    /// <exception cref="InvalidOperationException">This browser has another key already. A key is never overwritten.</exception>
    /// <exception cref="IndexedDbException">The browser does not let the page keep data.</exception>
    /// <exception cref="PlatformNotSupportedException">This is not a page in a browser.</exception>
    public static async Task<BrowserKey> ImportAsync(
        string keyFile, string name = "scuttlegen-key", CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(keyFile);
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        if (!OperatingSystem.IsBrowser()) throw NotInBrowser();
        await Sodium.LoadAsync(cancellationToken).ConfigureAwait(false);
        var key = Parse(keyFile);
        using var kept = Parse(await StoredKey.GetOrAddAsync(name, key.ToKeyFile(), cancellationToken).ConfigureAwait(false));
        if (kept.Peer == key.Peer) return key;
        key.Dispose();
        throw new InvalidOperationException(
            $"The database '{name}' holds the key of peer {kept.Peer} already, and a key is never overwritten. Use another name.");
    }

    /// <summary>
    /// Asks the browser not to evict the data of this site, which includes keys and logs. A store with <c>UseIndexedDb</c> asks when it
    /// opens. The browser is asked once for each page, and all callers get that answer.
    /// </summary>
    /// <param name="cancellationToken">Ends the wait. Firefox asks the user, who may never answer.</param>
    /// <returns>
    /// Whether only the user can delete the data. If not, offer the user a copy of the key (<see cref="ToKeyFile"/>).
    /// </returns>
    /// <exception cref="PlatformNotSupportedException">This is not a page in a browser.</exception>
    public static async Task<bool> RequestPersistenceAsync(CancellationToken cancellationToken = default)
    {
        if (!OperatingSystem.IsBrowser()) throw NotInBrowser();
        await IndexedDbModule.LoadAsync(cancellationToken).ConfigureAwait(false);
        return await IndexedDbModule.PersistAsync().WaitAsync(cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Writes the key in the form of a key file, which <c>UseEd25519(path)</c> of the package <c>Scuttlegen.Ed25519</c> reads. Whoever has
    /// this text can write in this peer's name.
    /// </summary>
    /// <exception cref="ObjectDisposedException">The key was disposed.</exception>
    public string ToKeyFile() => KeyFile.Write(Secret);

    /// <summary>Wipes the key from memory. It stays in the browser's database.</summary>
    public void Dispose()
    {
        _isDisposed = true;
        CryptographicOperations.ZeroMemory(_secret);
    }

    /// <summary>The peer's id; nothing of the key.</summary>
    public override string ToString() => Peer.ToString();

    /// <inheritdoc cref="People.IRenewableSigner.Renew"/>
    internal BrowserKey Renew(ReadOnlySpan<byte> salt)
    {
        byte[] input = [.. Secret[..KeyFile.SeedSize], .. salt];
        var seed = SHA256.HashData(input);
        CryptographicOperations.ZeroMemory(input);
        return Create(seed);
    }

    private static PlatformNotSupportedException NotInBrowser() =>
        new("BrowserKey works only in a page in a browser. Elsewhere, use UseEd25519 of the package Scuttlegen.Ed25519.");

    private static BrowserKey Parse(string keyFile)
    {
        var (seed, peer) = KeyFile.Read(keyFile);
        var key = Create(seed);
        if (key.Peer == peer) return key;
        key.Dispose();
        throw KeyFile.Damaged();
    }

    /// <summary>Computes the key of a seed, and wipes the seed.</summary>
    private static BrowserKey Create(byte[] seed)
    {
        var secret = new byte[Sodium.SecretKeySize];
        Sodium.Expand(seed, secret);
        CryptographicOperations.ZeroMemory(seed);
        return new BrowserKey(secret);
    }
}
