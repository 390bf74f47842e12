using Microsoft.JSInterop;

namespace Scuttlegen.Blazor;

/// <summary>The user of this browser, in <c>localStorage</c>, so that all tabs and a start without the server know it.</summary>
/// <param name="browser">The page.</param>
/// <param name="key">The name of the item with the user's id. Two further items begin with it.</param>
internal sealed class RememberedUser(IJSRuntime browser, string key)
{
    /// <summary>The last user, unless that user has signed out.</summary>
    public Item Last { get; } = new(browser, key);

    /// <summary>A last user whose sign-in has ended. The rooms stay, but do not open before the next sign-in.</summary>
    public Item Expired { get; } = new(browser, $"{key}.expired");

    /// <summary>A user who has signed out here, and whose sign-in the server may not have ended yet.</summary>
    public Item Leaving { get; } = new(browser, $"{key}.leaving");

    public sealed class Item(IJSRuntime browser, string name)
    {
        public ValueTask<string?> ReadAsync() => browser.InvokeAsync<string?>("localStorage.getItem", name);

        public ValueTask WriteAsync(string? user) => user is null
            ? browser.InvokeVoidAsync("localStorage.removeItem", name)
            : browser.InvokeVoidAsync("localStorage.setItem", name, user);
    }
}
