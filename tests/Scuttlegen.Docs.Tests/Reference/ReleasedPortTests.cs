using Xunit;

namespace Scuttlegen.Docs.Tests.Reference;

/// <summary>Applications implement these interfaces. <c>docs/compatibility.md</c> promises that they stay as they are.</summary>
public sealed class ReleasedPortTests
{
    [Fact]
    public void Released_ports_gain_no_members()
    {
        string[] ports = [".IFeedStorage.", ".ITransport.", ".ISigner.", ".IRoomCipher.", ".IKeyStore."];
        var added = Repository.Find("src", "PublicAPI.Unshipped.txt").SelectMany(static file => Repository.Read(file).Split('\n'));
        Assert.DoesNotContain(added, member => ports.Any(port => member.Contains(port, StringComparison.Ordinal)));
    }
}
