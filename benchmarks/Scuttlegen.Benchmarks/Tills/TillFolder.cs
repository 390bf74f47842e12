using System.Diagnostics;
using Scuttlegen.Sqlite;

namespace Scuttlegen.Benchmarks.Tills;

/// <summary>The logs and keys of some peers. They write so many sales in all, and wait for the disk after each group.</summary>
internal sealed class TillFolder(string folder, int sales, int together)
{
    private readonly InMemoryNetwork _network = new();

    public int Sales => sales;

    public int Together => together;

    public string PathOf(string file) => Path.Combine(folder, file);

    /// <summary>A new folder, in memory if possible: a million flushes to a disk take too long.</summary>
    public static DirectoryInfo CreateTemporary() => Directory.Exists("/dev/shm")
        ? Directory.CreateDirectory($"/dev/shm/scuttlegen-tills-{Environment.ProcessId}")
        : Directory.CreateTempSubdirectory("scuttlegen-tills-");

    /// <summary>Runs this program again, and waits until it has ended.</summary>
    /// <returns>Its output.</returns>
    public static async Task<string> StartAsync(string[] arguments, string? heapLimit = null)
    {
        var start = new ProcessStartInfo("dotnet", [typeof(TillFolder).Assembly.Location, .. arguments]) { RedirectStandardOutput = true };
        if (heapLimit is not null) start.Environment["DOTNET_GCHeapHardLimit"] = heapLimit;
        using var child = Process.Start(start)!;
        var output = await child.StandardOutput.ReadToEndAsync();
        await child.WaitForExitAsync();
        return child.ExitCode == 0 ? output.Trim() : throw new InvalidOperationException($"'{string.Join(' ', arguments)}' has failed.");
    }

    public StoreOptions Connect(StoreOptions options) => options.UseTransport(_network.Connect());

    public ValueTask<TillStore> OpenAsync(
        string name, Func<StoreOptions, StoreOptions>? configure = null, string rules = "first", bool hasAuthority = false)
    {
        return TillStore.OpenSavingAsync(Configure, rules, hasAuthority);

        StoreOptions Configure(StoreOptions options)
        {
            options = options.UseEd25519(PathOf($"{name}.key")).WithoutOwner().UseSqlite(PathOf($"{name}.db"));
            return configure?.Invoke(options) ?? options;
        }
    }

    /// <summary>Lets some stores write all sales in turn.</summary>
    public async Task SellAsync(params TillStore[] stores)
    {
        for (var number = 0; number < sales; number++)
        {
            var store = stores[number / together % stores.Length];
            if ((number + 1) % together == 0 || number + 1 == sales) await store.DispatchAsync(Sold.Numbered(number));
            else store.Dispatch(Sold.Numbered(number));
        }
    }

    /// <summary>Leaves a log with the sales of several writers in turn, as a peer has stored them that was online all the time.</summary>
    public async Task WriteInterleavedAsync(string name, int writers)
    {
        var names = Enumerable.Range(0, writers).Select(static number => $"writer-{number}").ToList();
        List<TillStore> stores = [];
        foreach (var each in names) stores.Add(await OpenAsync(each));
        await SellAsync([.. stores]);
        foreach (var store in stores) await store.DisposeAsync();
        await (await OpenAsync(name)).DisposeAsync();
        await CopyInTurnAsync(names, name);
        await (await OpenAsync(name)).DisposeAsync();
        names.ForEach(Delete);
    }

    /// <summary>Leaves a log with the sales of many writers, one after the other, and without a saved state.</summary>
    public async Task WriteInShiftsAsync(string name, int writers)
    {
        await (await OpenAsync(name)).DisposeAsync();
        for (var writer = 0; writer < writers; writer++)
        {
            var share = (sales / writers) + (writer < sales % writers ? 1 : 0);
            await using (var store = await OpenAsync("shift")) await new TillFolder(folder, share, together).SellAsync(store);
            await CopyInTurnAsync(["shift"], name);
            Delete("shift");
            File.Delete(PathOf("shift.key"));
        }
    }

    public void Delete(string name)
    {
        foreach (var file in Directory.GetFiles(folder, $"{name}.db*")) File.Delete(file);
    }

    private async Task CopyInTurnAsync(List<string> writers, string name)
    {
        var id = StoreId.Create(nameof(TillStore), "");
        var logs = writers.Append(name).Select(each => new SqliteFeedStorage(PathOf($"{each}.db"))).ToList();
        foreach (var log in logs) await log.OpenAsync(id);
        var readers = logs[..^1].ConvertAll(static log => log.ReadAsync().GetAsyncEnumerator());
        List<StoredBatch> batches = [];
        for (var turn = 0; readers.Count > 0; turn++)
        {
            var reader = readers[turn % readers.Count];
            if (await reader.MoveNextAsync()) batches.Add(reader.Current);
            else readers.Remove(reader);
            if (batches.Count < 1000 && readers.Count > 0) continue;
            await logs[^1].AppendAsync(batches);
            batches.Clear();
        }

        foreach (var log in logs) await log.DisposeAsync();
    }
}
