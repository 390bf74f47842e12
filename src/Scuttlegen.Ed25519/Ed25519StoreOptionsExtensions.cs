using Scuttlegen.Ed25519;

namespace Scuttlegen;

/// <summary>
/// Configures <see cref="StoreOptions"/> to sign this peer's updates, and to take only updates that their authors have signed. This peer's <see cref="PeerId"/> is its public key, so nobody needs a
/// registry of keys.
/// </summary>
public static class Ed25519StoreOptionsExtensions
{
    /// <summary>
    /// Signs with the key of the user who runs the program, in the file <see cref="FileKeyStore.DefaultPath"/>. The key is created when a
    /// store first needs it.
    /// </summary>
    /// <param name="options">The store's options.</param>
    public static StoreOptions UseEd25519(this StoreOptions options) => options.UseEd25519(new FileKeyStore(FileKeyStore.DefaultPath));

    /// <summary>Signs with a key in a file, which is created when the store is first opened.</summary>
    /// <param name="options">The store's options.</param>
    /// <param name="path">The file, absolute or relative to the current folder of this moment. Who can read it can write in this peer's name.</param>
    /// <exception cref="ArgumentException"><paramref name="path"/> is empty, names a folder, or is no path.</exception>
    public static StoreOptions UseEd25519(this StoreOptions options, string path) => options.UseEd25519(new FileKeyStore(path));

    /// <summary>Signs with a key that is kept elsewhere.</summary>
    /// <param name="options">The store's options.</param>
    /// <param name="keys">Asked for the key when the store is opened. If it also implements <see cref="IHighWaterMarks"/>, the store keeps
    /// its marks there.</param>
    /// <exception cref="PlatformNotSupportedException">This is a page in a browser.</exception>
    public static StoreOptions UseEd25519(this StoreOptions options, IKeyStore keys)
    {
        ArgumentNullException.ThrowIfNull(keys);
        if (OperatingSystem.IsBrowser()) throw Ed25519Key.NotInBrowser();
        return options.UseSigner(_ => new Ed25519Signer(keys.LoadOrCreate(), ownsKey: true, keys as IHighWaterMarks));
    }

    /// <summary>Signs with <paramref name="key"/>. Several stores may share it. The caller disposes it after the stores.</summary>
    /// <param name="options">The store's options.</param>
    /// <param name="key">The key.</param>
    public static StoreOptions UseEd25519(this StoreOptions options, Ed25519Key key)
    {
        ArgumentNullException.ThrowIfNull(key);
        return options.UseSigner(_ => new Ed25519Signer(key, ownsKey: false));
    }

    /// <summary>
    /// Names the store's owner: sets <see cref="StoreOptions.Genesis"/> from a file, which the owner creates and other peers copy. Call it
    /// after <c>UseEd25519</c>.
    /// </summary>
    /// <remarks>
    /// <para>
    /// Only the owner can compact a signed log, or erase data from it. That also needs <c>StateVersion = 1</c> in <c>[GossipStore]</c>. A
    /// log that was written without an owner cannot get one.
    /// </para>
    /// <para>
    /// The same key always creates the same invitation, so the owner can recreate a lost file. For the same reason, deleting the log does
    /// not begin a new store: choose another <see cref="StoreOptions.Room"/> for that. Only the key in
    /// <see cref="FileKeyStore.DefaultPath"/> creates a random invitation, because all programs of a user share it. Keep a copy then.
    /// </para>
    /// <para>
    /// A created invitation has the default role <see cref="AccessRole.None"/>. If you add <see cref="AccessControl"/> to the state later,
    /// the updates that other peers have written lose their effect, unless they are compacted.
    /// </para>
    /// </remarks>
    /// <param name="options">The store's options.</param>
    /// <param name="path">The file, absolute or relative to the current folder. It is read during this call, and is not secret.</param>
    /// <param name="create">
    /// Whether a missing file is created, with this peer as the owner. The store writes it while it opens, once its log has accepted
    /// it. This call creates and disposes a signer, to get its key. Pass <see langword="true"/> on one peer only: each key begins a
    /// separate store. An existing file is always used as it is.
    /// </param>
    /// <exception cref="ArgumentException">
    /// The options have no signer yet, or have a genesis already. Or <paramref name="path"/> is empty, names a folder, or is no path.
    /// </exception>
    /// <exception cref="FileNotFoundException">The file is missing, and <paramref name="create"/> is <see langword="false"/>.</exception>
    /// <exception cref="InvalidDataException">The file holds no valid invitation. It is left unchanged.</exception>
    /// <exception cref="IOException">The file cannot be read, or the key cannot be read or created.</exception>
    /// <exception cref="UnauthorizedAccessException">The operating system refuses.</exception>
    public static StoreOptions UseInvitation(this StoreOptions options, string path, bool create = false)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentException.ThrowIfNullOrWhiteSpace(path);
        if (Path.EndsInDirectorySeparator(path) || Directory.Exists(path))
            throw new ArgumentException($"An invitation is kept in a file, not in a folder: '{path}'.", nameof(path));
        if (options.SignerFactory is not { } createSigner)
            throw new ArgumentException("The options have no signer yet. Call UseEd25519 before UseInvitation.", nameof(options));
        if (options.Genesis is not null)
            throw new ArgumentException("The options have a genesis already. Set Genesis or call UseInvitation, once.", nameof(options));

        var file = new InvitationFile(Path.GetFullPath(path));
        if (!create || File.Exists(path)) return options with { Genesis = file.Read() };

        using var signer = createSigner(options);
        var proposed = InvitationFile.Propose(signer);
        return options with { Genesis = proposed, GenesisAccepted = CreateFile };

        // Later options may have replaced the genesis.
        void CreateFile(Genesis accepted)
        {
            if (accepted.Equals(proposed)) file.Create(proposed);
        }
    }
}
