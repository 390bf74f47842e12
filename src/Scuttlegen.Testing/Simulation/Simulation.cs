using System.Runtime.ExceptionServices;

namespace Scuttlegen.Testing;

/// <summary>Tries an application in many networks, and reports the first failure with its shortest story.</summary>
/// <param name="newest">The version of the application to which peers are upgraded.</param>
/// <param name="old">The version with which some peers begin; <see langword="null"/> if there is only one.</param>
/// <param name="options">The sizes of the networks, and how they are run.</param>
internal sealed class Simulation(ApplicationVersion newest, ApplicationVersion? old, SimulationOptions options)
{
    private readonly Lock _gate = new();
    private SimulationResult _result = new();
    private (int Seed, StoryRun? Run, Exception? Thrown)? _failed;

    /// <exception cref="SimulationException">The application has failed.</exception>
    /// <exception cref="CutRefusedException">Peers are to cut their logs, but logs of this store cannot be cut.</exception>
    public SimulationResult Run(int seeds)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(seeds, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.MaxPeers, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.MaxActions, 1);
        if (options.CutsLogs) ThrowIfNeverCut();
        if (options.IsParallel) Parallel.For(0, seeds, (seed, loop) => RunSeed(options.FirstSeed + seed, loop.Break));
        else for (var seed = 0; seed < seeds && _failed is null; seed++) RunSeed(options.FirstSeed + seed, static () => { });

        if (_failed is not { } failed) return CheckedResult();
        if (failed.Thrown is not null) ExceptionDispatchInfo.Throw(failed.Thrown);
        throw Explain(failed.Seed, new Shrinker(RunShorter, failed.Run!, options.MaxShrinks).Shrink());
    }

    private SimulationResult CheckedResult()
    {
        if (_result.Updates > 0) return _result;
        throw new ArgumentException(
            $"The simulation has tested nothing, because no action was logged. Pass actions that work in the initial state.\n{_result}");
    }

    private void ThrowIfNeverCut()
    {
        var network = new NetworkRun(newest, new LinkFaults());
        network.Cut(network.AddPeer(newest), TimeSpan.Zero);
    }

    /// <summary>Runs one seed. If several fail, the lowest counts, so the report does not depend on the number of cores.</summary>
    private void RunSeed(int seed, Action stop)
    {
        StoryRun? run = null;
        Exception? thrown = null;
        SimulationResult? summary = null;
        try
        {
            run = StoryRun.Of(Story.Invent(seed, options, old is not null), newest, old, options);
            if (run.Failure is null) summary = run.Summarize();
        }
        catch (Exception exception)
        {
            thrown = exception;
        }

        lock (_gate)
        {
            if (summary is not null)
            {
                _result = _result.Add(summary);
                return;
            }

            if (_failed is not { } other || seed < other.Seed) _failed = (seed, run, thrown);
        }

        stop();
    }

    /// <summary>
    /// Runs a shorter story. Functions of the user may throw in states that they do not expect. Then the result is <see langword="null"/>.
    /// </summary>
    private StoryRun? RunShorter(Story story)
    {
        try
        {
            return StoryRun.Of(story, newest, old, options);
        }
        catch (Exception)
        {
            return null;
        }
    }

    private SimulationException Explain(int seed, StoryRun failed)
    {
        var story = failed.Story;
        var lines = story.Steps.Select(static step => $"  {step.Tell()}");
        return new SimulationException(failed.Failure!, seed, string.Join('\n', lines), StoryCode.Write(story, failed.Network, old));
    }
}
