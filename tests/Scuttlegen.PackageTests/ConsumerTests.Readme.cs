namespace Scuttlegen.PackageTests;

public sealed partial class ConsumerTests
{
    [Fact]
    public async Task The_example_of_the_readme_runs_as_one_file_and_its_reducers_are_checked()
    {
        Directory.CreateDirectory(consumers.FolderOf("poll"));
        await using var nats = await NatsServer.StartAsync("jetstream { store_dir: \".\" }");
        var path = Path.Combine(Packages.Metadatum("RepositoryRoot"), "README.md");
        var readme = await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken);
        var program = readme.Split("```csharp\n")[1].Split("```")[0].Replace("nats://127.0.0.1:4222", nats.Url, StringComparison.Ordinal);

        await consumers.WriteAsync("poll", "poll.cs", program);
        Assert.DoesNotContain("warning", await VoteAsync("Votes: 1"), StringComparison.Ordinal);

        var withClock = program.Replace("context.Timestamp", "DateTimeOffset.UtcNow", StringComparison.Ordinal);
        await consumers.WriteAsync("poll", "poll.cs", withClock);
        var refused = await consumers.RunUntilAsync("Votes: 2", "poll", "run", "poll.cs", "--", "ann");
        Assert.NotEqual(0, refused.ExitCode);
        Assert.Contains("error SCUT1001", refused.Output, StringComparison.Ordinal);

        async Task<string> VoteAsync(string count)
        {
            var run = await consumers.RunUntilAsync(count, "poll", "run", "poll.cs", "--", "ann");
            Assert.True(run.ExitCode == 0, run.Output);
            Assert.Contains(count, run.Output, StringComparison.Ordinal);
            return run.Output;
        }
    }
}
