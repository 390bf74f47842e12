using System.Collections.Immutable;
using System.Runtime.CompilerServices;

namespace Scuttlegen.Authority.Tests.Accidents;

[GossipAction]
public sealed partial record Moved(string Folder, string Into);

/// <summary>Does nothing in an empty drive.</summary>
[GossipAction]
public sealed partial record Underlined(int Width);

[GossipAction]
public sealed partial record Previewed(string Text);

/// <summary>Lets the reducer or the verifier call <see cref="Machine.Strain"/>.</summary>
[GossipAction]
public sealed partial record Strained(bool InVerifier = false);

[GossipAction]
public sealed partial record Created;

[GossipAction]
public sealed partial record Nulled;

[LocalAction]
public sealed record Browsed(string Folder);

public sealed record Trail(string Folders);

public sealed record Drive(ImmutableDictionary<string, string> Parents, string Last, [LocalSlice] Trail Trail)
{
    public static Drive Initial { get; } = new([], "", new Trail(""));
}

/// <summary>Stands for the limits of the machine on which a store was opened.</summary>
internal static class Machine
{
    private static readonly AsyncLocal<Action?> Current = new();

#pragma warning disable SCUT1016, SCUT2004 // It depends on the machine on purpose.
    [Deterministic]
    public static void Strain() => Current.Value?.Invoke();
#pragma warning restore SCUT1016, SCUT2004

    public static async Task<DriveStore> OpenAsync(Func<StoreOptions, StoreOptions> configure, Action strain)
    {
        Current.Value = strain;
        return await DriveStore.OpenAsync(o => WithClock(configure(o)), TestContext.Current.CancellationToken);

        StoreOptions WithClock(StoreOptions options) => options with { TimeProvider = new Clock(options.TimeProvider, strain) };
    }

    /// <summary>Returns the clock for several openings in one process.</summary>
    public static TimeProvider StartProcess(Action strain) => new Clock(TimeProvider.System, strain);

    /// <summary>The store's loop and jobs inherit no ambient value. They read the clock before they run reducers, so it sets one.</summary>
    private sealed class Clock(TimeProvider inner, Action strain) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => inner.GetUtcNow();

        public override long GetTimestamp()
        {
            // A test reads this clock through the store, and must not pass the value on to its other stores.
            if (TestContext.Current.Test is null) Current.Value = strain;
            return inner.GetTimestamp();
        }

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            inner.CreateTimer(callback, state, dueTime, period);
    }
}

public static class DriveRules
{
    [Reducer]
    public static Drive Move(Drive drive, Moved action)
    {
        var parents = drive.Parents.SetItem(action.Folder, action.Into);
        return drive with { Parents = parents, Last = PathOf(parents, action.Folder) };
    }

    [Reducer]
    public static Drive Underline(Drive drive, Underlined action) =>
        drive with { Last = drive.Parents.IsEmpty ? "" : new string('-', action.Width) };

    [Reducer]
    public static Drive Preview(Drive drive, Previewed action) =>
        drive with { Last = action.Text[..10], Parents = drive.Parents.SetItem(action.Text[..10], "").SetItem("é", "") };

    [Reducer]
    public static Drive Create(Drive drive, Created action, ReplayContext context) => drive with { Last = drive.Last + context.NewGuid() };

    [Reducer]
    public static Drive Null(Drive drive, Nulled action) => drive with { Last = null! };

    [Reducer]
    public static Trail Browse(Trail trail, Browsed action) => new(trail.Folders + action.Folder);

    [Reducer]
    public static Drive Strain(Drive drive, Strained action)
    {
        if (!action.InVerifier) Machine.Strain();
        return drive with { Last = "strained" };
    }

    [Verifier]
    public static bool Verify(Strained action, Update update)
    {
        if (action.InVerifier) Machine.Strain();
        return true;
    }

    private static string PathOf(ImmutableDictionary<string, string> parents, string folder)
    {
        RuntimeHelpers.EnsureSufficientExecutionStack();
        return parents.TryGetValue(folder, out var parent) ? PathOf(parents, parent) + "/" + folder : folder;
    }
}

[GossipStore(typeof(Drive), StateVersion = 1, HasAuthority = true, OrdersByClock = true)]
public sealed partial class DriveStore;

[GossipStore(typeof(Drive), StateVersion = 1, OrdersByClock = true)]
public sealed partial class PlainDriveStore;
