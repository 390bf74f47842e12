namespace Scuttlegen.Hosting;

/// <summary>Runs loops that end together.</summary>
internal static class Loops
{
    /// <summary>Runs loops until one ends. Then it stops the others, waits for them, and ends as the first one has.</summary>
    public static async Task RunTogetherAsync(IEnumerable<Func<CancellationToken, Task>> loops, CancellationToken stop)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task[] running = [.. loops.Select(loop => loop(ending.Token))];
        var first = await Task.WhenAny(running).ConfigureAwait(false);
        await ending.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await first.ConfigureAwait(false);
    }
}
