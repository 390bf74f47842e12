using System.Security.Cryptography;

namespace Scuttlegen.Releases.Tests;

/// <summary>Nobody edits what was released: neither the files nor the sources that wrote them.</summary>
public sealed class FrozenTests
{
    public static TheoryData<string> Versions => [.. Release.Versions];

    [Theory]
    [MemberData(nameof(Versions))]
    public void Files_and_sources_of_a_release_are_as_they_were(string version) =>
        Assert.All(new Release(version).Read("frozen.sha256"), static line =>
        {
            var (hash, path) = (line[..64], line[66..]);
            Assert.True(
                Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, path)))) == hash,
                $"{path} was released and has been edited since. Restore it, and put new code into new files (docs/compatibility.md).");
        });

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
