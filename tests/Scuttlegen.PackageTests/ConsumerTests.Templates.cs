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
        var total = kind switch { "worker" => 9, "offline" => 6, _ => 5 };
        Assert.Contains($"Total: {total}, Errors: 0, Failed: 0", run.Output, StringComparison.Ordinal);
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
        var files = manifest.Split("\"url\": \"").Skip(1).Select(static rest => rest.Split('"')[0]).ToList();
        Assert.Contains("index.html", files);
        Assert.Contains("_content/Scuttlegen.Browser/libsodium.wasm", files);
        foreach (var file in files.Append("service-worker.js"))
        {
            using var answer = await client.GetAsync(file, cancel);
            Assert.True(answer.IsSuccessStatusCode, $"{file}: {answer.StatusCode}");
        }
    }
}
