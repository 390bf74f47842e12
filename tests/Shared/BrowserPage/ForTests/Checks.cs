using System.Globalization;
using Scuttlegen;
using Scuttlegen.Browser;
using Scuttlegen.Testing;
using Scuttlegen.Wire;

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
                new StoreOptions().UseWebRtc("ws://localhost/room", new() { IceServers = [new IceServer(parts[0], parts[1], parts[2])] });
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

    /// <summary>Writes to a storage, opens it again, and returns what it holds, before and after a cut.</summary>
    private static async Task<string> CheckStorageAsync()
    {
        var store = StoreId.Create("Check", "");
        var author = new Source(new PeerId(new byte[PeerId.Size]), 1);
        await using var storage = Create();
        var self = await storage.OpenAsync(store);
        await storage.AppendAsync([Batch(1, 2), Batch(3, 1)]);
        await storage.AppendAsync([Batch(4, 1)]);
        await storage.AppendAsync([Batch(5, 1), Batch(6, 1)]);
        var next = Source.NewIncarnation(self.Peer);
        await storage.RecordAsync(next, [new StoredProof(author, new byte[] { 7 })]);
        await storage.RecordAsync(next, [new StoredProof(author, new byte[] { 8 }), new StoredProof(self, new byte[] { 9 })]);
        await storage.BeginReplayAsync();
        var text = await DescribeAsync();

        var cuts = (ICutStorage)storage;
        var covered = new CoveredPart(author, 5, 50, new byte[32], HasBranches: false);
        await cuts.WriteCutAsync(new StoredCut(new byte[] { 1 }, new byte[] { 2, 3 }, [covered]), new Dictionary<Source, ulong> { [author] = 4 });
        return text + await DescribeAsync();

        static IFeedStorage Create()
        {
            var options = new StoreOptions().UseIndexedDb("check");
            return options.StorageFactory(options);
        }

        async Task<string> DescribeAsync()
        {
            await storage.DisposeAsync();
            var isSame = await storage.OpenAsync(store) == next;
            var proofs = string.Join(' ', (await storage.ReadProofsAsync()).Select(static proof => proof.Record.Span[0]));
            var cut = await ((ICutStorage)storage).ReadCutAsync();
            var all = await ReadAsync(storage.ReadAsync());
            var after = await ReadAsync(((ICutStorage)storage).ReadAfterCutAsync());
            var replays = await storage.BeginReplayAsync();
            return string.Create(
                CultureInfo.InvariantCulture,
                $"{isSame}; {all}; after the cut {after}; proofs {proofs}; snapshot {cut?.Snapshot.Length}, {cut?.Covered[0].Sequence}; replays {replays}\n");
        }

        StoredBatch Batch(ulong first, ulong count)
        {
            var header = new CborWriter(new byte[20]);
            header.WriteArrayHeader(2);
            header.WriteUInt64(first);
            header.WriteUInt64(count);
            return new StoredBatch(author, first * 10, header.Written.ToArray(), new byte[] { 1, 2, 3 }, new byte[(int)first]);
        }

        static async Task<string> ReadAsync(IAsyncEnumerable<StoredBatch> batches)
        {
            List<string> texts = [];
            await foreach (var batch in batches)
                texts.Add(string.Create(CultureInfo.InvariantCulture, $"{batch.ChainBefore}:{batch.Body.Length}:{batch.Signature.Length}"));
            return string.Join(' ', texts);
        }
    }
}
