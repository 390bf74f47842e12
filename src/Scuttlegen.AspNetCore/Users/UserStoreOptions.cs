using System.Security.Claims;

namespace Scuttlegen.AspNetCore;

/// <summary>Says who has a store on the server, and how long it stays open.</summary>
public sealed record UserStoreOptions
{
    /// <summary>
    /// Returns the id of a user, which must never pass to another person; <see langword="null"/> for visitors who get no store. Default:
    /// the claim <see cref="ClaimTypes.NameIdentifier"/> of a user who is signed in. A user without that claim gets no store. Neither
    /// does one whose id is already in use with another issuer.
    /// </summary>
    public Func<ClaimsPrincipal, string?> FindUserId { get; init; } = FindNameIdentifier;

    /// <summary>
    /// How many users' stores may be open. If there are more users, those stores are closed first that nobody uses. If all are in use,
    /// nobody else gets one. Each holds its state and at least its recent updates in memory. Default 100; at least 1.
    /// </summary>
    public int MaxOpen { get; init; } = 100;

    /// <summary>
    /// How long a store stays open after its user has left. A user who follows a link, or loads a page again, then finds it open. Default
    /// 1 min; 0 to 1 day.
    /// </summary>
    public TimeSpan IdleTimeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Checks every option.</summary>
    /// <exception cref="ArgumentException">The value of an option is not allowed; the message names the option.</exception>
    internal void Validate()
    {
        ArgumentNullException.ThrowIfNull(FindUserId);
        ArgumentOutOfRangeException.ThrowIfLessThan(MaxOpen, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(IdleTimeout, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(IdleTimeout, TimeSpan.FromDays(1));
    }

    /// <summary>The issuer of a user's id; <see langword="null"/> if the application's own function tells its users apart.</summary>
    internal string? FindIssuer(ClaimsPrincipal user) =>
        FindUserId == FindNameIdentifier ? user.FindFirst(ClaimTypes.NameIdentifier)?.Issuer : null;

    // Earlier releases took the name instead of another claim. Choosing one here would give their users new, empty stores.
    private static string? FindNameIdentifier(ClaimsPrincipal user)
    {
        if (user.Identity?.IsAuthenticated != true) return null;
        return user.FindFirstValue(ClaimTypes.NameIdentifier) ?? throw new InvalidOperationException(
            "The user has no claim ClaimTypes.NameIdentifier, so pass AddUserStores a function for the id: "
            + "new UserStoreOptions { FindUserId = user => user.FindFirstValue(\"sub\") }. "
            + "If users have stores already, these are named after Identity.Name. Return that only if no two users can have one name. "
            + "Otherwise rename their files to the StoreUser.FileName of the new id.");
    }
}
