using Microsoft.Extensions.Logging;
using Scuttlegen.Runtime;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests.PrintedRefusals;

[GossipAction]
public sealed partial record BiscuitTaken;

public sealed record Jar(int Biscuits)
{
    public static Jar Initial { get; } = new(1);

    [Guard]
    public static bool HasBiscuits(Jar jar, BiscuitTaken action) => jar.Biscuits > 0;

    [Reducer]
    public static Jar Take(Jar jar, BiscuitTaken action) => new(jar.Biscuits - 1);
}

[GossipStore(typeof(Jar))]
public sealed partial class JarStore
{
    internal static async Task<JarStore> OpenAtAsync(int level, ILoggerFactory log, CancellationToken cancel) =>
        new(await OpenStore<Jar>.OpenAsync(new CheckedTable(level), options => options with { LoggerFactory = log }, cancel));

    // The generator writes this for ScuttlegenCheckLevel, which would hold for the whole project.
    private sealed class CheckedTable(int level) : GossipTableCode
    {
        public override int CheckLevel => level;
    }
}

/// <summary>A guard refuses actions of a program that has no subscriber of events.</summary>
public sealed class PrintedRefusalTests
{
    [Theory]
    [InlineData(6, 0)]
    [InlineData(7, 1)]
    public async Task The_guard_is_named_once_from_level_7_on(int level, int times)
    {
        using var output = new Lines();
        using var log = new LastResortLog(() => output);
        await using (var store = await JarStore.OpenAtAsync(level, log, TestContext.Current.CancellationToken))
        {
            for (var i = 0; i < 3; i++) store.Dispatch(new BiscuitTaken());
        }

        log.CreateLogger("Test").Log(LogLevel.Warning, 1, Lines.End, null, static (text, _) => text);
        await output.Ended.Task.WaitAsync(TestContext.Current.CancellationToken);
        Assert.Equal(times, output.ToString().AsSpan().Count("The guard 'Jar.HasBiscuits' refuses"));
    }

    [Theory]
    [InlineData(6, 0)]
    [InlineData(7, 2)]
    public async Task A_configured_logger_gets_each_refusal_from_level_7_on(int level, int times)
    {
        using var log = new LogRecorder();
        await using (var store = await JarStore.OpenAtAsync(level, log, TestContext.Current.CancellationToken))
        {
            for (var i = 0; i < 3; i++) store.Dispatch(new BiscuitTaken());
        }

        Assert.Equal(times, log.Count(LogLevel.Warning, "The guard 'Jar.HasBiscuits' refuses"));
    }

    private sealed class Lines : StringWriter
    {
        public const string End = "END";

        public TaskCompletionSource Ended { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override void WriteLine(string? value)
        {
            base.WriteLine(value);
            if (value!.EndsWith(End, StringComparison.Ordinal)) Ended.SetResult();
        }
    }
}
