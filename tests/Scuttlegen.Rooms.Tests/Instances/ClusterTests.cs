using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Extensions.DependencyInjection;
using Orleans;
using Orleans.Runtime;
using Scuttlegen.Attachments;
using Scuttlegen.Encryption;
using Scuttlegen.Rooms.Tests.Attachments;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.S3;
using Scuttlegen.Storage;
using Scuttlegen.Sync;
using Scuttlegen.Tests.Shared;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Instances;

/// <summary>Two instances in this process. The room is on the one that has used it first.</summary>
public sealed class ClusterTests(PostgreSqlServer server) : IAsyncDisposable
{
    private const string Room = "harbour";

    private readonly Company _holder = new();
    private readonly ConcurrentQueue<string> _mails = new();
    private IKeyValueStorage _files = new CrashingValues();
    private Company _other = null!;
    private volatile bool _isMailDown;
    private Action? _siloStops;
    private int? _roomsWhenSiloStopped;

    public async ValueTask DisposeAsync()
    {
        if (_other is not null) await _other.DisposeAsync();
        await _holder.DisposeAsync();
    }

    [Fact]
    public async Task Devices_and_server_code_reach_a_room_from_any_instance()
    {
        await StartAsync();
        await using var ann = _holder.Device("ann-laptop");
        await using var bob = _other.Device("bob-phone");
        await using var ofAnn = await ann.OpenAsync(Room, Soon);
        await using var ofBob = await bob.OpenAsync(Room, Soon);
        Assert.Null(await ofBob.Store.DecideAsync(new Found("rust")));
        Assert.Null(await _other.Host.DispatchAsync(Room, new Found("leak"), Soon));
        Assert.Equal("SiteRules.IsByInspector", (await _other.Host.DispatchAsync(Room, new Closed(), Soon))?.DecidedBy);
        await ofAnn.Store.ShowsAsync("rust by bob, leak by ");
        var site = await _other.Host.ReadAsync(Room, Soon);
        Assert.Equal(("rust by bob, leak by ", 2), (site.ToString(), site.Access.Persons.Count));
        await Assert.ThrowsAsync<KeyNotFoundException>(() => _other.Host.ReadAsync("", Soon));
        await Assert.ThrowsAsync<KeyNotFoundException>(() => _holder.Host.ReadAsync("invented", Soon));
        await Assert.ThrowsAsync<KeyNotFoundException>(() => _other.Host.ReadAsync("invented", Soon));
        await Assert.ThrowsAsync<ArgumentException>(() => _other.Host.DispatchAsync(Room, new Painted(), Soon));

        Assert.NotNull(await _other.Host.DispatchAsync(Room, [new Found("crack"), new Closed()], "clerk", Soon));
        var history = await _other.Host.ReadHistoryAsync(Room, Soon).Take(4).ToListAsync(Soon);
        Assert.Equal(
            ["clerk [Found { Text = crack }, Closed { }]", " Closed { }", " Found { Text = leak }", "bob Found { Text = rust }"],
            history.Select(static entry => $"{entry.UserId} {entry.Update.Action}"));

        using var annLooks = ofAnn.Store.Join(new Looking("crane"));
        using var bobLooks = ofBob.Store.Join(new Looking("quay"));
        await Waiting.UntilAsync(() => annLooks.Others is [(_, { At: "quay" })] && bobLooks.Others is [(_, { At: "crane" })]);
        await Waiting.UntilAsync(() => _mails.Count == 2);
        await Waiting.UntilAsync(async () =>
            await _other.Host.CutAsync(Room, new() { OlderThan = TimeSpan.Zero }, Soon) is { Updates: > 0 });
        Assert.Equal(["rust", "leak"], _mails);
        Assert.Equal((1, 0), (_holder.Host.Rooms.Count, _other.Host.Rooms.Count));

        await ofBob.DisposeAsync();
        await Waiting.UntilAsync(() => _holder.Services.GetRequiredService<Relay>().Count == 0);
    }

    [Fact]
    public async Task A_room_is_deleted_and_created_again_through_another_instance()
    {
        await StartAsync();
        await using var ann = _holder.Device("ann-laptop");
        await using (var old = await ann.OpenAsync(Room, Soon)) await old.Store.DecideAsync(new Found("rust"));

        await _other.Host.DeleteAsync(Room, Soon);

        Assert.False(await _holder.Host.ExistsAsync(Room, Soon));
        await Waiting.UntilAsync(async () => await ann.ListAsync(Soon) is []);
        await _other.Host.CreateAsync(Room, Soon);
        await (await ann.OpenAsync(Room, Soon)).Store.DecideAsync(new Found("leak"));
        Assert.Equal("leak by ann", $"{await _other.Host.ReadAsync(Room, Soon)}");
    }

    [Fact]
    public async Task A_checkpoint_and_its_history_reach_a_device_through_another_instance_and_outlive_the_holder()
    {
        await StartAsync(hasCheckpoints: true);
        for (var count = 0; count < 10; count++) await _other.Host.DispatchAsync(Room, new Found(new string('x', 30_000)), Soon);
        await Waiting.UntilAsync(() => _holder.Host.Rooms.List()[0].Store.Statistics.UpdatesCut > 0);
        await using var bob = _other.Device("bob-phone");
        await using var ofBob = await bob.OpenAsync(Room, Soon);
        Assert.NotEmpty(ofBob.Store.History.InitialState.Findings);
        Assert.Equal(10, await CountFindingsAsync());

        await _holder.StopAsync();
        Assert.Null(await ofBob.Store.DecideAsync(new Found("rust")));
        Assert.Equal((11, 11), (ofBob.Store.ConfirmedState.Findings.Count, await CountFindingsAsync()));

        ValueTask<int> CountFindingsAsync() =>
            ofBob.Store.Sync.ReadHistoryAsync(Soon).CountAsync(static decided => decided.Update.Action is Found, Soon);
    }

    [Fact]
    public async Task An_instance_that_cannot_open_a_room_passes_it_on_although_only_it_asks_for_it()
    {
        await StartAsync();
        _holder.ConfigureRooms = static _ => throw new InvalidDataException("A later version has written the snapshot.");
        await _holder.Host.Rooms.CloseAsync(Room);
        await Waiting.UntilAsync(async () => await Record.ExceptionAsync(() => _holder.Host.ReadAsync(Room, Soon)) is null);
        Assert.Equal(1, _other.Host.Rooms.Count);
    }

    [Fact]
    public async Task An_instance_closes_its_rooms_before_its_silo_stops()
    {
        await StartAsync();
        var rooms = _holder.Host.Rooms;
        Assert.Equal(1, rooms.Count);
        _siloStops = () => _roomsWhenSiloStopped ??= rooms.Count;
        await _holder.StopAsync();
        Assert.Equal(0, _roomsWhenSiloStopped);
    }

    [Fact]
    public async Task Access_and_lock_out_hold_on_all_instances()
    {
        await StartAsync();
        await using var bob = _other.Device("bob-phone");
        await using var ofBob = await bob.OpenAsync(Room, Soon);
        Assert.Null(await ofBob.Store.DecideAsync(new Found("rust")));

        // A request for a file may come to another instance than the connection that it names.
        var person = SignedInUser.PersonOf(User("bob"))!.Value;
        Assert.True(await _holder.Host.Router.HasTicketAsync(person, _other.Host.Sessions.Of(person)[0].Ticket));
        Assert.False(await _holder.Host.Router.HasTicketAsync(person, new string('0', 64)));

        // The room hears of a change from the other instance.
        _holder.Access[("bob", Room)] = _other.Access[("bob", Room)] = static () => new RoomAccess(AccessRole.Reader, "Bob");
        await _other.Host.RecheckAsync(User("bob"), Soon);
        var key = ofBob.Store.Source.Peer;
        Assert.Equal(AccessRole.Reader, (await _holder.Host.ReadAsync(Room, Soon)).Access.RoleOf(key));

        _holder.Access[("bob", Room)] = _other.Access[("bob", Room)] = static () => new RoomAccess(AccessRole.Writer, "Bob");
        Assert.Equal(["bob"], await _other.Host.RecheckRoomAsync(Room, Soon));
        Assert.Equal(AccessRole.Writer, (await _holder.Host.ReadAsync(Room, Soon)).Access.RoleOf(key));

        // The connection hears of one from the room's instance.
        await _holder.Host.RemoveDeviceAsync(key, Soon);
        Assert.True((await _other.Host.ReadAsync(Room, Soon)).Access.IsRemoved(key));
        await ofBob.Store.ShowsAsync(SyncPhase.LockedOut);

        // The room's instance has the last word.
        _holder.Access[("eve", Room)] = static () => null;
        await using var eve = _other.Device("eve-laptop");
        await Assert.ThrowsAsync<UnauthorizedAccessException>(() => eve.OpenAsync(Room, Soon));
        await Waiting.UntilAsync(() => _holder.Services.GetRequiredService<Relay>().Count == 0);

        await _other.Host.DeleteUserAsync("bob", Soon);
        Assert.Equal("", (await _other.Host.ReadAsync(Room, Soon)).Access.PersonOf(key).Name);
    }

    [Fact]
    public async Task Encrypted_attachments_are_uploaded_read_and_erased_on_any_instance()
    {
        var (key, content) = (RoomKey.Import(Files.Draw(32)), Files.Draw(50_000));
        _holder.ConfigureRooms = _holder.ConfigureDevices = options => options.UseRoomKey(key);
        await StartAsync();
        await using var bob = _other.Device("bob-phone");
        await using var ofBob = await bob.OpenAsync(Room, Soon);
        var photo = await ofBob.Store.AddAsync(content);
        Assert.Null(await ofBob.Store.DecideAsync(new Attached(photo)));
        await ofBob.Store.Attachments.WhenUploadedAsync(photo, cancellationToken: Soon);
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        http.DefaultRequestHeaders.Authorization = new("Bearer", Token("ann"));
        foreach (var instance in new[] { _holder, _other })
            Assert.Equal(content, await http.GetByteArrayAsync(AddressOf(instance), Soon));

        Assert.False(await _other.Host.EraseAsync(Room, photo, Soon));
        Assert.Null(await ofBob.Store.DecideAsync(new Detached(photo)));
        await Waiting.UntilAsync(() => _other.Host.EraseAsync(Room, photo, Soon));
        Assert.Equal(HttpStatusCode.Gone, (await http.GetAsync(AddressOf(_holder), Soon)).StatusCode);
        Assert.Equal((true, 0), (_holder.Host.Router.IsLeader ^ _other.Host.Router.IsLeader, _other.Host.Rooms.Count));
        Assert.Empty(await _files.ListKeysAsync("", Soon));

        Uri AddressOf(Company instance) => new($"http://127.0.0.1:{instance.Port}/sites/{Room}/files/{photo}");
    }

    [Fact]
    public async Task A_file_is_copied_between_rooms_on_any_instance()
    {
        await StartAsync();
        await _holder.Host.CreateAsync("quay", Soon);
        var content = Files.Draw(2 * Files.Piece);
        await using var bob = _holder.Device("bob-phone");
        await using var source = await bob.OpenAsync(Room, Soon);
        var photo = await source.Store.AddAsync(content);
        await source.Store.Attachments.WhenUploadedAsync(photo, cancellationToken: Soon);
        await using var ann = _holder.Device("ann-phone");
        await using var target = await ann.OpenAsync("quay", Soon);

        await _other.Host.CopyAttachmentAsync(Room, "quay", photo, Soon);
        Assert.Equal(content, await target.Store.ReadAsync(photo));
        await Waiting.UntilAsync(() => _holder.Host.EraseAsync("quay", photo, Soon));
        await Assert.ThrowsAsync<AttachmentUnavailableException>(() => _other.Host.CopyAttachmentAsync(Room, "quay", photo, Soon));
        Assert.Empty(await _files.ListKeysAsync("quay/", Soon));
    }

    [Fact]
    [Trait("Run", "ByHand")]
    public async Task Attachments_in_S3_work_on_any_instance()
    {
        await using var seaweed = new SeaweedServer();
        await seaweed.InitializeAsync();
        using var client = seaweed.Connect();
        _files = new S3Storage(client, SeaweedServer.Bucket, "host/");
        await Encrypted_attachments_are_uploaded_read_and_erased_on_any_instance();
    }

    [Fact]
    public async Task Stuck_work_is_listed_retried_and_skipped_through_any_instance()
    {
        await StartAsync();
        _isMailDown = true;
        await _holder.Host.DispatchAsync(Room, new Found("unsent"), Soon);
        await _other.HealthSaysAsync("'mail' fails");
        var stuck = Assert.Single(await _other.Host.ListStuckAsync(Soon));
        await _other.Host.RetryAsync(Room, Soon);
        Assert.True(await _other.Host.SkipAsync(Room, stuck.Key!, Soon));
        await _other.HealthSaysAsync("Healthy");
        Assert.Equal(0, _other.Host.Rooms.Count);
    }

    [Fact]
    public async Task An_instance_stops_reporting_a_failed_room_that_another_one_serves()
    {
        await StartAsync();
        await using var ann = _holder.Device("ann-laptop");
        await using var lease = await ann.OpenAsync(Room, Soon);
        _other.ConfigureRooms = static _ => throw new IOException("A setting is missing.");
        await Assert.ThrowsAsync<IOException>(() => _other.Host.Rooms.UseAsync(Room, isVisit: false, Soon));

        Assert.Null(await lease.Store.DecideAsync(new Found("rust")));
        await _other.HealthSaysAsync("Healthy");
    }

    [Fact]
    public async Task A_follower_hears_of_changes_on_another_instance_and_a_stopped_instance_leaves_its_work_to_it()
    {
        await StartAsync();
        var opened = new ConcurrentQueue<SiteStore>();
        await using (var bob = _other.Device(OpenAsync, "bob-phone"))
        {
            await bob.FollowAsync([Room], Soon);
            for (var count = 1; count <= 3; count++)
            {
                await _holder.Host.DispatchAsync(Room, new Numbered("nothing", count), Soon);
                await _holder.Host.DispatchAsync(Room, new Found($"{count}"), Soon);
                await Waiting.UntilAsync(() => opened.Any(store => store.State.Findings.Count == count));
            }
        }

        _isMailDown = true;
        await _other.Host.DispatchAsync(Room, new Found("unsent"), Soon);
        await _holder.StopAsync();
        _isMailDown = false;
        await Waiting.UntilAsync(() => _mails.Contains("unsent"));

        async ValueTask<SiteStore> OpenAsync(Func<StoreOptions, StoreOptions> configure, CancellationToken cancellationToken)
        {
            var store = await SiteStore.OpenAsync(configure, cancellationToken);
            opened.Enqueue(store);
            return store;
        }
    }

    [Fact]
    public async Task A_restored_room_is_resumed_from_another_instance()
    {
        await StartAsync();
        await _holder.Host.DispatchAsync(Room, new Found("rust"), Soon);
        await using var bob = _other.Device("bob-phone");
        await using var ofBob = await bob.OpenAsync(Room, Soon);
        await OwnServer.RunSqlAsync(_holder.Database!, "UPDATE scuttlegen.host SET origin = ''");
        await _holder.HealthSaysAsync("The authority confirms nothing");

        // A wait that is cancelled here ends there, too.
        using var impatient = new CancellationTokenSource();
        var waiting = _other.Host.DispatchAsync(Room, new Found("leak"), impatient.Token);
        await Waiting.UntilAsync(() => _holder.Host.Rooms.List().Concat(_other.Host.Rooms.List())
            .Any(static room => room.Store.Sync.Status.Pending.Any(static update => update.Action is Found { Text: "leak" })));
        await impatient.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting.WaitAsync(Soon));

        await _other.Host.ResumeAsync(Soon);
        Assert.Null(await ofBob.Store.DecideAsync(new Found("dust")));
        await ofBob.Store.ShowsAsync("rust by , leak by , dust by bob");
    }

    [Fact]
    public void An_instance_refuses_an_action_of_which_it_would_lose_a_part()
    {
        var codec = new RoomCodec<Site>(CreateTable<SiteStore>());
        var (_, numbered) = codec.WriteAction(new Numbered("rust", 7));
        Assert.Equal(new Numbered("rust", 7), codec.ReadAction("numbered", numbered));
        Assert.Throws<IOException>(() => codec.ReadAction("found", numbered));
        Assert.Throws<IOException>(() => codec.ReadAction("painted", numbered));

        var large = Site.Initial with { Findings = [new(new string('x', 100_000), "", 1, 0)] };
        Assert.Equal(large.Findings, codec.ReadState(codec.WriteState(large)).Findings);

        static Runtime.ReplayTable<Site> CreateTable<TStore>()
            where TStore : Runtime.ITableSource<Site> => TStore.CreateTable();
    }

    [Fact]
    public async Task A_device_gets_copies_of_rooms_from_another_instance_and_can_write_in_them_offline()
    {
        await StartAsync();
        var rooms = Enumerable.Range(10, 60).Select(static number => $"r{number}").ToArray();
        foreach (var room in rooms) await _holder.Host.CreateAsync(room, Soon);
        await Task.WhenAll(rooms.Select(room => _holder.Host.DispatchAsync(room, new Found(room), Soon)));
        var openings = 0;
        await using (var online = _other.Device<SiteStore>(CountAsync, "bob-phone"))
        {
            online.FetchesWithoutOpening = true;
            await online.FollowAsync(rooms, Soon);
            await Waiting.UntilAsync(async () => (await online.ListAsync(Soon)).Length == rooms.Length);
        }

        Assert.InRange(openings, 0, rooms.Length / 3);
        await using var offline = _other.Device("bob-phone", token: static () => null);
        var store = (await offline.OpenAsync("r69", Soon)).Store;
        await store.DispatchAsync(new Found("leak"), Soon);
        Assert.Equal("r69 by , leak by bob", store.State.ToString());

        ValueTask<SiteStore> CountAsync(Func<StoreOptions, StoreOptions> configure, CancellationToken token)
        {
            Interlocked.Increment(ref openings);
            return SiteStore.OpenAsync(configure, token);
        }
    }

    [Fact]
    public async Task An_instance_greets_only_those_who_have_the_key_of_the_host()
    {
        await StartAsync();
        var address = _holder.Services.GetRequiredService<ILocalSiloDetails>().SiloAddress.Endpoint;
        using var member = InstanceTls.CreateCertificate(_other.Host.Parts.Sign);

        // Anybody can read the proof in the certificate of an instance.
        var proof = member.Extensions.OfType<X509SubjectKeyIdentifierExtension>().Single().SubjectKeyIdentifierBytes.ToArray();
        using var stranger = InstanceTls.CreateCertificate(_ => proof);

        Assert.Equal((true, false, false), (await IsGreetedAsync(member), await IsGreetedAsync(stranger), await IsGreetedAsync(null)));

        async Task<bool> IsGreetedAsync(X509Certificate2? certificate)
        {
            using var client = new TcpClient();
            await client.ConnectAsync(address, Soon);
            await using var stream = new SslStream(client.GetStream());
            var options = new SslClientAuthenticationOptions
            {
                TargetHost = "any",
                ApplicationProtocols = [new("Orleans1")],
                ClientCertificates = certificate is null ? null : [certificate],
                RemoteCertificateValidationCallback = static (_, theirs, _, _) => theirs?.Subject == "CN=scuttlegen-instance",
            };
            try
            {
                await stream.AuthenticateAsClientAsync(options, Soon);
                return await stream.ReadAsync(new byte[1], Soon) > 0;
            }
            catch (Exception refusal) when (refusal is IOException or AuthenticationException)
            {
                return false;
            }
        }
    }

    [Fact]
    public async Task Orleans_without_PostgreSQL_is_refused()
    {
        _holder.Configure = static (rooms, _) => rooms.JoinCluster(Ports.Reserve());
        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => _holder.StartAsync());
        Assert.Contains("call UsePostgres", refusal.Message, StringComparison.Ordinal);
    }

    private async Task StartAsync(bool hasCheckpoints = false)
    {
        _holder.Database = await server.CreateDatabaseAsync();
        _holder.Configure = (rooms, services) =>
        {
            rooms.JoinCluster(Ports.Reserve()).UseAttachments(_files).OnConfirmed<Found>("mail", Mail);
            rooms.Configure(options => options with { Checkpoints = hasCheckpoints });
            services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>>(new StopObserver(() => _siloStops?.Invoke()));
        };
        _other = new Company(_holder.Folder)
        {
            Database = _holder.Database,
            Configure = _holder.Configure,
            ConfigureRooms = _holder.ConfigureRooms,
            ConfigureDevices = _holder.ConfigureDevices,
        };
        await _holder.StartAsync(Room);
        await _other.StartAsync();

        // While the instances disagree on who is a member, Orleans may place a room twice.
        await Waiting.UntilAsync(async () => await _holder.Host.Router.FindOtherInstancesAsync(Soon) is [_]);
        await _holder.Host.ReadAsync(Room, Soon);
    }

    private Task Mail(Confirmed<Found, Site> found)
    {
        if (_isMailDown) throw new IOException("The mail server is down. It says: \0 \ud800");
        _mails.Enqueue(found.Action.Text);
        return Task.CompletedTask;
    }

    /// <summary>Is the first to hear that a silo stops.</summary>
    private sealed class StopObserver(Action stops) : ILifecycleParticipant<ISiloLifecycle>
    {
        public void Participate(ISiloLifecycle lifecycle) => lifecycle.Subscribe(
            nameof(StopObserver), ServiceLifecycleStage.Last, static _ => Task.CompletedTask, cancel => Task.Run(stops, cancel));
    }
}
