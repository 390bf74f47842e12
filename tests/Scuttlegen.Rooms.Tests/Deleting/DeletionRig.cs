using System.Text;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Attachments;
using Scuttlegen.Rooms.Tests.Attachments;

namespace Scuttlegen.Rooms.Tests.Deleting;

/// <summary>A host with files and a table, and a search through all that it and its devices have stored.</summary>
public abstract class DeletionRig : IAsyncDisposable
{
    private protected Company Company { get; } = new();

    protected static CancellationToken Soon => Company.Soon;

    protected RoomHost<Site> Host => Company.Host;

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return Company.DisposeAsync();
    }

    protected static async Task<Attachment> WriteAsync(SiteStore store, string text)
    {
        var photo = await store.AddAsync([.. Encoding.UTF8.GetBytes($"{text} photo"), .. new byte[20_000]]);
        await store.DispatchAsync([new Found(text), new Attached(photo)], Soon);
        return photo;
    }

    protected static async Task VisitAsync(RoomSet<SiteStore> device, string room, string? text = null)
    {
        await using var lease = await device.OpenAsync(room, Soon);
        if (text is not null) await WriteAsync(lease.Store, text);
        await lease.Store.Sync.WhenUpToDateAsync(Soon);
        foreach (var photo in lease.Store.State.Photos) await lease.Store.Attachments.PinAsync(photo, cancellationToken: Soon);
    }

    protected static Task HoldsAsync(RoomSet<SiteStore> device, params string[] rooms) =>
        Waiting.UntilAsync(async () => (await device.ListAsync(Soon)).Select(static held => held.Room).SequenceEqual(rooms));

    protected Task StartAsync(Action<RoomsBuilder<Site>>? configure = null)
    {
        Company.Configure = (rooms, services) =>
        {
            services.AddScoped(_ => OpenOffice());
            rooms.UseAttachmentFolder(Path.Combine(Company.Folder, "files"));
            configure?.Invoke(rooms);
        };
        return Company.StartAsync("harbour", "mill");
    }

    /// <summary>A device with all rooms in one file.</summary>
    protected RoomSet<SiteStore> Phone(string user) => new(
        SiteStore.OpenAsync,
        Company.Address,
        (room, o) => Company.OptionsOf($"{user}-phone", room, o).UseSqlite(Path.Combine(Company.Folder, $"{user}-phone", "all.db"), room),
        _ => Task.FromResult<string?>(Company.Token(user)));

    /// <summary>Leaves the text <c>UNSENT</c> and a photo pending in a room of Ann's laptop.</summary>
    protected async Task LeaveUnsentAsync(string room)
    {
        await using (var online = Company.Device("ann-laptop")) await VisitAsync(online, room);
        await using var offline = Company.Device("ann-laptop", token: static () => null);
        await WriteAsync((await offline.OpenAsync(room, Soon)).Store, "UNSENT");
    }

    protected async Task BackUpAsync()
    {
        await Company.StopAsync();
        Company.Copy("sites", "backup");
        await Company.StartAsync();
    }

    protected async Task RestoreAsync()
    {
        await Company.StopAsync();
        Directory.Delete(Path.Combine(Company.Folder, "sites"), recursive: true);
        Company.Copy("backup", "sites");
        await File.WriteAllTextAsync(Path.Combine(Company.Folder, "sites", "restored"), "", Soon);
        await Company.StartAsync();
    }

    protected string[] FilesWith(string text, string folder = "")
    {
        while (true)
        {
            try
            {
                // A lock file cannot be read while it is held. It has only sources and numbers.
                return [.. Directory.GetFiles(Path.Combine(Company.Folder, folder), "*", SearchOption.AllDirectories)
                    .Where(file => !file.EndsWith("-lock", StringComparison.Ordinal) && Holds(file))];
            }
            catch (IOException gone) when (gone is FileNotFoundException or DirectoryNotFoundException)
            {
                // A log has closed meanwhile, so its content may have moved to a file that was searched already.
            }
        }

        bool Holds(string file)
        {
            using var reader = new StreamReader(File.Open(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete));
            return reader.ReadToEnd().Contains(text, StringComparison.Ordinal);
        }
    }

    protected Task IsGoneAsync(string text, string folder = "") =>
        Waiting.UntilAsync(() => FilesWith(text, folder) is [], () => string.Join(", ", FilesWith(text, folder)));

    private protected Office OpenOffice() =>
        new(new DbContextOptionsBuilder<Office>().UseSqlite($"Data Source={Company.Folder}/office.db;Pooling=false").Options);
}
