using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// The starting point of a store with <see cref="AccessControl"/>: it says who owns the store. The store's id is a hash over its genesis
/// (<see cref="StoreId.Create(string, string, Genesis)"/>). So peers with a different genesis are in a different store, and nobody can
/// replace the owner.
/// </summary>
/// <remarks>
/// <para>
/// The owner creates the genesis once, and gives it to everybody who should take part: as text (<see cref="ToString"/>) or as
/// <see cref="Bytes"/>. It is an invitation. It is not secret, and it gives no rights: <see cref="AccessControl"/> decides what each peer
/// may do. As with any invitation, the people who receive it must make sure that it is for the store that they expect.
/// </para>
/// <para>
/// The bytes are the canonical CBOR of <c>["scuttlegen genesis 1", owner, nonce, name, default role]</c>. If the store begins with the
/// state of another one (<see cref="CreateFrom"/>), the array is <c>["scuttlegen genesis 2", owner, nonce, name, default role, state hash,
/// state length]</c>. The text is <c>scuttlegen:</c>, followed by the base64url form of these bytes and the first four bytes of their
/// SHA-256 hash, which reveal typing mistakes. Two objects are equal if their bytes are equal.
/// </para>
/// </remarks>
public sealed class Genesis : IEquatable<Genesis>, ISpanParsable<Genesis>
{
    /// <summary>The length of the nonce, in bytes.</summary>
    public const int NonceSize = 16;

    /// <summary>How many characters a name may have at most.</summary>
    public const int MaxNameLength = 64;

    private const string Format = "scuttlegen genesis 1";
    private const string FormatWithState = "scuttlegen genesis 2";
    private const int FormatLength = 20;

    // In UTF-8, a character takes up to 3 bytes.
    internal const int MaxBytes = FieldSize.Small
        + FieldSize.ShortStringHead + FormatLength
        + FieldSize.PeerId
        + FieldSize.Small + NonceSize
        + FieldSize.StringHead + (3 * MaxNameLength)
        + FieldSize.Small + FieldSize.Hash + FieldSize.UInt32; // the default role, and the state's hash and length

    private readonly byte[] _bytes;
    private readonly byte[] _nonce;

    private Genesis(PeerId owner, ReadOnlySpan<byte> nonce, string name, AccessRole defaultRole, (ChainHash Root, int Length)? beginning)
    {
        (Owner, Name, DefaultRole, _nonce, Beginning) = (owner, name, defaultRole, nonce.ToArray(), beginning);
        var writer = new CborWriter(stackalloc byte[MaxBytes]);
        writer.WriteArrayHeader(beginning is null ? 5 : 7);
        writer.WriteString(beginning is null ? Format : FormatWithState);
        writer.WritePeerId(owner);
        writer.WriteBytes(nonce);
        writer.WriteString(name);
        writer.WriteUInt32((uint)defaultRole);
        if (beginning is var (root, length))
        {
            writer.WriteHash(root);
            writer.WriteUInt32((uint)length);
        }

        _bytes = writer.Written.ToArray();
    }

    /// <summary>The first owner of the store, who has all rights from the beginning. This peer id is an Ed25519 public key.</summary>
    public PeerId Owner { get; }

    /// <summary><see cref="NonceSize"/> bytes that distinguish the stores of one owner.</summary>
    public ReadOnlyMemory<byte> Nonce => _nonce;

    /// <summary>A display name; at most <see cref="MaxNameLength"/> characters, and empty if there is none.</summary>
    public string Name { get; }

    /// <summary>The role of every peer to which no owner has given a role; never <see cref="AccessRole.Owner"/>.</summary>
    public AccessRole DefaultRole { get; }

    /// <summary>The hash and the length of the state with which the store begins; <see langword="null"/> if it begins empty.</summary>
    internal (ChainHash Root, int Length)? Beginning { get; }

    /// <summary>The canonical bytes, which <see cref="FromBytes"/> reads.</summary>
    public ReadOnlyMemory<byte> Bytes => _bytes;

    /// <summary>Creates the genesis of a new store.</summary>
    /// <param name="owner">The owner of the store: the peer id of a key that only the owner has.</param>
    /// <param name="name">A display name; at most <see cref="MaxNameLength"/> characters.</param>
    /// <param name="defaultRole">
    /// The role of every peer to which no owner has given a role. With <see cref="AccessRole.None"/> and <see cref="AccessRole.Reader"/>,
    /// only owners and the peers that they made writers can write. With <see cref="AccessRole.Writer"/>, everybody can write, and a peer
    /// whose access was revoked can return under a new key.
    /// </param>
    /// <param name="nonce">
    /// <see cref="NonceSize"/> bytes. The same arguments with the same nonce give the same store. If the nonce is empty, which is the
    /// default, it is drawn from a cryptographic random generator.
    /// </param>
    /// <exception cref="ArgumentException">
    /// <paramref name="owner"/> is the default value, which is not a key. Or <paramref name="name"/> is too long or holds a lone surrogate.
    /// Or <paramref name="nonce"/> is neither empty nor <see cref="NonceSize"/> bytes long.
    /// </exception>
    /// <exception cref="ArgumentNullException"><paramref name="name"/> is <see langword="null"/>.</exception>
    /// <exception cref="ArgumentOutOfRangeException">
    /// <paramref name="defaultRole"/> is <see cref="AccessRole.Owner"/>, or not a role.
    /// </exception>
    public static Genesis Create(
        PeerId owner, string name = "", AccessRole defaultRole = AccessRole.None, ReadOnlySpan<byte> nonce = default) =>
        Create(owner, name, defaultRole, nonce, beginning: null);

    /// <summary>Creates the genesis of a new store that begins with the state of another one.</summary>
    /// <remarks>
    /// Use this method if a store has no owner, or if the owner's key was lost or stolen. Take the state of the old store
    /// (<see cref="Store{TState}.ExportStateAsync(CancellationToken)"/>), and give the new genesis to everybody who is to
    /// take part. The roles in the old store's <see cref="AccessControl"/> are not taken over.
    /// </remarks>
    /// <param name="beginning">
    /// The state of the old store. Open the new store with this state (<see cref="StoreOptions.Beginning"/>) on at least one peer.
    /// </param>
    /// <param name="owner">The owner of the store: the peer id of a key that only the owner has.</param>
    /// <param name="name">A display name; at most <see cref="MaxNameLength"/> characters.</param>
    /// <param name="defaultRole">The role of every peer to which no owner has given a role.</param>
    /// <param name="nonce"><see cref="NonceSize"/> bytes; drawn from a cryptographic random generator if it is empty.</param>
    /// <exception cref="ArgumentException">As for <see cref="Create(PeerId, string, AccessRole, ReadOnlySpan{byte})"/>.</exception>
    /// <exception cref="ArgumentNullException">
    /// <paramref name="beginning"/> or <paramref name="name"/> is <see langword="null"/>.
    /// </exception>
    /// <exception cref="ArgumentOutOfRangeException">
    /// <paramref name="defaultRole"/> is <see cref="AccessRole.Owner"/>, or not a role.
    /// </exception>
    public static Genesis CreateFrom(
        StateSnapshot beginning,
        PeerId owner,
        string name = "",
        AccessRole defaultRole = AccessRole.None,
        ReadOnlySpan<byte> nonce = default)
    {
        ArgumentNullException.ThrowIfNull(beginning);
        return Create(owner, name, defaultRole, nonce, (beginning.Root, beginning.Bytes.Length));
    }

    private static Genesis Create(
        PeerId owner, string name, AccessRole defaultRole, ReadOnlySpan<byte> nonce, (ChainHash Root, int Length)? beginning)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (owner == default) throw new ArgumentException("The owner must be the peer id of a key, not the default value.", nameof(owner));
        if (!nonce.IsEmpty && nonce.Length != NonceSize)
            throw new ArgumentException($"The nonce must have {NonceSize} bytes, not {nonce.Length}.", nameof(nonce));
        if (name.Length > MaxNameLength)
            throw new ArgumentException($"A name has at most {MaxNameLength} characters, not {name.Length}.", nameof(name));
        if (defaultRole is not (AccessRole.None or AccessRole.Reader or AccessRole.Writer))
            throw new ArgumentOutOfRangeException(nameof(defaultRole), defaultRole, "The default role must be None, Reader or Writer.");
        try
        {
            return new Genesis(owner, nonce.IsEmpty ? RandomNumberGenerator.GetBytes(NonceSize) : nonce, name, defaultRole, beginning);
        }
        catch (WireFormatException invalidName)
        {
            throw new ArgumentException("The name holds a lone surrogate. Remove it.", nameof(name), invalidName);
        }
    }

    /// <summary>Reads a genesis from its bytes.</summary>
    /// <exception cref="WireFormatException">
    /// The bytes are not the canonical bytes of a genesis, or a newer version made them.
    /// </exception>
    public static Genesis FromBytes(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length > MaxBytes)
            throw new WireFormatException(WireFormatError.TooLarge, 0, $"A genesis has at most {MaxBytes} bytes, not {bytes.Length}");
        var reader = new CborReader(bytes);

        // A genesis has 7 fields if it names a state, otherwise 5. Read the number of fields twice: first to tell these two apart, then to
        // refuse any other number.
        var hasState = reader.ReadArrayHeader() == 7;
        reader = new CborReader(bytes);
        reader.ReadArrayHeader(hasState ? 7 : 5);
        var start = reader.Position;
        if (reader.ReadString() is var format && format != (hasState ? FormatWithState : Format))
            throw Refuse(start, $"The format is '{format}', but this version reads only '{Format}' and '{FormatWithState}'");
        start = reader.Position;
        var owner = reader.ReadPeerId();
        if (owner == default) throw Refuse(start, "The owner is 32 zero bytes, which is not a key");
        start = reader.Position;
        var nonce = reader.ReadBytes();
        if (nonce.Length != NonceSize) throw Refuse(start, $"A nonce has {NonceSize} bytes, not {nonce.Length}");
        start = reader.Position;
        var name = reader.ReadString();
        if (name.Length > MaxNameLength) throw Refuse(start, $"A name has at most {MaxNameLength} characters, not {name.Length}");
        var defaultRole = AccessRoles.Read(ref reader, AccessRole.Writer);
        (ChainHash Root, int Length)? beginning = hasState ? (reader.ReadHash(), SnapshotChunks.ReadLength(ref reader)) : null;
        reader.EnsureEnd();
        return new Genesis(owner, nonce, name, defaultRole, beginning);
    }

    /// <summary>
    /// Reads the text that <see cref="ToString"/> returns. It may be wrapped, and have other text around it, as in a mail or in the output
    /// of <c>scuttlegen genesis invite</c>.
    /// </summary>
    /// <exception cref="FormatException">The text holds no genesis, a damaged one, or several different ones.</exception>
    public static Genesis Parse(ReadOnlySpan<char> text) => GenesisText.FindAll(text) switch
    {
        [{ } genesis] => genesis,
        [_, _, ..] several when !several.Contains(null) => throw new FormatException(
            $"The text holds {several.Count} different invitations. Keep only the one that is meant."),
        _ => throw new FormatException(
            $"The text is not a valid invitation. Copy all of it, from '{GenesisText.Prefix}' on, without changes."),
    };

    static Genesis IParsable<Genesis>.Parse(string s, IFormatProvider? provider) => Parse(s);

    static Genesis ISpanParsable<Genesis>.Parse(ReadOnlySpan<char> s, IFormatProvider? provider) => Parse(s);

    static bool IParsable<Genesis>.TryParse(
        [NotNullWhen(true)] string? s, IFormatProvider? provider, [MaybeNullWhen(false)] out Genesis result) => TryParse(s, out result);

    static bool ISpanParsable<Genesis>.TryParse(
        ReadOnlySpan<char> s, IFormatProvider? provider, [MaybeNullWhen(false)] out Genesis result) => TryParse(s, out result);

    /// <inheritdoc cref="Parse(ReadOnlySpan{char})" path="/summary"/>
    /// <returns>Whether the text holds exactly one genesis.</returns>
    public static bool TryParse(ReadOnlySpan<char> text, [NotNullWhen(true)] out Genesis? result)
    {
        result = GenesisText.FindAll(text) is [var only] ? only : null;
        return result is not null;
    }

    /// <summary>
    /// The genesis as text, to be given to other people: <c>scuttlegen:</c>, followed by about 100 characters, or more if there is a name
    /// or the store begins with the state of another one. Each of these characters is a letter, a digit, <c>-</c> or <c>_</c>.
    /// </summary>
    public override string ToString() => GenesisText.Write(_bytes);

    /// <inheritdoc/>
    public bool Equals([NotNullWhen(true)] Genesis? other) => other is not null && _bytes.AsSpan().SequenceEqual(other._bytes);

    /// <inheritdoc/>
    public override bool Equals([NotNullWhen(true)] object? obj) => Equals(obj as Genesis);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Owner, BitConverter.ToUInt64(_nonce));

    private static WireFormatException Refuse(int offset, string detail) => new(WireFormatError.OutOfRange, offset, detail);
}
