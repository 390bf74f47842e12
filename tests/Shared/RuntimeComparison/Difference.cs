using RuntimeComparison.Harness;

namespace RuntimeComparison;

/// <summary>A case whose result on a platform is not the expected one.</summary>
internal sealed record Difference(Probe Probe, string Platform, string Inputs, string Expected, string Actual)
{
    /// <summary>Compares two lines of the <see cref="Recorder"/>.</summary>
    public static IEnumerable<Difference> Between(Probe probe, string platform, string expected, string actual) => expected == actual ? []
        : expected.Split('\t').Zip(actual.Split('\t')).Where(static pair => pair.First != pair.Second).Select(pair =>
            pair.First.Split(Recorder.Arrow, 2) is [var inputs, var result]
            && pair.Second.Split(Recorder.Arrow, 2) is [var others, var other] && inputs == others
                ? new Difference(probe, platform, inputs, result, other)
                : new Difference(probe, platform, "other inputs", pair.First, pair.Second));

    /// <summary>The text that the patterns of <c>exceptions.txt</c> are matched against.</summary>
    public override string ToString() => $"{Platform} | {Probe.Name} | {Inputs} | {Expected} | {Actual}";
}
