using Scuttlegen;
using Scuttlegen.Ed25519;

namespace ReleaseProgram;

/// <summary>The files that a release leaves to all later ones. Later releases add to these lists, and remove nothing.</summary>
public static class ReleaseFiles
{
    public const string KeyFile = "author.key";

    /// <summary>Files of samples, a line each: the name, a colon, the value.</summary>
    public static IReadOnlyDictionary<string, IReadOnlyList<Sample>> Samples { get; } = new Dictionary<string, IReadOnlyList<Sample>>
    {
        ["actions.txt"] = WireSamples.All,
        ["crdts.txt"] = CrdtSamples.All,
        ["domain.txt"] = DomainSamples.All,
        ["erasures.txt"] = ErasureSamples.All,
        ["garden.txt"] = GardenSamples.All,
        ["identities.txt"] = Identities.All,
        ["marks.txt"] = MarkSamples.All,
        ["tables.txt"] = StockSamples.All,
        ["texts.txt"] = TextSamples.All,
    };

    /// <summary>Files whose every line this build must write again.</summary>
    public static IReadOnlyDictionary<string, Func<Task<IReadOnlyList<string>>>> Texts { get; } =
        new Dictionary<string, Func<Task<IReadOnlyList<string>>>>
        {
            ["draws.txt"] = DrawAsync,
            ["states.txt"] = static async () => [await WireSamples.HashStateAsync()],
            ["tour.txt"] = Tour.TakeAsync,
        };

    /// <summary>Files whose every line this build must write again, among lines of its own.</summary>
    public static IReadOnlyDictionary<string, Func<Task<IReadOnlyList<string>>>> Facts { get; } =
        new Dictionary<string, Func<Task<IReadOnlyList<string>>>>
        {
            ["metrics.txt"] = HostingTour.ListMetricsAsync,
            ["routes.txt"] = HostingTour.ListRoutesAsync,
            ["host.txt"] = SiteTour.ListAsync,
        };

    /// <summary>Logs in SQLite, each with a text that says what is in it.</summary>
    public static IReadOnlyList<Log> Logs { get; } =
    [
        Log.OfBoard("plain", PlainLog.WriteAsync, Log.Unsigned),
        Log.OfBoard("signed", SignedLog.WriteAsync, Log.Signed),
        Log.OfBoard("encrypted", EncryptedLog.WriteAsync, Log.Encrypted),
        Log.OfBoard("forked", static path => ForkedLog.WriteAsync(path, isAuthor: true), Log.Signed),
        Log.OfBoard("witness", static path => ForkedLog.WriteAsync(path, isAuthor: false), Log.SignedBySecond),
        Log.OfNotebook("roles", RolesLog.WriteAsync),
        .. WorkshopLogs.All,
        .. CutLogs.All,
        .. ConfirmedLogs.All,
        .. TimedLogs.All,
        StockSamples.Log,
        ConditionalLog.Log,
        CopiedRooms.Log,
        RestampedLog.Log,
        RaffleLog.Log,
        GardenSamples.Log,
        .. KioskLogs.All,
    ];

    public static IReadOnlyList<Conversation> Conversations { get; } =
    [
        new("signed", static (number, options) => options.UseEd25519(Identities.KeyOf(number)).WithoutOwner()),
        new("unsigned", static (_, options) => options.AllowUnsigned()),
        new("encrypted", static (number, options) =>
            options.UseEd25519(Identities.KeyOf(number)).WithoutOwner().UseRoomKey(Identities.RoomKey())),
    ];

    public static IReadOnlyList<NatsArchiveDump> Archives { get; } = [new("signed", false), new("encrypted", true)];

    /// <summary>
    /// Writes all of them to a folder, which holds the wire contract already. <c>SCUTTLEGEN_TOOL</c> names the release's tool, and
    /// <c>SCUTTLEGEN_NATS</c> the address of a new NATS server with JetStream. <c>PGHOST</c> and the other variables of PostgreSQL name an
    /// empty database.
    /// </summary>
    public static async Task WriteAsync(string folder)
    {
        var (tool, nats) = (ToolProcess.At(Variable("SCUTTLEGEN_TOOL")), Variable("SCUTTLEGEN_NATS"));
        foreach (var (name, samples) in Samples)
            await WriteLinesAsync(name, samples.Select(static sample => $"{sample.Name}: {sample.Text}"));
        foreach (var (name, write) in Texts.Concat(Facts)) await WriteLinesAsync(name, await write());
        foreach (var conversation in Conversations) await WriteLinesAsync(conversation.FileName, await conversation.RecordAsync());
        await WriteLinesAsync(StreamConversation.FileName, await StreamConversation.RecordAsync());
        await WriteLinesAsync(CutConversation.FileName, await CutConversation.RecordAsync());
        foreach (var log in Logs)
        {
            if (log.WriteAsync is null) continue;
            var path = Path.Combine(folder, log.FileName);
            await log.WriteAsync(path);
            await WriteLinesAsync(log.TextName, await log.DescribeAsync(path));
            File.Delete(path + "-lock");
        }

        RaffleLog.Record(folder);
        await MarketLogs.WriteAsync(folder);
        using var key = Identities.KeyOf(1);
        new FileKeyStore(Path.Combine(folder, KeyFile)).Save(key);
        foreach (var archive in Archives) await WriteLinesAsync(archive.FileName, await archive.RecordAsync(nats));
        await CommandLog.WriteAsync(Path.Combine(folder, CommandLog.FileName), nats);

        // Npgsql reads the user and the password from the environment by itself.
        var database = $"Host={Variable("PGHOST")};Port={Variable("PGPORT")};Database={Variable("PGDATABASE")}";
        await SiteBackup.WriteAsync(Path.Combine(folder, SiteBackup.OfFolder), database: null);
        await SiteBackup.WriteAsync(Path.Combine(folder, SiteBackup.OfPostgres), database);
        await DepotBackup.WriteAsync(Path.Combine(folder, DepotBackup.OfFolder), database: null);
        await DepotBackup.WriteAsync(Path.Combine(folder, DepotBackup.OfPostgres), database);

        // The tool works on the files above, and reads its own export.
        await WriteLinesAsync(ServeTour.FileName, [ServeTour.Configuration]);
        using var first = new ToolTour(folder, tool);
        await WriteLinesAsync(ToolTour.ExportFileName, [(await first.RunAsync(ToolTour.ExportCommand)).Output.TrimEnd()]);
        using var tour = new ToolTour(folder, tool);
        await SiteTour.AddFilesAsync(tour);
        await WriteLinesAsync(ToolTour.FileName, await tour.TakeAsync(nats));

        Task WriteLinesAsync(string name, IEnumerable<string> lines) =>
            File.WriteAllTextAsync(Path.Combine(folder, name), string.Concat(lines.Select(static line => line + "\n")));
    }

    private static string Variable(string name) => Environment.GetEnvironmentVariable(name)
        ?? throw new InvalidOperationException($"{name} is not set. Run eng/freeze-release.sh, which sets it.");

    private static async Task<IReadOnlyList<string>> DrawAsync()
    {
        await using var store = await DrawingStore.OpenAsync(static o =>
            o with { StorageFactory = static _ => new Disk(WireSamples.Author), TimeProvider = new Clock() });
        store.Dispatch(new Drawn(1));
        store.Dispatch(new Drawn(3));
        return store.State.Lines;
    }
}
