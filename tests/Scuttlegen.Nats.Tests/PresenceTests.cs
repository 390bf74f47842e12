using Scuttlegen.Sync;
using Scuttlegen.Tests.Presence;

namespace Scuttlegen.Nats.Tests;

public sealed class PresenceTests
{
    [Fact]
    public async Task A_pointer_appears_moves_and_leaves_over_a_broker()
    {
        await using var server = await NatsServer.StartAsync();
        await using var ann = await Ledgers.OpenAsync(server.Url, static options => options);
        await using var bob = await Ledgers.OpenAsync(server.Url, static options => options);
        using var ofAnn = ann.Join(new Pointer("here"));
        using var ofBob = bob.Join(new Pointer("bob"));
        await Eventually.Holds(() => ofBob.Others is [(_, { Place: "here" })]);
        ofAnn.Set(new Pointer("there"));
        await Eventually.Holds(() => ofBob.Others is [(_, { Place: "there" })]);
        ofAnn.Dispose();
        await Eventually.Holds(() => ofBob.Others.IsEmpty);
    }
}
