using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>Logs in SQLite and key files that a release wrote.</summary>
public sealed class LogTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-releases-");

    public static TheoryData<string, string> Logs => Release.With(ReleaseFiles.Logs.Select(static log => (log.Name, log.FileName)));

    public static TheoryData<string> WrittenLogs =>
        [.. ReleaseFiles.Logs.Where(static log => log.WriteAsync is not null).Select(static log => log.Name)];

    public static TheoryData<string> Versions => [.. Release.Versions];

    public void Dispose() => _folder.Delete(recursive: true);

    /// <summary>State, updates, their order, and what the store logs of those that do not count.</summary>
    [Theory]
    [MemberData(nameof(Logs))]
    public async Task A_log_opens_as_it_was(string version, string name)
    {
        var (release, log) = (new Release(version), ReleaseFiles.Logs.Single(log => log.Name == name));
        var path = Copy(release, log.FileName);

        // A saved state or a beginning lies beside the log.
        foreach (var beside in Directory.GetFiles(release.PathOf(""), log.FileName + "-*")) Copy(release, Path.GetFileName(beside));
        var expected = WithoutRemarks(release.Read(log.TextName));
        Assert.Equal(expected, WithoutRemarks(await log.DescribeAsync(path)));

        // What this version writes while it is open changes none of it.
        Assert.Equal(expected, WithoutRemarks(await log.DescribeAsync(path)));
    }

    /// <summary>The next release writes these logs again, so this version must still fill them.</summary>
    [Theory, Slow]
    [MemberData(nameof(WrittenLogs))]
    public async Task This_version_writes_a_log_that_opens(string name)
    {
        var log = ReleaseFiles.Logs.Single(log => log.Name == name);
        var path = Path.Combine(_folder.FullName, log.FileName);
        await log.WriteAsync!(path);
        Assert.NotEmpty(await log.DescribeAsync(path));
    }

    [Theory]
    [InlineData("confirmed-server", 0, 0)]
    [InlineData("confirmed-device", 1, 2)]
    public async Task A_log_with_an_authority_holds_what_it_should_and_its_copy_opens_alike(string name, int pending, int kept)
    {
        var log = ReleaseFiles.Logs.Single(log => log.Name == name);
        var (path, copy) = (Path.Combine(_folder.FullName, log.FileName), Path.Combine(_folder.FullName, "copy.sqlite"));
        await log.WriteAsync!(path);
        var lines = await log.DescribeAsync(path);
        Assert.Contains("confirmed jobs Paint, Sand, In the first term, Covered", lines);
        Assert.Contains("confirmed 3", lines);
        Assert.Equal((pending, kept), (Count("pending "), Count("kept ")));

        File.Copy(path, copy);
        Assert.Equal(lines, await log.DescribeAsync(copy));
        Assert.Equal(lines, await log.DescribeAsync(copy));

        int Count(string prefix) => lines.Count(line => line.StartsWith(prefix, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_log_with_conditional_patches_holds_accepted_rejected_and_pending_ones()
    {
        var path = Path.Combine(_folder.FullName, ConditionalLog.Log.FileName);
        await ConditionalLog.Log.WriteAsync!(path);
        var lines = await ConditionalLog.Log.DescribeAsync(path);
        Assert.Equal((6, 2, 2), (Count("patch "), Count("kept "), Count("pending ")));

        int Count(string prefix) => lines.Count(line => line.StartsWith(prefix, StringComparison.Ordinal));
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public void A_key_file_gives_its_key_and_is_written_alike(string version)
    {
        var path = Copy(new Release(version), ReleaseFiles.KeyFile);
        using var loaded = new Ed25519.FileKeyStore(path).LoadOrCreate();
        using var expected = Identities.KeyOf(1);
        Assert.Equal(expected.Peer, loaded.Peer);

        var saved = new Ed25519.FileKeyStore(path + ".saved");
        saved.Save(loaded);
        Assert.Equal(File.ReadAllBytes(path), File.ReadAllBytes(saved.Path));
    }

    /// <summary>Messages in the log of the application, for people: their wording may change.</summary>
    private static IEnumerable<string> WithoutRemarks(IEnumerable<string> lines) => lines.Where(static line => !line.StartsWith('#'));

    private string Copy(Release release, string file)
    {
        var path = Path.Combine(_folder.FullName, file);
        File.Copy(release.PathOf(file), path);

        // Git keeps no such rights, and keys that others can read are refused.
        if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        return path;
    }
}
