using System.Buffers.Text;
using System.Text.Json;
using NATS.Client.Core;
using NATS.NKeys;

namespace Scuttlegen.Nats;

/// <summary>Checks what a peer signs in with before it connects, and describes it without secrets when a server refuses it.</summary>
internal static class NatsCredentials
{
    private const int UserKeyLength = 56;
    private const int SeedLength = 58;

    /// <summary>Refuses what no server could accept. If a seed is given alone, adds its public key.</summary>
    /// <exception cref="ArgumentException">
    /// The credentials contradict themselves or are malformed; the message repeats no secret.
    /// </exception>
    public static NatsAuthOpts Complete(NatsAuthOpts given, string option)
    {
        if (Is(given.Password) && !Is(given.Username))
            throw Invalid(option, $"{nameof(given.Password)} together with {nameof(given.Username)}; it had none");
        if (!Is(given.Seed))
        {
            if (Is(given.NKey) && !Is(given.Jwt))
            {
                throw Invalid(
                    option, $"{nameof(given.NKey)} together with its {nameof(given.Seed)}, which signs what the server asks; it had none");
            }
            return given;
        }

        var publicKey = PublicKeyOf(given.Seed!, option);
        if (!Is(given.NKey)) return Is(given.Jwt) ? given : given with { NKey = publicKey };
        if (given.NKey != publicKey)
            throw Invalid(option, $"the {nameof(given.NKey)} that belongs to {nameof(given.Seed)}, {publicKey}; it was another");
        return given;
    }

    /// <summary>Adds the user and password, or the token, that an address contains. Those in the options take precedence.</summary>
    public static NatsAuthOpts SignInBy(Uri address, NatsAuthOpts given)
    {
        if (Is(given.Username) || Is(given.Password) || Is(given.Token) || address.UserInfo.Length == 0) return given;
        var parts = address.UserInfo.Split(':', 2);
        var (user, password) = (Uri.UnescapeDataString(parts[0]), Uri.UnescapeDataString(parts.Length == 2 ? parts[1] : ""));
        return password.Length == 0 ? given with { Token = user } : given with { Username = user, Password = password };
    }

    /// <summary>Refuses certificates that the client could not use.</summary>
    /// <exception cref="ArgumentException">A part is missing, or is there twice.</exception>
    public static void Check(NatsTlsOpts given, string option)
    {
        if (Is(given.CertFile) != Is(given.KeyFile))
            throw Invalid(option, $"{nameof(given.CertFile)} and {nameof(given.KeyFile)} together; it had only one of them");
        if (Is(given.CertFile) && Is(given.CertBundleFile))
            throw Invalid(option, $"either {nameof(given.CertFile)} or {nameof(given.CertBundleFile)}; it had both");
    }

    /// <summary>Describes the credentials by user name, public key or file, in the order in which the client prefers them.</summary>
    public static string Describe(NatsOpts client)
    {
        var given = client.AuthOpts;
        if (given.AuthCredCallback is not null) return "the credentials of " + nameof(given.AuthCredCallback);
        if (Is(given.Creds)) return "the given credentials";
        if (Is(given.CredsFile)) return $"the credentials file {given.CredsFile}";
        if (Is(given.NKeyFile)) return $"the NKey in {given.NKeyFile}";
        if (Is(given.Jwt)) return DescribeJwt(given.Jwt!);
        if (Is(given.NKey)) return $"the NKey {given.NKey}";
        if (Is(given.Username)) return DescribeUser(given.Username!);
        if (Is(given.Token)) return "the token";
        var inAddress = client.Url.Split(',')
            .Select(address => NatsAddress.TryParse(address, out var parsed) ? parsed.UserInfo : "")
            .FirstOrDefault(static info => info.Length > 0);
        if (inAddress is null)
        {
            return HasCertificate(client.TlsOpts)
                ? $"the certificate {client.TlsOpts.CertFile ?? client.TlsOpts.CertBundleFile}"
                : "a peer without credentials";
        }

        // Without a colon it is a token, which must not be shown.
        var colon = inAddress.IndexOf(':', StringComparison.Ordinal);
        return colon < 0 ? "the token" : DescribeUser(Uri.UnescapeDataString(inAddress[..colon]));
    }

    /// <summary>The certificate that this peer shows to a server that asks for one.</summary>
    public static string DescribeCertificate(NatsTlsOpts given) =>
        HasCertificate(given) ? $"the one in {given.CertFile ?? given.CertBundleFile}"
        : given.ConfigureClientAuthentication is null ? "none"
        : $"what {nameof(given.ConfigureClientAuthentication)} says";

    /// <summary>What a server's certificate must name, and whom it must come from.</summary>
    /// <param name="given">The options that were used.</param>
    /// <param name="name">The host that it must name, if that is not the one in the address.</param>
    public static string DescribeTrust(NatsTlsOpts given, string? name)
    {
        var authority = Is(given.CaFile) ? $"in {given.CaFile}" : "that the system trusts";
        return $"which must name {name ?? "the server as its address does"}, and come from an authority {authority}";
    }

    private static bool HasCertificate(NatsTlsOpts given) => Is(given.CertFile) || Is(given.CertBundleFile);

    private static string DescribeUser(string name) => $"the user {name} with this password";

    /// <summary>
    /// A JWT contains its holder's public key. The claims are read only for messages, so anything unexpected in them is ignored.
    /// </summary>
    private static string DescribeJwt(string jwt)
    {
        var parts = jwt.Split('.');
        if (parts.Length == 3 && Base64Url.IsValid(parts[1]))
        {
            try
            {
                using var claims = JsonDocument.Parse(Base64Url.DecodeFromChars(parts[1]));
                if (claims.RootElement.ValueKind == JsonValueKind.Object
                    && claims.RootElement.TryGetProperty("sub", out var subject)
                    && subject.ValueKind == JsonValueKind.String
                    && subject.GetString() is { Length: UserKeyLength } key)
                {
                    return $"the JWT of {key}";
                }
            }
            catch (JsonException)
            {
                // Not a JWT. The server will say so.
            }
        }

        return "the JWT";
    }

    private static string PublicKeyOf(string seed, string option)
    {
        const string takes = "a user's NKey seed as Seed: 58 letters and digits that begin with SU";
        if (seed.Length != SeedLength) throw Invalid(option, $"{takes}; it had {seed.Length} characters");
        string publicKey;
        string written;
        try
        {
            using var pair = KeyPair.FromSeed(seed);
            publicKey = pair.GetPublicKey();
            written = pair.GetSeed();
        }
        catch (Exception exception) when (exception is NKeysException or ArgumentException)
        {
            // Without the cause, whose text might contain the seed.
            throw Invalid(option, $"{takes}; it was something else, or was mistyped or cut");
        }

        // The library ignores the last two bits, so four last characters mean the same key to it. Other libraries refuse three of them.
        if (written != seed) throw Invalid(option, $"{takes}; its last character was mistyped");
        if (publicKey[0] != 'U') throw Invalid(option, $"{takes}; it was the seed of {publicKey}, which is not a user's key");
        return publicKey;
    }

    private static bool Is(string? text) => !string.IsNullOrEmpty(text);

    private static ArgumentException Invalid(string option, string takes) => new($"{option} takes {takes}.", option);
}
