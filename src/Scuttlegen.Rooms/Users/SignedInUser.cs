using System.Globalization;
using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Scuttlegen.Wire;

namespace Scuttlegen.Rooms;

/// <summary>One sign-in of a user: a cookie or a token.</summary>
/// <param name="Person">The id of the user's person in all rooms.</param>
/// <param name="Claims">What <c>Authorize</c> gets.</param>
/// <param name="SignedInAt">When the user last proved who they are, if that is known.</param>
internal sealed record SignedInUser(PeerId Person, ClaimsPrincipal Claims, DateTimeOffset? SignedInAt = null)
{
    public const string NoId = "The host cannot tell who the user is. It needs an id from IdentifyUsers or, without that, "
        + "the claim 'sub' or ClaimTypes.NameIdentifier.";

    public const int FingerprintSize = 16;

    /// <summary>All persons of the user. There are several if the issuer has changed before the application said who is who.</summary>
    public IReadOnlyList<PeerId> Persons { get; init; } = [Person];

    /// <summary>The claims in the cookie or token. The application may have replaced them since.</summary>
    public ClaimsPrincipal Presented { get; } = Claims;

    /// <summary>When the cookie or token was issued or renewed, if that is known.</summary>
    public DateTimeOffset? IssuedAt { get; init; }

    /// <summary>The person for the issuer and the value of a user's id claim; <see langword="null"/> if there is no such claim.</summary>
    public static PeerId? PersonOf(ClaimsPrincipal user) => FindId(user) is { Value.Length: > 0 } id ? PersonOf(id.Issuer, id.Value) : null;

    public static PeerId PersonOf(string issuer, string id)
    {
        var writer = new CborWriter(new byte[32 + CborSize.OfText(issuer) + CborSize.OfText(id)]);
        writer.WriteArrayHeader(3);
        writer.WriteString("scuttlegen person 1");
        writer.WriteString(issuer);
        writer.WriteString(id);
        return new PeerId(SHA256.HashData(writer.Written));
    }

    public static Claim? FindId(ClaimsPrincipal user) => user.FindFirst(ClaimTypes.NameIdentifier) ?? user.FindFirst("sub");

    public static bool IsSignedIn(ClaimsPrincipal user) => user.Identities.Any(static identity => identity.IsAuthenticated);

    public static async Task<SignedInUser> ReadAsync(HttpContext context, PeerId person)
    {
        // A renewal changes when a token was issued, so the claim auth_time comes first.
        var user = context.User;
        var tickets = await SignInTimes.FindPropertiesAsync(context).ConfigureAwait(false);
        var signedInAt = FindTime(user, "auth_time") ?? FindTime(user, "iat") ?? Earliest(SignInTimes.Of);
        var issuedAt = FindTime(user, "iat") ?? Earliest(static ticket => ticket?.IssuedUtc) ?? signedInAt;
        return new SignedInUser(person, user, signedInAt) { IssuedAt = issuedAt };

        // An unknown time sorts first.
        DateTimeOffset? Earliest(Func<AuthenticationProperties?, DateTimeOffset?> time) => tickets.Select(time).Order().FirstOrDefault();
    }

    public static SignedInUser FromBytes(PeerId person, byte[] claims) => new(person, Decode(claims));

    public static ClaimsPrincipal Decode(byte[] claims)
    {
        using var reader = new BinaryReader(new MemoryStream(claims));
        return new ClaimsPrincipal(reader);
    }

    /// <summary>Encodes claims, but not the token that an identity may hold.</summary>
    public static byte[] Encode(ClaimsPrincipal user)
    {
        var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        var identities = user.Identities.Select(static identity =>
            new ClaimsIdentity(identity.Claims, identity.AuthenticationType, identity.NameClaimType, identity.RoleClaimType));
        new ClaimsPrincipal(identities).WriteTo(writer);
        return bytes.ToArray();
    }

    public byte[] ClaimsToBytes() => Encode(Claims);

    /// <summary>Stays the same if a renewal only copies the claims. Identity reads them again, so its renewals differ.</summary>
    public byte[] ComputeFingerprint()
    {
        var time = (IdentityCheck.IsCookie(Presented) ? IssuedAt : SignedInAt)?.ToUnixTimeSeconds();
        return SHA256.HashData([.. Encode(Presented), .. Encoding.ASCII.GetBytes($"{time}")])[..FingerprintSize];
    }

    private static DateTimeOffset? FindTime(ClaimsPrincipal user, string claim) =>
        uint.TryParse(user.FindFirst(claim)?.Value, CultureInfo.InvariantCulture, out var seconds)
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;
}
