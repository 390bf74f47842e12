using System.Security.Cryptography;
using System.Text;
using Xunit;

namespace Scuttlegen.Testing.Tests.Simulation;

public sealed class ReleasedSeedTests
{
    /// <summary>The hash was taken before the simulation could prepare observations and edits.</summary>
    [Fact]
    public void Seeds_keep_their_actions()
    {
        var seen = new SortedSet<string>(StringComparer.Ordinal);
        Simulate.Store<SeenStore, Seen>(state => state.Actions.TrueForAll(Note), seeds: 5);
        Simulate.Store<HarvestStore, Harvest>(transition: (before, after) => Note(new[] { before, after }), seeds: 5);
        var hash = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', seen))), 0, 8);
        Assert.Equal("75 CF508ED9006F55E6", $"{seen.Count} {hash}");

        bool Note(object value)
        {
            seen.Add(CSharpLiteral.TryWrite(value)!);
            return true;
        }
    }
}
