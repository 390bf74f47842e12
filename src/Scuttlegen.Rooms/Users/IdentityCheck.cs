using System.Security.Claims;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Scuttlegen.Rooms;

/// <summary>
/// Compares a cookie of ASP.NET Core Identity with its user's record. Identity does that only during a request, and a WebSocket is one
/// request for days. Running the cookie's handler again would not do: its events may use up a refresh token, and the new cookie is lost.
/// </summary>
internal abstract class IdentityCheck
{
    public static bool IsCookie(ClaimsPrincipal user) =>
        user.Identities.Any(static identity => identity.AuthenticationType == IdentityConstants.ApplicationScheme);

    /// <returns>The check; <see langword="null"/> if Identity does not validate this sign-in either.</returns>
    public static IdentityCheck? For(ClaimsPrincipal user, IServiceProvider services)
    {
        if (!IsCookie(user)) return null;
        var stamp = services.GetRequiredService<IOptions<IdentityOptions>>().Value.ClaimsIdentity.SecurityStampClaimType;
        if (user.FindFirst(stamp) is null) return null;

        // Only the validator's type says which class the application has for its users.
        for (var type = services.GetService<ISecurityStampValidator>()?.GetType(); type is not null; type = type.BaseType)
        {
            if (type.IsGenericType && type.GetGenericTypeDefinition() == typeof(SecurityStampValidator<>))
                return (IdentityCheck)Activator.CreateInstance(typeof(Of<>).MakeGenericType(type.GenericTypeArguments))!;
        }

        return null;
    }

    /// <summary>Whether a connection may stay. If not, the device's next request is refused, or gets the present claims.</summary>
    /// <param name="user">The connection's user.</param>
    /// <param name="age">How long it has been open.</param>
    /// <param name="services">A new scope.</param>
    public abstract Task<bool> HoldsAsync(SignedInUser user, TimeSpan age, IServiceProvider services);

    private sealed class Of<TUser> : IdentityCheck
        where TUser : class
    {
        public override async Task<bool> HoldsAsync(SignedInUser user, TimeSpan age, IServiceProvider services)
        {
            var signIns = services.GetRequiredService<SignInManager<TUser>>();
            if (await signIns.ValidateSecurityStampAsync(user.Presented).ConfigureAwait(false) is not { } record) return false;
            if (age <= services.GetRequiredService<IOptions<SecurityStampValidatorOptions>>().Value.ValidationInterval) return true;
            return Compared(await signIns.CreateUserPrincipalAsync(record).ConfigureAwait(false)).SetEquals(Compared(user.Claims));
        }

        // A sign-in adds its method, which the record lacks.
        private static HashSet<(string, string)> Compared(ClaimsPrincipal user) =>
        [
            .. user.Claims.Where(static claim => claim.Type is not ("amr" or ClaimTypes.AuthenticationMethod))
                .Select(static claim => (claim.Type, claim.Value)),
        ];
    }
}
