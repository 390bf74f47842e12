using Scuttlegen.Tests;

namespace Scuttlegen.PackageTests;

/// <content>What <c>dotnet new scuttlegen</c> creates.</content>
public sealed partial class ConsumerTests
{
    public static TheoryData<string> Kinds => [.. Consumers.Kinds];

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task A_new_application_builds_without_warnings_and_passes_its_tests(string kind)
    {
        var (application, tests) = ($"my-{kind}/my-{kind}", $"my-{kind}/my-{kind}.Tests");
        Assert.Empty(new[] { application, $"{application}.Shared", $"{application}.Client", tests }.SelectMany(consumers.Diagnostics));
        Assert.True(consumers.IsBuilt(tests), consumers.Output);
        var run = await consumers.RunAsync(tests);
        Assert.True(run.ExitCode == 0, run.Output);
        var total = kind switch { "worker" => 11, "offline" => 6, _ => 5 };
        Assert.Contains($"Total: {total}, Errors: 0, Failed: 0", run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task A_new_application_has_a_README_that_says_how_to_run_test_and_deploy_it(string kind)
    {
        var readme = await consumers.ReadAsync($"my-{kind}", "README.md");
        string[] commands = [$"dotnet run --project my-{kind}", "dotnet test", $"dotnet publish my-{kind} -o publish"];
        Assert.All(commands, command => Assert.Contains($"\n{command}", readme, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("blazor")]
    [InlineData("offline")]
    public async Task A_new_page_has_a_favicon_and_a_place_for_errors(string kind)
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var site = await consumers.StartAsync($"my-{kind}/my-{kind}");
        using var client = new HttpClient { BaseAddress = site.Address };
        var page = await client.GetStringAsync("/", cancel);
        var icon = page.Split("<link rel=\"icon\" href=\"")[1].Split('"')[0];
        Assert.EndsWith(".svg", icon, StringComparison.Ordinal);
        Assert.StartsWith("<svg", await client.GetStringAsync(icon, cancel), StringComparison.Ordinal);
        Assert.Contains("id=\"blazor-error-ui\"", page, StringComparison.Ordinal);
    }

    /// <summary>The badge is green in the phase UpToDate, also if its text ends with "1 rejected".</summary>
    [Fact]
    public async Task A_new_offline_application_gives_its_badge_another_color_after_a_rejection()
    {
        const string Client = "my-offline/my-offline.Client";
        Assert.Contains("class=\"rejected\"", await consumers.ReadAsync(Client, "ListView.razor"), StringComparison.Ordinal);
        var styles = await consumers.ReadAsync(Client, "wwwroot/app.css");
        Assert.Contains("body:has(.rejected) .sync-indicator { background:", styles, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_owner_of_a_new_console_application_erases_an_item_from_the_logs_of_all_peers()
    {
        var data = consumers.FolderOf("my-console/my-console/data");
        await using var nats = await NatsServer.StartAsync("jetstream { store_dir: \".\" }");
        await using (var early = StartConsole("bob", nats.Url))
        {
            await early.SeesErrorAsync("copy data/invitation.txt from its owner");
            Assert.Equal(1, await early.ExitAsync());
        }

        await using var alice = StartConsole("alice", "--new", nats.Url);
        await alice.SeesAsync("To buy:");
        await using (var bob = StartConsole("bob", nats.Url))
        {
            foreach (var line in (string[])["medicine", "-medicine", "milk", "!"]) await bob.SayAsync(line);
            await bob.SeesErrorAsync("may cut it");
            await alice.SeesAsync("Purchases: 1. To buy: milk (1)");
            await LeaveAsync(bob);
        }

        Assert.Contains("medicine", ReadData("bob.db"), StringComparison.Ordinal);
        await alice.SayAsync("!");
        await alice.SeesAsync("Erased.");
        await using var returned = StartConsole("bob", nats.Url);
        await returned.SeesAsync("Purchases: 1. To buy: milk (1)");
        await Eventually.Holds(() => !ReadData("bob.db").Contains("medicine", StringComparison.Ordinal));
        await LeaveAsync(returned);
        await LeaveAsync(alice);
        Assert.All(Directory.GetFiles(data), file => Assert.DoesNotContain("medicine", ReadData(file), StringComparison.Ordinal));
        Assert.Contains("milk", ReadData("bob.db"), StringComparison.Ordinal);

        SampleProcess StartConsole(params string[] arguments) => consumers.StartProgram("my-console/my-console", arguments);

        string ReadData(string file)
        {
            var path = Path.GetFullPath(file, data);
            using var reader = new StreamReader(File.Open(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete));
            return reader.ReadToEnd();
        }

        static async Task LeaveAsync(SampleProcess peer)
        {
            peer.EndInput();
            Assert.Equal(0, await peer.ExitAsync());
        }
    }

    [Fact]
    public async Task A_new_server_creates_an_invitation_and_counts_purchases()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var site = await consumers.StartAsync("my-server/my-server");
        using var client = new HttpClient { BaseAddress = site.Address };
        using var bought = await client.DeleteAsync("/items/milk", cancel);
        Assert.Equal("1", await client.GetStringAsync("/purchases", cancel));
        Assert.Contains("/items/{name}", await client.GetStringAsync("/", cancel), StringComparison.Ordinal);
        Assert.StartsWith("scuttlegen:", await consumers.ReadAsync("my-server/my-server", "data/invitation.txt"), StringComparison.Ordinal);
    }

    /// <summary>Without its script, the page is shown, but its buttons do nothing.</summary>
    [Fact]
    public async Task A_new_Blazor_application_serves_its_script_under_dotnet_run()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var site = await consumers.StartAsync("my-blazor/my-blazor");
        using var client = new HttpClient { BaseAddress = site.Address };
        var script = (await client.GetStringAsync("/", cancel)).Split("<script src=\"")[1].Split('"')[0];
        Assert.Contains("Blazor", await client.GetStringAsync(script, cancel), StringComparison.Ordinal);
        Assert.StartsWith("scuttlegen:", await consumers.ReadAsync("my-blazor/my-blazor", "data/invitation.txt"), StringComparison.Ordinal);
    }

    /// <summary>If one of these files is missing, the service worker is not installed, and the app does not start offline.</summary>
    [Fact]
    public async Task A_new_offline_application_serves_all_files_that_its_service_worker_keeps()
    {
        QuickRun.LeaveOut("need npm");
        var cancel = TestContext.Current.CancellationToken;
        await using var site = await consumers.StartAsync("my-offline/my-offline");
        using var client = new HttpClient { BaseAddress = site.Address };
        Assert.Contains("service-worker.js", await client.GetStringAsync("/", cancel), StringComparison.Ordinal);
        var manifest = await client.GetStringAsync("service-worker-assets.js", cancel);
        var files = manifest.Split("\"url\": \"").Skip(1).Select(static rest => rest.Split('"')[0])
            .Where(static file => !file.EndsWith(".map", StringComparison.Ordinal)).ToList();
        Assert.Contains("index.html", files);
        Assert.Contains("_content/Scuttlegen.Browser/libsodium.wasm", files);
        foreach (var file in files.Append("service-worker.js"))
        {
            using var answer = await client.GetAsync(file, cancel);
            Assert.True(answer.IsSuccessStatusCode, $"{file}: {answer.StatusCode}");
        }
    }
}
