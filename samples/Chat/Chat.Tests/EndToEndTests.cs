using System.Text;
using Microsoft.Playwright;
using Scuttlegen;
using Scuttlegen.Attachments;
using Scuttlegen.Ed25519;
using Scuttlegen.Encryption;
using Scuttlegen.Tests;

namespace Chat.Tests;

/// <summary>Alice is in a browser and bob in a terminal. Eve knows the room, but not its key.</summary>
public sealed class EndToEndTests(Chromium chromium) : IDisposable
{
    // A GIF of one pixel, and a word that the server must not see.
    private static readonly byte[] Picture =
        [.. Convert.FromHexString("47494638396101000100800000000000ffffff2c00000000010001000002024401003b"), .. "tunnel"u8];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-chat-");

    [Fact]
    public async Task Two_people_talk_also_offline_and_nobody_else_reads_it()
    {
        await using var browser = await chromium.NewUserAsync();
        var oldRoom = await StoreAsEarlierServersDidAsync("from the old days");
        await using var server = SampleProcess.StartProject(
            "Chat/Chat.Server", "--urls", "http://127.0.0.1:0", "--folder", Folder("server"));
        var alice = await browser.NewPageAsync();
        await alice.GotoAsync(await server.ListensAsync());
        await alice.GetByRole(AriaRole.Main).GetByText("New room").ClickAsync();
        await alice.GetByLabel("What should the others call you?").FillAsync("alice");
        await alice.GetByText("Join").ClickAsync();
        await SayAsync(alice, "<script>hello</script>");

        await using var bob = SampleProcess.StartProject("Chat/Chat.Terminal", alice.Url, "--name", "bob", "--folder", Folder("bob"));
        await bob.SeesAsync("alice: <script>hello</script>");
        await bob.SayAsync("hello alice");
        await SeesAsync(alice, "hello alice");
        await alice.Locator(".present").GetByText("bob").WaitForAsync();
        var invitation = Invitation.Parse(alice.Url)!;
        Assert.Equal(2, await CountPeopleAsEarlierPagesDidAsync(invitation));

        await browser.SetOfflineAsync(true);
        await alice.GetByText("You are offline.").WaitForAsync();
        await SayAsync(alice, "in the tunnel");
        await alice.Locator(".message", new() { HasText = "in the tunnel" }).GetByText("not sent yet").WaitForAsync();
        await alice.Locator(".absent").GetByText("bob").WaitForAsync();
        await ShowAsync(alice, "<b>wall.gif", Picture);
        await alice.GetByAltText("<b>wall.gif").EvaluateAsync("image => image.decode()");
        await alice.AssertAccessibleAsync();
        await bob.SayAsync("where are you?");
        await bob.SayAsync("/edit where are you, alice?");

        await browser.SetOfflineAsync(false);
        await bob.SeesAsync("alice: <b>wall.gif (picture)");
        await SeesAsync(alice, "where are you, alice?");
        await alice.GetByText("not sent yet").First.WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await ExchangePicturesAsync(alice, invitation);

        await SayAsync(alice, "wrong room");
        await bob.SeesAsync("alice: wrong room");
        await alice.GetByText("Undo").ClickAsync();
        await SayAsync(alice, "sorry");
        await bob.SeesAsync("alice: sorry");

        var seenByAlice = await alice.Locator(".text").AllTextContentsAsync();
        Assert.Equal(9, seenByAlice.Count);
        Assert.Equal(seenByAlice, await ListAsync(bob));
        await alice.Locator(".absent").GetByText("bob").WaitForAsync();

        await ReadsNothingAsync(invitation, updates: 14);
        await HoldsAsync(Invitation.Parse($"{invitation.Server}{oldRoom}")!, "from the old days");
        server.Kill();
        await server.ExitAsync();
        Assert.All(Directory.EnumerateFiles(Folder("server"), "*", SearchOption.AllDirectories), HoldsNoPlainText);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static async Task SayAsync(IPage page, string text)
    {
        await page.GetByLabel("Message", new() { Exact = true }).FillAsync(text);
        await page.Keyboard.PressAsync("Enter");
        await SeesAsync(page, text);
    }

    private static Task ShowAsync(IPage page, string name, byte[] bytes) =>
        page.GetByLabel("Picture").SetInputFilesAsync(new FilePayload { Name = name, MimeType = "image/gif", Buffer = bytes });

    /// <summary>Carol has a program of her own. She gets alice's picture, and sends a good one and two that only seem to be.</summary>
    private static async Task ExchangePicturesAsync(IPage alice, Invitation invitation)
    {
        var (address, cancellationToken) = (invitation.Gossip.ToString(), TestContext.Current.CancellationToken);
        using var key = Ed25519Key.Create();
        using var roomKey = RoomKey.Import(invitation.Key.Span);
        await using var carol = await ChatStore.OpenAsync(
            o => (o with { Room = invitation.Room }).WithoutOwner().UseMemory()
                .UseEd25519(key).UseRoomKey(roomKey).UseWebSocket(address).UseAttachmentHost(address),
            cancellationToken);
        await Eventually.Holds(() => Pictures().Any());
        await using var wall = carol.Attachments.OpenRead(Pictures().Single());
        using var copy = new MemoryStream();
        await wall.CopyToAsync(copy, cancellationToken);
        Assert.Equal(Picture, copy.ToArray());

        var svg = "<svg xmlns='http://www.w3.org/2000/svg' onload='alert(1)'/>"u8.ToArray();
        foreach (var (name, bytes) in new[] { ("good.gif", Picture), ("cut.gif", Picture[..12]), ("drawing.svg", svg) })
            carol.Dispatch(new Shown(await carol.Attachments.AddAsync(new MemoryStream(bytes), cancellationToken), name));
        await alice.GetByAltText("good.gif").EvaluateAsync("image => image.decode()");
        await alice.GetByText("drawing.svg (1 kB)").ClickAsync();
        foreach (var name in (string[])["cut.gif", "drawing.svg"]) await alice.Locator($"a[download='{name}']").WaitForAsync();

        IEnumerable<Attachment> Pictures() => carol.State.Messages.Values.Select(message => message.Picture).OfType<Attachment>();
    }

    private static Task SeesAsync(IPage page, string text) => page.Locator(".text").GetByText(text, new() { Exact = true }).WaitForAsync();

    /// <summary>Lets the person in the terminal list the messages and leave.</summary>
    private static async Task<IEnumerable<string>> ListAsync(SampleProcess terminal)
    {
        var before = terminal.Output.Count;
        await terminal.SayAsync("/list");
        await terminal.SayAsync("/quit");
        Assert.Equal(0, await terminal.ExitAsync());
        return terminal.Output.Skip(before).Select(line => line.Split(": ", 2)[1].Split(" (")[0]);
    }

    private static async Task<int> CountPeopleAsEarlierPagesDidAsync(Invitation invitation)
    {
        using var http = new HttpClient { BaseAddress = invitation.Server };
        var people = await http.GetStringAsync($"/rooms/{invitation.Room}/people", TestContext.Current.CancellationToken);
        return people.Split('\n').Select(PeerId.Parse).Count();
    }

    /// <summary>Gets all updates of the room from the server, as anybody can who knows its id.</summary>
    private static async Task ReadsNothingAsync(Invitation invitation, int updates)
    {
        using var key = Ed25519Key.Create();
        await using var eve = await ChatStore.OpenAsync(
            o => (o with { Room = invitation.Room }).WithoutOwner().UseMemory()
                .UseEd25519(key).UseWebSocket(invitation.Gossip.ToString()),
            TestContext.Current.CancellationToken);
        await Eventually.Holds(() => eve.History.Count == updates);
        Assert.Equal(Room.Initial, eve.State);
    }

    /// <returns>The part of the room's link that begins with the <c>#</c>.</returns>
    private async Task<string> StoreAsEarlierServersDidAsync(string message)
    {
        var (invitation, folder) = (Invitation.ToNewRoom(new Uri("http://localhost")), Directory.CreateDirectory(Folder("server")));
        using var key = RoomKey.Import(invitation.Key.Span);
        await using var store = await ChatStore.OpenAsync(
            o => (o with { Room = invitation.Room })
                .WithoutOwner().UseEd25519($"{folder}/server.key").UseSqlite($"{folder}/{invitation.Room}.db").UseRoomKey(key),
            TestContext.Current.CancellationToken);
        store.Dispatch(new Said(message));
        return new Uri(invitation.ToString()).Fragment;
    }

    private static async Task HoldsAsync(Invitation invitation, string message)
    {
        using var key = Ed25519Key.Create();
        using var roomKey = RoomKey.Import(invitation.Key.Span);
        await using var member = await ChatStore.OpenAsync(
            o => (o with { Room = invitation.Room }).WithoutOwner().UseMemory()
                .UseEd25519(key).UseRoomKey(roomKey).UseWebSocket(invitation.Gossip.ToString()),
            TestContext.Current.CancellationToken);
        await Eventually.Holds(() => member.State.Messages.Values.Any(said => said.Text == message));
    }

    private static void HoldsNoPlainText(string file)
    {
        var content = File.ReadAllText(file, Encoding.Latin1);
        Assert.DoesNotContain("alice", content, StringComparison.Ordinal);
        Assert.DoesNotContain("tunnel", content, StringComparison.Ordinal);
    }

    private string Folder(string name) => Path.Combine(_folder.FullName, name);
}
