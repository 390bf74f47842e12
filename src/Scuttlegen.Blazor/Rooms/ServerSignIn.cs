using System.Security.Claims;
using Microsoft.AspNetCore.Components.Authorization;

namespace Scuttlegen.Blazor;

/// <summary>The application's own sign-in. Its functions may need the server, which may be away.</summary>
internal sealed class ServerSignIn(Func<CancellationToken, Task<string?>> findUser, Func<CancellationToken, Task>? end, TimeProvider time)
{
    private const int LongestId = 512;

    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(30);

    /// <summary>The id of the provider's user, from the claims that a host reads by default.</summary>
    public static async Task<string?> FindUserAsync(AuthenticationStateProvider provider)
    {
        var user = (await provider.GetAuthenticationStateAsync()).User;
        return user.Identity?.IsAuthenticated != true ? null
            : (user.FindFirst(ClaimTypes.NameIdentifier) ?? user.FindFirst("sub"))?.Value ?? throw new InvalidOperationException(
                "The user is signed in, but has neither the claim 'sub' nor ClaimTypes.NameIdentifier. Add one, or set FindUser.");
    }

    /// <returns>Whether the server has answered, and its user, if it has one.</returns>
    public async Task<(bool HasAnswered, string? User)> AskAsync()
    {
        string? user = null;
        var hasAnswered = await TryAsync(async token => user = await findUser(token));

        // A server that lacks the endpoint may answer with its start page.
        return user?.Length > LongestId || user?.AsSpan().ContainsAny('\n', '<') == true
            ? throw new InvalidOperationException("FindUser has returned a document, not a user's id. Check the address that it asks.")
            : (hasAnswered, user is "" ? null : user);
    }

    /// <returns>Whether the sign-in has ended.</returns>
    public Task<bool> TryEndAsync() => end is null ? Task.FromResult(false) : TryAsync(end);

    private async Task<bool> TryAsync(Func<CancellationToken, Task> call)
    {
        using var timeout = new CancellationTokenSource(Longest, time);
        try
        {
            var calling = call(timeout.Token);
            await calling.WaitAsync(timeout.Token);
            if (calling is not Task<HttpResponseMessage> request) return true;
            using var response = await request;
            return response.IsSuccessStatusCode;
        }
        catch (Exception away) when (away is HttpRequestException or OperationCanceledException)
        {
            // The caller goes on offline, and the sync status shows that.
            return false;
        }
    }
}
