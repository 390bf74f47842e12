using System.Collections.Immutable;

namespace Scuttlegen.Testing;

/// <summary>Looks for the shortest story that still fails in the same way.</summary>
/// <param name="run">Runs a story; <see langword="null"/> if it cannot run.</param>
/// <param name="found">The story that has failed.</param>
/// <param name="budget">How many stories may be tried.</param>
internal sealed class Shrinker(Func<Story, StoryRun?> run, StoryRun found, int budget)
{
    private StoryRun _best = found;

    private Story Best => _best.Story;

    public StoryRun Shrink()
    {
        Story before;
        do
        {
            before = Best;
            TryQuietLinks();
            RemoveSteps();
            RemovePeers();
            SimplifySteps();
            SimplifyActions();
        }
        while (Best != before && budget > 0);

        return _best;
    }

    /// <summary>
    /// Keeps the story if it fails in the same way. The story that has run then replaces it: there, all actions are known.
    /// </summary>
    private bool Try(Story story)
    {
        if (budget-- <= 0) return false;

        // With other links a peer has another state, in which its old action may throw although its user would never dispatch it.
        if (_best.Failure!.Fault == SimulationFault.Exception) story = story with { Steps = WithoutActions(story.Steps) };
        var attempt = run(story);
        if (attempt?.Failure?.Fault != _best.Failure.Fault) return false;
        _best = attempt;
        return true;
    }

    /// <summary>
    /// Tries other steps. All actions are made again, from the states that peers now have: with the old ones, a peer might do what its user
    /// cannot do in that state.
    /// </summary>
    private bool TrySteps(IEnumerable<StoryStep> steps) => Try(Best with { Steps = WithoutActions(steps) });

    private static ImmutableArray<StoryStep> WithoutActions(IEnumerable<StoryStep> steps) =>
        [.. steps.Select(static step => step with { Action = null })];

    private void TryQuietLinks()
    {
        if (Best.Links == new LinkFaults() || Try(Best with { Links = new LinkFaults() })) return;
        Try(Best with { Links = Best.Links with { Loss = 0 } });
        Try(Best with { Links = Best.Links with { Duplication = 0 } });
        Try(Best with { Links = Best.Links with { MaxDelay = new LinkFaults().MaxDelay } });
    }

    private void RemoveSteps()
    {
        for (var size = Math.Max(1, Best.Steps.Length / 2); size > 0; size /= 2)
        {
            for (var end = Best.Steps.Length; end > 0; end = Math.Min(end - size, Best.Steps.Length))
            {
                var start = Math.Max(0, end - size);
                TrySteps(Best.Steps.RemoveRange(start, end - start));
            }
        }
    }

    /// <summary>Lets another peer do what a peer does, or leaves that out, so that one peer less is needed.</summary>
    private void RemovePeers()
    {
        for (var peer = Best.Peers.Length - 1; peer >= 0; peer--)
        {
            for (var heir = 0; heir <= Best.Peers.Length; heir++)
            {
                if (Best.Peers.Length == 1) return;
                if (heir != peer && TryRemovePeer(peer, heir)) break;
            }
        }
    }

    /// <param name="peer">The peer to remove.</param>
    /// <param name="heir">The peer that does what this one did. If there is no such peer, nobody does it.</param>
    private bool TryRemovePeer(int peer, int heir)
    {
        var steps = Best.Steps
            .Select(step => step.Peer == peer ? step with { Peer = heir } : step)
            .Where(step => step.Peer < Best.Peers.Length)
            .Select(step => step with { Peer = step.Peer > peer ? step.Peer - 1 : step.Peer, Action = null });
        return Try(Best with { Peers = Best.Peers.RemoveAt(peer), Steps = [.. steps] });
    }

    /// <summary>Lets the first peers do more, so that others can be removed, and rounds times.</summary>
    private void SimplifySteps()
    {
        for (var i = 0; i < Best.Steps.Length; i++)
        {
            for (var peer = 0; i < Best.Steps.Length && peer < Best.Steps[i].Peer; peer++)
            {
                if (TrySteps(Best.Steps.SetItem(i, Best.Steps[i] with { Peer = peer }))) break;
            }

            if (i < Best.Steps.Length && Best.Steps[i] is { Milliseconds: not (0 or 1000) } step)
                TrySteps(Best.Steps.SetItem(i, step with { Milliseconds = 1000 }));
        }
    }

    /// <summary>Makes simpler actions from smaller random numbers.</summary>
    private void SimplifyActions()
    {
        for (var i = 0; i < Best.Steps.Length; i++)
        {
            if (Best.Steps[i].Choices is not { Count: > 0 } all || all.All(static choice => choice == 0)) continue;
            if (Try(Best with { Steps = Best.Steps.SetItem(i, Best.Steps[i] with { Action = null, Choices = [] }) })) continue;
            for (var choice = 0; i < Best.Steps.Length && choice < Best.Steps[i].Choices?.Count; choice++)
            {
                foreach (var smaller in SmallerThan(Best.Steps[i].Choices![choice]))
                {
                    var step = Best.Steps[i];
                    IReadOnlyList<ulong> choices = [.. step.Choices!.Take(choice), smaller, .. step.Choices!.Skip(choice + 1)];
                    if (Try(Best with { Steps = Best.Steps.SetItem(i, step with { Action = null, Choices = choices }) })) break;
                }
            }
        }
    }

    private static IEnumerable<ulong> SmallerThan(ulong number)
    {
        for (var smaller = 0UL; smaller < number; smaller = number - ((number - smaller) / 2))
        {
            yield return smaller;
            if (number - smaller == 1) yield break;
        }
    }
}
