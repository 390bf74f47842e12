using Scuttlegen.Tool.Peers;

namespace Scuttlegen.Tool.Tests;

/// <summary>How long the tool listens, given the seconds at which it has heard one peer.</summary>
public sealed class HeartbeatPaceTests
{
    [Theory]
    [InlineData(16.5, 1u)]
    [InlineData(16.5, 1u, 2)]
    [InlineData(16.5, 1u, 2, 12)]
    [InlineData(16.5, 1u, 2, 2, 3, 3)]
    [InlineData(3, 1u, 0, 1, 2)]
    [InlineData(31.5, 2u, 1, 21)]
    [InlineData(62, uint.MaxValue, 0, 1)]
    public void It_outlasts_a_pause(double expected, uint intervals, params int[] seconds)
    {
        var pace = new HeartbeatPace();
        foreach (var second in seconds) pace.Note(default, intervals, second);
        Assert.Equal(expected, pace.SecondsToListen);
    }
}
