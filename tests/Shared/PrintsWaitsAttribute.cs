using System.Collections.Concurrent;
using System.Reflection;
using Xunit.v3;

[assembly: Scuttlegen.Tests.PrintsWaits]

namespace Scuttlegen.Tests;

/// <summary>Prints the waits of all stores shortly before a test would time out. Each test project compiles this file.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class PrintsWaitsAttribute : BeforeAfterTestAttribute
{
    private static readonly TimeSpan Delay = Eventually.Patience - TimeSpan.FromSeconds(5);

    private static readonly ConcurrentDictionary<IXunitTest, Timer> Timers = [];

    public override void Before(MethodInfo methodUnderTest, IXunitTest test)
    {
        StoreWaits.Watch();
        Timers[test] = new Timer(Print, test.TestDisplayName, Delay, Timeout.InfiniteTimeSpan);
    }

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (Timers.TryRemove(test, out var timer)) timer.Dispose();
    }

    private static void Print(object? test) =>
        Console.Error.WriteLine(string.Join("\n  ", [$"{test} is still running.", .. StoreWaits.Describe()]));
}
