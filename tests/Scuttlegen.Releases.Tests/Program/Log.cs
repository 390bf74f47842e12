using Scuttlegen;
using Scuttlegen.Encryption;

namespace ReleaseProgram;

/// <summary>A log in SQLite that a release writes, and that all later ones must open as it was.</summary>
/// <param name="Name">Names the log's files.</param>
/// <param name="WriteAsync">Writes the log to a path; <see langword="null"/> if this version refuses to write such updates.</param>
/// <param name="DescribeAsync">Opens the log at a path and says what it holds.</param>
public sealed record Log(string Name, Func<string, Task>? WriteAsync, Func<string, Task<IReadOnlyList<string>>> DescribeAsync)
{
    public string FileName => Name + ".sqlite";

    /// <summary>The file that says what the log held when it was written.</summary>
    public string TextName => Name + ".log.txt";

    public static StoreOptions Unsigned(StoreOptions options) => options.AllowUnsigned();

    public static StoreOptions Signed(StoreOptions options) => options.UseEd25519(Identities.KeyOf(1)).WithoutOwner();

    public static StoreOptions SignedBySecond(StoreOptions options) => options.UseEd25519(Identities.KeyOf(2)).WithoutOwner();

    public static StoreOptions Encrypted(StoreOptions options) =>
        Signed(options).UseRoomKeys(new RoomKeyRing(Identities.RoomKey(2), Identities.RoomKey()));

    /// <summary>Short intervals, so that writing the files takes seconds. The store may lack an owner and a storage.</summary>
    public static StoreOptions Quick(StoreOptions options) => options.WithoutOwner().UseMemory() with
    {
        StorageFactory = options.StorageFactory,
        Gossip = new GossipOptions
        {
            HeartbeatInterval = TimeSpan.FromMilliseconds(50),
            ReconcileInterval = TimeSpan.FromMilliseconds(100),
            PullJitter = TimeSpan.FromMilliseconds(5),
        },
    };

    public static Log OfBoard(string name, Func<string, Task> write, Func<StoreOptions, StoreOptions> trust) =>
        new(name, write, path => StoreReport.DescribeAsync<BoardStore, Board>(
            report => BoardStore.OpenAsync(o => trust(o with { LoggerFactory = report }).UseSqlite(path)),
            static board => board));

    public static Log OfNotebook(string name, Func<string, Task> write) =>
        new(name, write, static path => StoreReport.DescribeAsync<NotebookStore, Notebook>(
            report => NotebookStore.OpenAsync(o =>
                Signed(o with { LoggerFactory = report, Genesis = Identities.Genesis }).UseSqlite(path)),
            static notebook => new
            {
                notebook.Text,
                notebook.LastKnock,
                notebook.Title,
                Roles = notebook.Access.Grants.Select(static grant => $"{grant.Key}: {grant.Value.Role} by {grant.Value.By}"),
            }));
}
