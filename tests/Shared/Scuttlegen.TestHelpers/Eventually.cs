using System.Diagnostics;

namespace Scuttlegen.Tests;

/// <summary>Waits for a condition that other threads bring about.</summary>
internal static class Eventually
{
    // On a busy machine, a page of WebAssembly may take half a minute only to start.
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    // Most conditions hold by then. Asking for longer without a pause would take a core from the threads that are waited for.
    private static readonly TimeSpan WithoutPauses = TimeSpan.FromMilliseconds(1);

    public static async Task Holds(Func<bool> condition, Func<string>? describe = null)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(1));
        for (var waited = Stopwatch.StartNew(); !condition();)
        {
            Assert.True(waited.Elapsed < Patience, $"The condition did not hold within {Patience}. {describe?.Invoke()}");
            if (waited.Elapsed < WithoutPauses) await Task.Yield();
            else await timer.WaitForNextTickAsync();
        }
    }
}
