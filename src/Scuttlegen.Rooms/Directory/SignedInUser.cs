using System.Globalization;
using System.Security.Claims;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Scuttlegen.Wire;

namespace Scuttlegen.Rooms;

/// <summary>A user of the application.</summary>
/// <param name="Person">The id of the user's person in all rooms.</param>
/// <param name="Claims">What the application's authentication says about the user.</param>
/// <param name="SignedInAt">When the user last proved who they are, if that is known.</param>
internal sealed record SignedInUser(PeerId Person, ClaimsPrincipal Claims, DateTimeOffset? SignedInAt = null)
{
    public const string NoId = "The user has no claim 'sub' or ClaimTypes.NameIdentifier, so the host cannot tell who it is.";

    /// <summary>The id of a user's person; <see langword="null"/> if no claim identifies the user.</summary>
    public static PeerId? PersonOf(ClaimsPrincipal user)
    {
        if (FindId(user) is not { Value.Length: > 0 } id) return null;
        var writer = new CborWriter(new byte[32 + CborSize.OfText(id.Issuer) + CborSize.OfText(id.Value)]);
        writer.WriteArrayHeader(3);
        writer.WriteString("scuttlegen person 1");
        writer.WriteString(id.Issuer);
        writer.WriteString(id.Value);
        return new PeerId(SHA256.HashData(writer.Written));
    }

    public static Claim? FindId(ClaimsPrincipal user) => user.FindFirst(ClaimTypes.NameIdentifier) ?? user.FindFirst("sub");

    public static bool IsSignedIn(ClaimsPrincipal user) => user.Identities.Any(static identity => identity.IsAuthenticated);

    /// <summary>The user of a request; <see langword="null"/> if nobody is signed in, or no claim identifies the user.</summary>
    public static SignedInUser? Of(HttpContext context)
    {
        // A renewal changes when a token was issued, so the claim auth_time comes first.
        var user = context.User;
        var issued = SignInTimes.Of(context.Features.Get<IAuthenticateResultFeature>()?.AuthenticateResult?.Properties);
        return IsSignedIn(user) && PersonOf(user) is { } person
            ? new SignedInUser(person, user, FindTime(user, "auth_time") ?? FindTime(user, "iat") ?? issued)
            : null;
    }

    public static SignedInUser FromBytes(PeerId person, byte[] claims)
    {
        using var reader = new BinaryReader(new MemoryStream(claims));
        return new SignedInUser(person, new ClaimsPrincipal(reader));
    }

    /// <summary>Encodes the claims, but not the token that an identity may hold.</summary>
    public byte[] ClaimsToBytes()
    {
        var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        var identities = Claims.Identities.Select(static identity =>
            new ClaimsIdentity(identity.Claims, identity.AuthenticationType, identity.NameClaimType, identity.RoleClaimType));
        new ClaimsPrincipal(identities).WriteTo(writer);
        return bytes.ToArray();
    }

    private static DateTimeOffset? FindTime(ClaimsPrincipal user, string claim) =>
        uint.TryParse(user.FindFirst(claim)?.Value, CultureInfo.InvariantCulture, out var seconds)
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;
}
