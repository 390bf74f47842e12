using System.Security.Cryptography;

namespace Scuttlegen.Releases.Tests;

/// <summary>The files that a release has written stay unchanged.</summary>
public sealed class FrozenTests
{
    public static TheoryData<string> Versions => [.. Release.Versions];

    [Theory]
    [MemberData(nameof(Versions))]
    public void The_files_of_a_release_are_as_they_were(string version) =>
        Assert.All(new Release(version).Read("frozen.sha256"), static line =>
        {
            var (hash, path) = (line[..64], line[66..]);
            Assert.True(
                Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, path)))) == hash,
                $"{path} was released and has been edited since. Restore it (docs/compatibility.md).");
        });

    [Theory]
    [MemberData(nameof(Versions))]
    public void Each_file_of_a_release_has_a_checksum(string version)
    {
        var release = new Release(version);
        var listed = release.Read("frozen.sha256").Select(static line => Path.GetFileName(line[66..])).Append("frozen.sha256");
        Assert.Empty(Directory.GetFiles(release.PathOf("")).Select(Path.GetFileName).Except(listed));
    }

    /// <summary>
    /// The build holds the program's actions to this contract, so its lines must stay. Only names of draws may go: 0.2.0 also listed
    /// methods that cannot draw. The released logs show whether draws have changed.
    /// </summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public void The_wire_contract_keeps_what_a_release_shipped(string version) => Assert.Subset(
        File.ReadLines(Path.Combine(AppContext.BaseDirectory, "Program", "WireContract.Shipped.txt")).ToHashSet(),
        new Release(version).Read("WireContract.Shipped.txt")
            .Where(static line => !line.StartsWith('#') && !line.StartsWith("*DRAWS*", StringComparison.Ordinal))
            .ToHashSet());
}
