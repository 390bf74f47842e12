namespace Scuttlegen.Testing;

/// <summary>
/// A simulated application has failed. The message holds the shortest story that was found, and the code of a test that repeats it.
/// </summary>
public sealed class SimulationException : Exception
{
    internal SimulationException(SimulationFault fault, string finding)
        : base(finding) => (Fault, Finding, Story, Code) = (fault, finding, "", "");

    internal SimulationException(SimulationException found, int seed, string story, string code)
        : base($"{found.Finding}\n\nThe shortest story found, from seed {seed}:\n{story}\n\nTo repeat it:\n{code}") =>
        (Fault, Finding, Story, Code) = (found.Fault, found.Finding, story, code);

    /// <summary>What is wrong.</summary>
    public SimulationFault Fault { get; }

    /// <summary>What is wrong, with the peers and values.</summary>
    public string Finding { get; }

    /// <summary>What has happened before, one step per line. Empty if a test has called the network itself.</summary>
    public string Story { get; }

    /// <summary>Statements that repeat the failure, for a test. Empty if a test has called the network itself.</summary>
    public string Code { get; }
}
