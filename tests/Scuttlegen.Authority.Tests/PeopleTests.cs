using Scuttlegen.Authority.Tests.Sites;
using Scuttlegen.People;
using Scuttlegen.Sync;
using Scuttlegen.Tests;
using DeviceAdded = Scuttlegen.People.DeviceAdded;
using Person = Scuttlegen.People.Person;

namespace Scuttlegen.Authority.Tests;

/// <summary>Persons and devices in running stores.</summary>
public sealed class PeopleTests
{
    private const byte Phone = 2, Tablet = 3, Bob = 4;

    private static readonly PeerId Ann = Room.Peer(100);

    private readonly Room _room = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Two_devices_of_one_person_pass_one_guard_also_after_a_cut()
    {
        await using var server = await OpenServerAsync();
        await using var phone = await SiteStore.OpenAsync(_room.Join(Phone), Cancel);
        Assert.Null(await WriteAsync(phone, 1, "from the phone"));
        await server.CutAsync(Room.Everything, Cancel);

        await using var tablet = await SiteStore.OpenAsync(_room.Join(Tablet), Cancel);
        await using var bob = await SiteStore.OpenAsync(_room.Join(Bob), Cancel);
        Assert.Null(await WriteAsync(tablet, 1, "from the tablet"));
        Assert.Equal("SiteRules.IsOwn", (await WriteAsync(bob, 1, "from Bob"))?.DecidedBy);
        Assert.Equal(new Sites.Note(Ann, "from the tablet"), bob.ConfirmedState.Notes[1]);
        Assert.Equal(server.State.Access, bob.ConfirmedState.Access);
        Assert.Equal("Ann", bob.ConfirmedState.Access.PersonOf(Room.Peer(Tablet)).Name);

        await server.DispatchAsync(new PersonSet(new Person(Room.Peer(Bob), "Bob", ["Inspector"])), Cancel);
        Assert.Null(await WriteAsync(bob, 1, "inspected"));
    }

    [Fact]
    public async Task With_an_authority_a_removed_device_gets_nothing_accepted()
    {
        var storage = new InMemoryFeedStorage(Room.Peer(Room.Server));
        await using var phone = await SiteStore.OpenAsync(_room.Join(Phone), Cancel);
        Stamp removal;
        Stamp[] stolen;
        await using (var server = await OpenServerAsync(storage))
        {
            Assert.Null(await WriteAsync(phone, 1, "honest"));
            _room[Phone].Disconnect();
            stolen = [phone.Dispatch(new NoteWritten(1, "stolen")), phone.Dispatch(new BellRung())];
            for (var i = 0; i < 5; i++) server.Dispatch(new NoteWritten(9, "later"));
            removal = server.Dispatch(new DeviceRemoved(Room.Peer(Phone)));
            Assert.Null(await server.Sync.WhenConfirmedAsync(removal, Cancel));
        }

        // The key writes under a new incarnation too. Only a teammate hears these updates, and relays them.
        _room[Phone].Reconnect();
        await using var bob = await SiteStore.OpenAsync(_room.Join(Bob), Cancel);
        await Eventually.Holds(() => bob.State.Texts == "stolen");
        _room[Phone].Disconnect();
        var phoneLink = _room[Phone];
        var thief = _room.Join(Phone, isOffline: true);
        var backdated = new RunningClock { DaysAhead = -1.0 / 24 };
        await using (var again = await SiteStore.OpenAsync(o => thief(o) with { TimeProvider = backdated }, Cancel))
        {
            stolen = [.. stolen, again.Dispatch(new NoteWritten(2, "new incarnation"))];
            _room[Phone].Reconnect();
            await Eventually.Holds(() => bob.State.Texts == "stolen, new incarnation");
        }

        Assert.All(stolen, stamp => Assert.True(stamp < removal));
        await using var reopened = await SiteStore.OpenAsync(_room.Join(Room.Server, storage), Cancel);
        foreach (var stamp in stolen)
            Assert.Equal("AccessControl.IsAllowed", (await bob.Sync.WhenConfirmedAsync(stamp, Cancel))?.DecidedBy);
        Assert.Equal(("honest, later", 0), (bob.State.Texts, bob.State.Rings));

        await using var tablet = await SiteStore.OpenAsync(_room.Join(Tablet), Cancel);
        Assert.Null(await WriteAsync(tablet, 1, "still Ann's"));
        phoneLink.Reconnect();
        await Eventually.Holds(() => phone.Sync.Status.Phase == SyncPhase.LockedOut);
        Assert.NotEqual(SyncPhase.LockedOut, tablet.Sync.Status.Phase);

        reopened.Dispatch(new AccessRevoked(Ann));
        await Eventually.Holds(() => tablet.Sync.Status.Phase == SyncPhase.LockedOut);
    }

    [Fact]
    public async Task Without_an_authority_a_removal_works_at_its_place_in_stamp_order()
    {
        await using var owner = await UnconfirmedSiteStore.OpenAsync(_room.Join(Room.Server, isAuthority: false), Cancel);
        await using var phone = await UnconfirmedSiteStore.OpenAsync(_room.Join(Phone, isOffline: true), Cancel);
        var backdated = phone.Dispatch(new NoteWritten(1, "backdated"));
        owner.Dispatch(new DeviceAdded(Room.Peer(Phone), Ann));
        Assert.True(backdated < owner.Dispatch(new DeviceRemoved(Room.Peer(Phone))));
        _room[Phone].Reconnect();
        await Eventually.Holds(() => phone.Sync.Status.Phase == SyncPhase.LockedOut);

        phone.DispatchUnchecked(new NoteWritten(2, "afterwards"));
        await Eventually.Holds(() => owner.History.Count == 4);
        Assert.Equal("backdated", owner.State.Texts);
    }

    [Fact]
    public async Task An_application_may_have_types_with_the_same_names()
    {
        await using var store = await InventoryStore.OpenAsync(_room.Join(Room.Server, isAuthority: false), Cancel);
        store.Dispatch(new Sites.DeviceAdded(new Sites.Person("Ann")));
        store.Dispatch(new DeviceAdded(Room.Peer(Phone), Ann));
        Assert.Equal(("Ann", Room.Peer(Phone)), (store.State.Holder.Name, Assert.Single(store.State.Access.DevicesOf(Ann))));
    }

    private static Task<UnappliedCause?> WriteAsync(SiteStore store, int note, string text) =>
        store.Sync.WhenConfirmedAsync(store.Dispatch(new NoteWritten(note, text)), Cancel).WaitAsync(TimeSpan.FromSeconds(30), Cancel);

    private async Task<SiteStore> OpenServerAsync(IFeedStorage? storage = null)
    {
        var server = await SiteStore.OpenAsync(_room.Join(Room.Server, storage), Cancel);
        server.Dispatch(new PersonSet(new Person(Ann, "Ann", [])));
        server.Dispatch(new DeviceAdded(Room.Peer(Phone), Ann));
        server.Dispatch(new DeviceAdded(Room.Peer(Tablet), Ann));
        await Room.ConfirmedAsync(3, server);
        return server;
    }
}
