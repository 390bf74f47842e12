using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>Actions, CRDTs, names of stores and peers: a line for each value, as a release wrote it.</summary>
public sealed class SampleTests
{
    public static TheoryData<string, string> Files => Release.With(ReleaseFiles.Samples.Keys.Select(static file => (file, file)));

    public static TheoryData<string, string> Texts => Release.With(ReleaseFiles.Texts.Keys.Select(static file => (file, file)));

    public static TheoryData<string, string> Facts => Release.With(ReleaseFiles.Facts.Keys.Select(static file => (file, file)));

    [Theory]
    [MemberData(nameof(Files))]
    public void Values_are_written_as_that_release_wrote_them(string version, string file) =>
        AssertSame(version, file, (sample, _) =>
            version is "0.1.0" or "0.2.0" or "0.3.0" && ReleasedReplacements.Texts.TryGetValue(sample.Name, out var text)
                ? text
                : sample.Text);

    [Theory]
    [MemberData(nameof(Files))]
    public void Values_that_a_release_wrote_are_read(string version, string file) =>
        AssertSame(version, file, static (sample, released) => sample.Rewrite(released));

    /// <summary>Draws, hashes of states, and all that the program prints which uses the public API widely.</summary>
    [Theory]
    [MemberData(nameof(Texts))]
    public async Task The_program_says_what_it_said_with_that_release(string version, string file) =>
        Assert.Equal(new Release(version).Read(file), await ReleaseFiles.Texts[file]());

    /// <summary>Metrics and routes. This version may have more.</summary>
    [Theory]
    [MemberData(nameof(Facts))]
    public async Task What_other_programs_use_is_still_there(string version, string file)
    {
        // A store refuses what would lose data, so this event cannot occur.
        const string Refused = "scuttlegen.events: tag scuttlegen.event.name = ValueNotSerialized";
        Assert.Equal("", string.Join('\n', new Release(version).Read(file).Except(await ReleaseFiles.Facts[file]()).Except([Refused])));
    }

    private static void AssertSame(string version, string file, Func<Sample, string, string> write)
    {
        var samples = ReleaseFiles.Samples[file].ToDictionary(static sample => sample.Name);
        var released = new Release(version).Read(file);
        Assert.NotEmpty(released);
        Assert.All(released, line =>
        {
            var end = line.IndexOf(": ", StringComparison.Ordinal);
            var (name, value) = (line[..end], line[(end + 2)..]);
            Assert.Equal(value, write(samples[name], value));
        });
    }
}
