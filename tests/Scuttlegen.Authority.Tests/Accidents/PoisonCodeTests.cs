using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Authority.Tests.Accidents;

public sealed class PoisonCodeTests
{
    [Theory]
    [InlineData("a sentence of a later release.", true, true)]
    [InlineData("a sentence of a later release.", false, false)]
    [InlineData("it recurses too deeply.", false, true)]
    [InlineData("it needs too much memory.", false, true)]
    [InlineData("the process has died twice while judging it.", false, true)]
    public void Poison_is_known_by_its_code_or_by_a_sentence_of_release_0_4(string sentence, bool hasCode, bool isPoison)
    {
        var (end, author) = (default(ChainEnd), new Source(Room.Peer(2), 1));
        var cause = new UnappliedCause(UnappliedReason.Authority, "Booked", Detail: sentence);
        var written = new Decision(new Origin(author, Batch: 1, Sequence: 1), new Stamp(1, author), Sequence: 1, WallClock: 0, Version: 1)
        {
            Cause = cause,
            IsPoison = hasCode,
        };

        var payload = ConfirmationWriter.Write(ref end, term: 1, [written])[0];
        var read = Assert.Single(new Confirmation(payload, new Source(Room.Peer(1), 1), wallClock: 0).ReadDecisions());

        Assert.Equal((cause, isPoison), (read.Cause, read.IsPoison));
    }
}
