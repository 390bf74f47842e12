using System.Runtime.CompilerServices;

namespace Scuttlegen.Simulation.Host;

internal static class WorldExtensions
{
    private static readonly ConditionalWeakTable<World, StrongBox<int>> Days = [];

    extension(World world)
    {
        /// <summary>How many days all clocks have jumped ahead. No timer fires for them.</summary>
        public int SkippedDays
        {
            get => Days.GetOrCreateValue(world).Value;
            set => Days.GetOrCreateValue(world).Value = value;
        }
    }

    /// <summary>A job's call may fail, or die with its host.</summary>
    public static Task Unawaited(this World world, Task call)
    {
        _ = call.ContinueWith(ended => world.Trace($"  a call has ended: {ended.Exception?.Message}"), TaskScheduler.Default);
        return Task.CompletedTask;
    }

    public static T Any<T>(this World world, IReadOnlyList<T> items) => items[world.Random.Next(items.Count)];
}
