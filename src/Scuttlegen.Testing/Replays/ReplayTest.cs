using System.Reflection;
using Scuttlegen.Runtime;

namespace Scuttlegen.Testing;

/// <summary>Records the states of a log, or compares them with their recording.</summary>
internal sealed class ReplayTest(LogLocation location, StoreOptions options, bool mayRecord)
{
    // Large states get fewer ranges, so that hashing them takes about as long as replaying a million updates.
    private const int MaxRanges = 64;
    private const int MinRanges = 4;
    private const int ValuesToHash = 4_000_000;

    private const int MaxChangesShown = 20;

    private static readonly string[] BuildServerVariables = ["CI", "TF_BUILD", "JENKINS_URL", "TEAMCITY_VERSION"];

    public static bool IsBuildServer(Func<string, string?> readVariable) =>
        BuildServerVariables.Any(name => readVariable(name)?.ToUpperInvariant() is not (null or "" or "0" or "FALSE"));

    public void Run<TStore>()
    {
        var recording = File.Exists(location.Recording) ? Recording.Read(location.Recording) : null;
        var log = typeof(ReplayTest).GetMethod(nameof(Replay), BindingFlags.Instance | BindingFlags.NonPublic)!
            .MakeGenericMethod(typeof(TStore), Simulate.StateTypeOf<TStore>())
            .CreateDelegate<Func<Recording?, ReplayedLog>>(this)(recording);
        if (log is { Count: 0, Cut: 0 })
        {
            throw new InvalidOperationException(
                $"The log '{location.File}' holds no {(log.History.Count > 0 ? "confirmed " : "")}updates. "
                + "Copy one that your application has used, with its -wal file. If several stores share it, check the argument 'name'.");
        }

        if (recording is not null)
        {
            Compare(log, recording);
            return;
        }

        if (log.Cut == 0 && log.Skipped.Count == log.Count)
        {
            throw new InvalidOperationException(
                $"This build can read no update of the log '{location.File}'. It does not know the kind '{log.Skipped[0]}'. "
                + "Run the test with the released code, or copy a newer log.");
        }

        if (!mayRecord)
        {
            throw new InvalidOperationException(
                $"The recording '{location.Recording}' is missing, and none is written in CI. "
                + "Run this test with the released code on your own machine, or without the variable CI, and commit that file.");
        }

        recording = Record(log);
        recording.Write(location.Recording);
        var untested = log.Count == 0 ? " All updates are compacted, so only the snapshot is tested, and no reducer." : "";
        if (recording.UnknownKinds is { } kinds)
            untested = $" Updates of these kinds have no effect, because they are retired or unknown: {string.Join(", ", kinds)}.";
        throw new InvalidOperationException(
            $"Recorded the states of {log.Count} updates in '{location.Recording}'.{untested} "
            + "Nothing was compared yet. Run the test again, and commit that file.");
    }

    private ReplayedLog Replay<TStore, TState>(Recording? recording)
        where TStore : ITableSource<TState>
    {
        var table = TStore.CreateTable();
        List<string> skipped = [];
        var (history, cut) = TemporaryLog.Replay(location, table, options, MayBeUnknown);
        var localSlices = table.GetLocalSlices(table.InitialState).Select(static slice => slice.Key);
        return new ReplayedLog(history, cut, table.StateVersion, [.. localSlices]) { Skipped = skipped };

        // An update that was readable at the recording must stay readable.
        bool MayBeUnknown(string kind)
        {
            skipped.Add(kind);
            return recording is null || recording.UnknownKinds?.Contains(kind) == true;
        }
    }

    private static Recording Record(ReplayedLog log)
    {
        var recording = Recording.Begin(log.StateVersion, log.Cut);
        if (log.Skipped.Count > 0) recording.UnknownKinds = [.. log.Skipped.Distinct().Order(StringComparer.Ordinal)];
        var hasher = new StateHasher(new PairedLayout(recording, log.LocalSlices));
        var final = hasher.Hash(log.History.StateAfter(log.Count));
        var ranges = (int)Math.Clamp(ValuesToHash / hasher.Values, MinRanges, MaxRanges);
        var start = 0;
        foreach (var end in Enumerable.Range(0, ranges + 1).Select(range => (int)((long)log.Count * range / ranges)).Distinct())
        {
            var hashes = end == log.Count ? final : hasher.Hash(log.History.StateAfter(end));
            recording.States.Add(new RecordedState(end, log.HashLastStamp(end), log.HashStamps(start, end), hashes));
            start = end;
        }

        return recording;
    }

    private void Compare(ReplayedLog log, Recording recording)
    {
        var states = log.Locate(recording);
        if (states.Count == 0)
        {
            throw new InvalidOperationException(
                $"The log '{location.File}' does not begin with the recorded updates. "
                + "It is another log, has received late updates, or was compacted beyond them. "
                + $"Restore the recorded log, or delete '{location.Recording}' and run the test with the released code.");
        }

        var changes = FindChanges(log, recording, states).Take(MaxChangesShown).ToList();
        if (changes.Count == 0) return;
        List<string> lines = [$"This build computes other states from '{location.File}' than the recorded ones:", .. changes];
        if (log.Cut != recording.Cut) lines.Add("The log was compacted after the recording, so its snapshot may be the cause.");
        if (log.StateVersion != recording.StateVersion)
            lines.Add($"StateVersion was {recording.StateVersion}. Members that a migration gives another form are expected to differ.");
        lines.Add("To keep the past, restore the old behaviour, and give the new reducer or guard a Since with a new store Version.");
        lines.Add("If generated ids differ, restore the order and names of the draws, or a renamed reducer's name with [DrawsAs].");
        lines.Add($"If all these changes are intended, delete '{location.Recording}' and run the test again.");
        throw new SimulationException(SimulationFault.Upgrade, string.Join('\n', lines));
    }

    /// <summary>Goes on after the first change, so that an intended one does not hide a later accident.</summary>
    private static IEnumerable<string> FindChanges(ReplayedLog log, Recording recording, List<RecordedState> states)
    {
        var layout = new PairedLayout(recording, log.LocalSlices);
        var hasher = new StateHasher(layout);
        HashSet<string> reported = [];
        var start = 0;
        foreach (var state in states)
        {
            var hashes = hasher.Hash(log.History.StateAfter(state.Updates));
            foreach (var change in new ChangedMembers(layout, state.Hashes, hashes).Find().Where(reported.Add))
                yield return $"  {change}, first {log.Describe(start, state.Updates)}.";
            start = state.Updates;
        }
    }
}
