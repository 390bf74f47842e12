using Scuttlegen;
using Scuttlegen.Browser;
using Scuttlegen.Storage;
using Scuttlegen.Testing;

namespace BrowserPage;

/// <summary>Checks that need no store, but functions of the browser. A test asks for one by the address of the page.</summary>
internal static class Checks
{
    /// <param name="name">The name of the check.</param>
    /// <param name="read">Reads a file of the site.</param>
    /// <returns>What the test compares.</returns>
    public static Task<string> RunAsync(string name, Func<string, Task<string>> read) => name switch
    {
        "transport" => CheckTransportAsync(),
        "signatures" => JudgeSignaturesAsync(read),
        "storage" => CheckStorageAsync(),
        "stale-tab" => CheckStaleTabAsync(),
        "values" => CheckValuesAsync(),
        "ice-servers" => JudgeIceServersAsync(read),
        "key" => CheckKeyAsync(),
        _ => throw new ArgumentException($"There is no check '{name}'.", nameof(name)),
    };

    private static async Task<string> CheckTransportAsync()
    {
        var options = new StoreOptions().UseTabs();
        await TransportRules.CheckAsync(() => options.TransportFactory!(options));
        return "passed";
    }

    /// <summary>
    /// Says of each line of the file <c>signatures</c>, with key, message and signature, whether the signature is valid: 1 or 0.
    /// </summary>
    private static async Task<string> JudgeSignaturesAsync(Func<string, Task<string>> read)
    {
        using var key = await BrowserKey.LoadOrCreateAsync();
        var options = new StoreOptions().UseBrowserKey(key);
        using var signer = options.SignerFactory!(options);
        return string.Concat((await read("signatures")).Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line =>
        {
            var parts = line.Split(' ').Select(Convert.FromHexString).ToArray();
            return signer.Verify(new PeerId(parts[0]), parts[1], parts[2]) ? '1' : '0';
        }));
    }

    /// <summary>Says of each line of the file <c>ice-servers</c>, with address, user name and password, why it is refused.</summary>
    private static async Task<string> JudgeIceServersAsync(Func<string, Task<string>> read) =>
        string.Join('\n', (await read("ice-servers")).Split('\n').Select(static line => line.Split('|')).Select(static parts =>
        {
            try
            {
                _ = new StoreOptions().UseWebRtc("ws://localhost/room", new() { IceServers = [new IceServer(parts[0], parts[1], parts[2])] });
                return "accepted";
            }
            catch (ArgumentException refusal)
            {
                return refusal.Message;
            }
        }));

    /// <summary>Says whether the storage is persistent, and whether the key file is still read after an editor has saved it.</summary>
    private static async Task<string> CheckKeyAsync()
    {
        using var key = await BrowserKey.LoadOrCreateAsync();
        var edited = $"\uFEFF{key.ToKeyFile().Replace("\n", " \r\n", StringComparison.Ordinal)}\r\n";
        using var copy = await BrowserKey.ImportAsync(edited, "copy");
        return $"persistent {await BrowserKey.RequestPersistenceAsync()}, same {copy.Peer == key.Peer}";
    }

    private static async Task<string> CheckStorageAsync()
    {
        // The machine may be busy with other things.
        await StorageRules.CheckAsync(CreateStorage, timeLimit: TimeSpan.FromMinutes(3));
        return "passed";
    }

    /// <summary>
    /// Opens three storages in one database, as three tabs would. The third holds another store. Says which keys the first finds, and
    /// which ones the others find after the first has added one.
    /// </summary>
    private static async Task<string> CheckValuesAsync()
    {
        await using IFeedStorage first = CreateStorage("check"), second = CreateStorage("check");
        await using var third = CreateShared("other");
        await first.OpenAsync(StoreId.Create("Check", ""));
        await second.OpenAsync(StoreId.Create("Check", ""));
        await third.OpenAsync(StoreId.Create("Check", "other room"));
        var found = await ListAsync(first);
        await first.WriteValueAsync($"{found}x", new byte[1]);
        return $"[{found}] [{await ListAsync(second)}] [{await ListAsync(third)}]";

        static async Task<string> ListAsync(IFeedStorage storage) => string.Join(',', await storage.ListKeysAsync(""));
    }

    private static IFeedStorage CreateShared(string name)
    {
        var options = new StoreOptions().UseIndexedDb("check", name);
        return options.StorageFactory(options);
    }

    /// <summary>A tab that has missed an erasing cut writes an erased batch, an earlier cut and its state. Says what is stored.</summary>
    private static async Task<string> CheckStaleTabAsync()
    {
        await using IFeedStorage fresh = CreateShared("room"), stale = CreateShared("room"), next = CreateShared("room");
        var store = StoreId.Create("Check", "");
        var author = await fresh.OpenAsync(store);
        await stale.OpenAsync(store);
        await fresh.AppendAsync([Batch(1), Batch(2), Batch(3), Batch(4)]);
        await fresh.WriteCutAsync(Cut(2), new Dictionary<Source, ulong> { [author] = 2 });
        await fresh.WriteCutAsync(Cut(3), new Dictionary<Source, ulong>());
        await stale.AppendAsync([Batch(1), Batch(2), Batch(3), Batch(4), Batch(5)]);
        await stale.WriteCutAsync(Cut(1), new Dictionary<Source, ulong>());
        await ((ISavedStates)stale).WriteStateAsync(new byte[9]);
        await next.OpenAsync(store);
        var cuts = next;
        return $"all {await ListAsync(next.ReadAsync())}, tail {await ListAsync(cuts.ReadAfterCutAsync())}, "
            + $"cut {(await cuts.ReadCutAsync())!.Covered[0].Sequence}, state {(await ((ISavedStates)next).ReadStateAsync()).Length}";

        StoredBatch Batch(byte sequence) => new(author, sequence, new byte[] { 0x82, sequence, 1 }, default, default);

        StoredCut Cut(byte end) => new(new[] { end }, new[] { end }, [new CoveredPart(author, end, end, new byte[32], false)]);

        static async Task<string> ListAsync(IAsyncEnumerable<StoredBatch> batches)
        {
            var text = "";
            await foreach (var batch in batches) text += batch.ChainBefore;
            return text;
        }
    }

    private static IFeedStorage CreateStorage(string name)
    {
        var options = new StoreOptions().UseIndexedDb(name);
        return options.StorageFactory(options);
    }
}
