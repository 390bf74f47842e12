using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Scuttlegen.Gossip;

/// <summary>
/// Remembers which peers have proved that they receive what is sent to their address. A frame can name any sender, and answers may be long.
/// So an attacker could make this peer flood another one with answers. To prevent that, each peer sends a token to the address of every
/// other one, and answers only requests that show this token by repeating it (as QUIC validates addresses: RFC 9000 §8). A token is a MAC
/// of the address, so nothing has to be kept for peers that never answer.
/// </summary>
internal sealed class Addresses
{
    // If a storage was copied, several processes may use the same address. Each of them gives this peer a different token in its greetings.
    // If this many greetings in a row repeat one token, this peer assumes that the other processes have stopped.
    private const int GreetingsUntilAlone = 4;

    // Each pull is sent once for each token, so this bounds what an address can make this peer send.
    private const int MaxTokens = 4;

    private readonly byte[] _secret;
    private readonly int _capacity;
    private readonly Random _random;
    private readonly Dictionary<Source, Given> _tokens = [];

    /// <param name="secret">The key of the MAC. It must be random, and drawn again each time a store is opened.</param>
    /// <param name="capacity">
    /// The most addresses that are remembered. If there is no room for a new one, a random one is forgotten, and has to be greeted again.
    /// </param>
    /// <param name="random">Chooses the address to forget.</param>
    public Addresses(byte[] secret, int capacity, Random random) => (_secret, _capacity, _random) = (secret, capacity, random);

    /// <summary>The token that this peer gives to an address. A peer's address is its source.</summary>
    public ulong TokenFor(Source peer)
    {
        Span<byte> address = stackalloc byte[Source.Size], mac = stackalloc byte[HMACSHA256.HashSizeInBytes];
        peer.CopyTo(address);
        HMACSHA256.HashData(_secret, address, mac);
        return BinaryPrimitives.ReadUInt64BigEndian(mac);
    }

    /// <summary>
    /// Creates an unpredictable id for a pull or a comparison, so that only the peer that is asked can answer. <paramref name="count"/>
    /// must differ for each request.
    /// </summary>
    public uint CreateRequestId(uint count)
    {
        Span<byte> input = stackalloc byte[sizeof(uint)], mac = stackalloc byte[HMACSHA256.HashSizeInBytes];
        BinaryPrimitives.WriteUInt32BigEndian(input, count);
        HMACSHA256.HashData(_secret, input, mac);
        return BinaryPrimitives.ReadUInt32BigEndian(mac);
    }

    /// <summary>
    /// The token that an address gave to this peer; <see langword="null"/> if it gave none yet, or has not shown this peer's token. If
    /// several processes use the address, each call returns the token of a random one, so that a repeated request soon reaches each.
    /// </summary>
    public ulong? TokenFrom(Source peer) => TokensFrom(peer) switch
    {
        [] => null,
        [var only] => only,
        var several => several[_random.Next(several.Length)],
    };

    /// <summary>The token of each process that uses an address. There are several only if a storage was copied.</summary>
    public ReadOnlySpan<ulong> TokensFrom(Source peer) =>
        _tokens.TryGetValue(peer, out var given) ? given.Tokens.AsSpan(0, given.InUse) : [];

    /// <summary>
    /// Whether the peer at an address has shown this peer's token. It has then also given its own token, so this peer can ask it for
    /// something.
    /// </summary>
    public bool IsProven(Source peer) => _tokens.ContainsKey(peer);

    /// <summary>Whether a token shows that the peer at an address reads what is sent there.</summary>
    /// <param name="peer">The address.</param>
    /// <param name="shown">The token that it shows.</param>
    public bool IsProof(Source peer, ulong? shown) => shown == TokenFor(peer);

    /// <summary>Remembers the token that an address gave to this peer. The address must have shown this peer's token.</summary>
    /// <returns>Whether the token differs from the last one that the address gave.</returns>
    public bool Note(Source peer, ulong token)
    {
        if (!_tokens.TryGetValue(peer, out var given))
        {
            if (_tokens.Count >= _capacity) _tokens.Remove(_tokens.Keys.ElementAt(_random.Next(_tokens.Count)));
            given = new Given([], InUse: 1, Repeated: 0);
        }

        var age = Array.IndexOf(given.Tokens, token);
        if (age == 0)
        {
            var repeated = given.Repeated + 1;
            _tokens[peer] = repeated < GreetingsUntilAlone ? given with { Repeated = repeated } : given with { InUse = 1 };
            return false;
        }

        // A store that was closed and opened again never gives a former token again. So if one comes back, its process has run beside those
        // that gave the later ones.
        ulong[] tokens = [token, .. given.Tokens.Where(other => other != token).Take(MaxTokens - 1)];
        _tokens[peer] = new Given(tokens, Math.Max(given.InUse, age + 1), Repeated: 0);
        return true;
    }

    /// <summary>
    /// Forgets all tokens that other peers gave to this one. Call it when this peer changes its address, because they were given to the old
    /// one.
    /// </summary>
    public void Clear() => _tokens.Clear();

    /// <summary>The tokens that an address gave to this peer.</summary>
    /// <param name="Tokens">The last ones, the newest first.</param>
    /// <param name="InUse">How many of these belong to running processes.</param>
    /// <param name="Repeated">How often in a row the address has repeated the newest token.</param>
    private readonly record struct Given(ulong[] Tokens, int InUse, int Repeated);
}
