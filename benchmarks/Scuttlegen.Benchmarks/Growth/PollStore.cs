using Scuttlegen.Crdt;
using Scuttlegen.Runtime;

namespace Scuttlegen.Benchmarks.Growth;

public sealed record Voter(string Name);

[GossipAction]
public sealed partial record Voted(Voter Voter);

public sealed record Poll(GCounter Votes, ORSet<Voter> Present, LWWRegister<DateTimeOffset> LastVote);

/// <summary>A poll of CRDTs, in calls that earlier releases have too.</summary>
[GossipStore(typeof(Poll))]
public sealed partial class PollStore
{
    [Reducer]
    public static Poll Vote(Poll poll, Voted action, ReplayContext context) => poll with
    {
        Votes = poll.Votes.Increment(context.Source),
        Present = poll.Present.Add(action.Voter, Dot.From(context)),
        LastVote = poll.LastVote.Set(context.Timestamp, context),
    };

    internal static async ValueTask<PollStore> OpenSavingAsync(Func<StoreOptions, StoreOptions> configure) =>
        new(await OpenStore<Poll>.OpenAsync(new SavingTable(), configure, CancellationToken.None));

    /// <summary>Votes, and waits for the disk and the archive after each group of votes.</summary>
    internal async Task VoteAsync(int votes, int together, string name = "ann")
    {
        for (var i = 1; i <= votes; i++)
        {
            Dispatch(new Voted(new Voter(name)));
            if (i % together == 0 || i == votes) await FlushAsync();
        }
    }

    internal async Task WhenVotesAsync(int votes)
    {
        var arrived = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var subscription = Subscribe(poll => _ = poll.Votes.Value >= (ulong)votes && arrived.TrySetResult());
        if (State.Votes.Value < (ulong)votes) await arrived.Task;
    }

#pragma warning disable ScuttlegenGenerated // This table names its own rules, so that states are saved for them.
    private sealed class SavingTable : GossipTableCode
    {
        public override string Rules => nameof(Vote);
    }
}
