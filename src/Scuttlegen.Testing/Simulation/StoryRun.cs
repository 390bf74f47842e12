using System.Collections.Immutable;

namespace Scuttlegen.Testing;

/// <summary>A story that has run.</summary>
/// <param name="Story">The steps that had an effect, up to the failure, with their actions.</param>
/// <param name="Network">The network after the last step.</param>
/// <param name="Failure">What went wrong; <see langword="null"/> if nothing did.</param>
internal sealed record StoryRun(Story Story, NetworkRun Network, SimulationException? Failure)
{
    /// <summary>Runs a story.</summary>
    /// <param name="story">The story.</param>
    /// <param name="newest">The version of the application to which peers are upgraded.</param>
    /// <param name="old">The version with which some peers begin; <see langword="null"/> if there is only one.</param>
    /// <param name="options">Says whether reducers may throw.</param>
    public static StoryRun Of(Story story, ApplicationVersion newest, ApplicationVersion? old, SimulationOptions options)
    {
        var network = new NetworkRun(newest, story.Links) { AllowsExceptions = options.AllowsExceptions };
        var steps = ImmutableArray.CreateBuilder<StoryStep>(story.Steps.Length);
        SimulationException? failure = null;
        try
        {
            foreach (var isOld in story.Peers) network.AddPeer(isOld && old is not null ? old : newest);
            foreach (var planned in story.Steps)
            {
                if (planned.Prepare(network) is not { } step) continue;

                // If the step fails, it is the last one of the story.
                steps.Add(step);
                var applied = step.Apply(network);
                steps.RemoveAt(steps.Count - 1);
                if (applied is not null) steps.Add(applied);
            }
        }
        catch (SimulationException thrown)
        {
            failure = thrown;
        }

        return new StoryRun(story with { Steps = steps.ToImmutable() }, network, failure);
    }

    /// <summary>What has happened, for the result of the simulation.</summary>
    public SimulationResult Summarize()
    {
        var process = Network.Peers[0].Process!;
        var unapplied = process.Unapplied().Select(static updates => KeyValuePair.Create(updates.Cause.Message, (long)updates.Count));
        var seen = Network.Seen.Select(static seen => KeyValuePair.Create(seen.Key, (long)seen.Value));
        return new SimulationResult
        {
            Networks = 1,
            Updates = process.UpdateCount,
            Unapplied = SimulationResult.Counts.Add(SimulationResult.Counts.Empty, unapplied.Concat(Network.Refusals)),
            Events = SimulationResult.Counts.Add(SimulationResult.Counts.Empty, seen),
        };
    }
}
