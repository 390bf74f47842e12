using Microsoft.Extensions.Logging;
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
public sealed partial class JarStore;

/// <summary>A guard refuses actions of a program that has no subscriber of events.</summary>
public sealed class PrintedRefusalTests
{
    [Fact]
    public async Task The_guard_is_named_once()
    {
        using var output = new Lines();
        using var log = new LastResortLog(() => output);
        await using (var store = await JarStore.OpenAsync(o => o with { LoggerFactory = log }, TestContext.Current.CancellationToken))
        {
            for (var i = 0; i < 3; i++) store.DispatchUnchecked(new BiscuitTaken());
        }

        log.CreateLogger("Test").Log(LogLevel.Warning, 1, Lines.End, null, static (text, _) => text);
        await output.Ended.Task.WaitAsync(TestContext.Current.CancellationToken);
        Assert.Equal(1, output.ToString().AsSpan().Count("The guard 'Jar.HasBiscuits' refuses"));
    }

    [Fact]
    public async Task A_configured_logger_gets_each_refusal()
    {
        using var log = new LogRecorder();
        await using (var store = await JarStore.OpenAsync(o => o with { LoggerFactory = log }, TestContext.Current.CancellationToken))
        {
            for (var i = 0; i < 3; i++) store.DispatchUnchecked(new BiscuitTaken());
        }

        Assert.Equal(2, log.Count(LogLevel.Warning, "The guard 'Jar.HasBiscuits' refuses"));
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
