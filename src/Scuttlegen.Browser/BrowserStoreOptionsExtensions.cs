using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;
using Scuttlegen.Browser;

namespace Scuttlegen;

/// <summary>Configures <see cref="StoreOptions"/> for a store in a Blazor WebAssembly page.</summary>
public static class BrowserStoreOptionsExtensions
{
    /// <summary>
    /// Keeps the store in the browser's IndexedDB, so that it survives reloads and crashes. An update is durable as soon as
    /// <c>DispatchAsync</c> completes. Each store and each room needs a name of its own.
    /// </summary>
    /// <remarks>
    /// <para>
    /// All tabs share the log. Each writes under a source of its own, and shows and sends the updates of all. The databases in which
    /// versions up to 0.3.0 kept each tab move in at the first opening. Tabs of those versions then stop, and need a reload.
    /// </para>
    /// <para>
    /// Opening the store throws an <see cref="IndexedDbException"/> if the browser does not let the page keep data. It also asks for
    /// persistent storage, and logs a warning if the browser refuses.
    /// </para>
    /// </remarks>
    /// <param name="options">The store's options.</param>
    /// <param name="name">The name of the database. It is created if it is missing.</param>
    /// <exception cref="ArgumentException"><paramref name="name"/> is empty, or contains <c>#tab-</c>.</exception>
    /// <exception cref="PlatformNotSupportedException">This is not a page in a browser.</exception>
    public static StoreOptions UseIndexedDb(this StoreOptions options, string name)
    {
        CheckDatabase(name);
        return UseLog(options, name, "", movedFrom: name);
    }

    /// <summary>Keeps the store in an IndexedDB database that it shares with other stores, such as all rooms of a user.</summary>
    /// <inheritdoc cref="UseIndexedDb(StoreOptions, string)" path="/exception"/>
    /// <param name="options">The store's options.</param>
    /// <param name="database">The name of the database. It is created if it is missing.</param>
    /// <param name="name">The name of the store in the database. Each store and each room needs one of its own.</param>
    /// <param name="movedFrom">
    /// The name of the database that this store had for itself before, if any. Opening moves its content in, and deletes it.
    /// </param>
    public static StoreOptions UseIndexedDb(this StoreOptions options, string database, string name, string? movedFrom = null)
    {
        CheckDatabase(database);
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        if (movedFrom is not null) CheckDatabase(movedFrom);
        return UseLog(options, database, name, movedFrom);
    }

    /// <summary>
    /// Exchanges updates with the other tabs of this site, without a network. To use further media, combine them:
    /// <c>o.UseTransports(o => o.UseTabs(), o => o.UseWebSocket("wss://board.example/gossip"))</c>.
    /// </summary>
    /// <param name="options">The store's options.</param>
    /// <exception cref="PlatformNotSupportedException">This is not a page in a browser.</exception>
    public static StoreOptions UseTabs(this StoreOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (!OperatingSystem.IsBrowser()) throw new PlatformNotSupportedException("UseTabs works only in a page in a browser.");
        return options.UseTransport(static _ => new TabTransport());
    }

    /// <summary>
    /// Signs this peer's updates, and accepts only updates that their authors have signed, as <c>UseEd25519</c> does on other platforms.
    /// </summary>
    /// <param name="options">The store's options.</param>
    /// <param name="key">
    /// The key: <see cref="BrowserKey.LoadOrCreateAsync"/>. Several stores may share it. The caller disposes it after them.
    /// </param>
    public static StoreOptions UseBrowserKey(this StoreOptions options, BrowserKey key)
    {
        ArgumentNullException.ThrowIfNull(key);
        return options.UseSigner(_ => new BrowserSigner(key));
    }

    /// <summary>
    /// Encrypts this peer's updates, and decrypts those of the other members of the room, as <c>UseRoomKeys</c> does on other platforms.
    /// </summary>
    /// <param name="options">The store's options.</param>
    /// <param name="keys">The keys. Several stores may share them. The caller disposes them after the stores.</param>
    public static StoreOptions UseBrowserRoomKeys(this StoreOptions options, BrowserRoomKeys keys)
    {
        ArgumentNullException.ThrowIfNull(keys);
        return options.UseRoomCipher(_ => new BrowserRoomCipher(keys));
    }

    private static void CheckDatabase(string name, [CallerArgumentExpression(nameof(name))] string? paramName = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name, paramName);
        if (name.Contains("#tab-", StringComparison.Ordinal))
            throw new ArgumentException("Names with '#tab-' are for the databases of further tabs. Choose another one.", paramName);
    }

    private static StoreOptions UseLog(StoreOptions options, string database, string name, string? movedFrom)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (!OperatingSystem.IsBrowser())
        {
            throw new PlatformNotSupportedException(
                "UseIndexedDb works only in a page in a browser. Elsewhere, use UseSqlite of the package Scuttlegen.Sqlite.");
        }

        return options with
        {
            StorageFactory = o => new IndexedDbStorage(database, name, movedFrom, o.LoggerFactory.CreateLogger<IndexedDbStorage>()),
        };
    }
}
