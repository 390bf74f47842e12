namespace Canvas.Tests;

public sealed class DrawingTogetherTests(Chromium chromium)
{
    [Fact]
    public async Task Two_browsers_show_the_same_picture_although_one_was_offline()
    {
        await using var user = await chromium.NewUserAsync();
        await using var otherUser = await chromium.NewUserAsync();
        await using var studio = new Studio();
        var (alice, bob) = (await studio.EnterAsync(user), await studio.EnterAsync(otherUser));
        await alice.Page.GetByLabel("Your name").FillAsync("Alice");
        await bob.Page.GetByLabel("Who else is here").GetByText("Alice").WaitForAsync();

        await Task.WhenAll(
            alice.DrawAsync("Red", (.1f, .1f), (.9f, .9f)),
            bob.DrawAsync("Blue", (.9f, .1f), (.1f, .9f)));
        await NatsServer.UntilAsync(() => alice.SeesTheSameAsAsync(bob));

        await bob.SeesHandAsync("Alice", .9f, .9f);
        await alice.SeesHandAsync("Guest", .1f, .9f);

        await bob.SeesStatusAsync("Connected");
        await bob.GoOfflineAsync();
        await Task.WhenAll(
            alice.DrawAsync("Green", (.5f, .05f), (.5f, .95f)),
            bob.DrawAsync("Orange", (.05f, .5f), (.95f, .5f)));
        await bob.SeesStatusAsync("Offline, 1 change unsent");
        await bob.Page.AssertAccessibleAsync();
        Assert.False(await alice.SeesTheSameAsAsync(bob));
        var onlyBobs = await bob.LookAsync();

        bob.GoOnline();
        await NatsServer.UntilAsync(() => alice.SeesTheSameAsAsync(bob));
        Assert.NotEqual(onlyBobs, await bob.LookAsync());

        // Only Bob's own stroke goes, although Alice's may be newer.
        var before = await alice.LookAsync();
        await bob.UndoAsync();
        await NatsServer.UntilAsync(async () =>
        {
            var now = await alice.LookAsync();
            return !now.SequenceEqual(before) && await alice.SeesTheSameAsAsync(bob);
        });
        await bob.RedoAsync();
        await NatsServer.UntilAsync(async () => Artist.AreAlike(before, await alice.LookAsync()) && await alice.SeesTheSameAsAsync(bob));

        await bob.SeesStatusAsync("Connected");
        await bob.IsKeptForOfflineAsync();
        await bob.GoOfflineAsync();
        studio.StopServer();
        await bob.ReloadAsync();
        await NatsServer.UntilAsync(() => alice.SeesTheSameAsAsync(bob));
        Assert.False(await bob.Page.GetByText("Something went wrong").IsVisibleAsync());
    }
}
