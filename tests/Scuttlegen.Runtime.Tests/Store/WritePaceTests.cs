namespace Scuttlegen.Tests.Store;

public sealed class WritePaceTests
{
    private readonly WritePace _pace = new();
    private TimeSpan _now;

    [Theory]
    [InlineData(1, 1, 50)]
    [InlineData(50, 1, 0)]
    [InlineData(1, 30, 0)]
    [InlineData(1, 0, 0)]
    public void Only_a_steady_stream_of_quick_writes_is_paused(int gap, int duration, int pauses) =>
        Assert.Equal(pauses, CountPauses(WritePace.Burst + 50, gap, duration));

    [Fact]
    public void A_caller_that_waits_ends_the_pauses()
    {
        Assert.Equal(1, CountPauses(WritePace.Burst + 1, gap: 1, duration: 1));
        _pace.Reset();
        Assert.Equal(0, CountPauses(WritePace.Burst, gap: 1, duration: 1));
    }

    private int CountPauses(int writes, int gap, int duration) => Enumerable.Range(0, writes).Count(_ =>
        _pace.NoteWrite(_now += TimeSpan.FromMilliseconds(gap), _now += TimeSpan.FromMilliseconds(duration)) > TimeSpan.Zero);
}
