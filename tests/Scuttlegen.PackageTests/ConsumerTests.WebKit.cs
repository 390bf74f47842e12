namespace Scuttlegen.PackageTests;

/// <content>The template <c>offline</c> in WebKit, whose Back button restores pages from memory.</content>
public sealed partial class ConsumerTests
{
    [Fact]
    public async Task In_WebKit_the_Back_button_undoes_neither_a_sign_in_nor_a_sign_out()
    {
        await using var tab = await WebKit.StartAsync();
        await using var site = await consumers.StartAsync("my-offline/my-offline");
        await tab.OpenAsync($"{site.Address}");
        await tab.ShowsAsync("You are not signed in.");

        // Otherwise it depends on the machine's load whether the next page starts before, during or after the worker's activation.
        await tab.WaitUntilAsync("(await navigator.serviceWorker.getRegistration())?.active?.state === 'activated'");
        await SignInAsync(Click("Sign in"));
        await tab.RunAsync($$"""
            Object.assign(document.querySelector('input'), { value: 'Tea' }).dispatchEvent(new Event('change', { bubbles: true }));
            {{Click("Add")}};
            """);
        await tab.ShowsAsync("Tea for Ann");
        await WaitUntilSyncedAsync();
        await tab.LeaveAsync("history.go(-2)");
        await tab.ShowsAsync("Tea for Ann");

        Assert.DoesNotContain("Sign in again", await tab.RunAsync("return document.body.innerText;"), StringComparison.Ordinal);
        await SignInAsync("location.href = 'sign-in'");
        await tab.RunAsync(Click("Sign out"));
        await tab.WaitUntilAsync("localStorage.length === 0");
        await tab.LeaveAsync("history.go(-2)");
        Assert.DoesNotContain("Tea", await tab.RunAsync("return document.body?.innerText;"), StringComparison.Ordinal);
        await tab.ShowsAsync("You are not signed in.");

        static string Click(string label) =>
            $"[...document.querySelectorAll('a, button')].find(element => element.textContent === '{label}').click()";

        async Task SignInAsync(string navigation)
        {
            await tab.LeaveAsync(navigation);
            await tab.LeaveAsync(Click("Ann"));
            await WaitUntilSyncedAsync();
        }

        Task WaitUntilSyncedAsync() =>
            tab.WaitUntilAsync("document.body.innerText.includes('Up to date') && !/pending/i.test(document.body.innerText)");
    }
}
