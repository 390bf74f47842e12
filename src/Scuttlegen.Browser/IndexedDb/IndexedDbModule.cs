using System.Runtime.InteropServices.JavaScript;

namespace Scuttlegen.Browser;

/// <summary>The functions of <c>indexedDb.js</c>.</summary>
internal static partial class IndexedDbModule
{
    private const string Name = "Scuttlegen.Browser/indexedDb";

    /// <summary>Loads the module. Call this before all other methods.</summary>
    public static Task LoadAsync(CancellationToken cancellationToken) =>
        JSHost.ImportAsync(Name, "../_content/Scuttlegen.Browser/indexedDb.js", cancellationToken);

    [JSImport("open", Name)]
    public static partial Task<JSObject> OpenAsync(
        string database,
        string name,
        string? movedFrom,
        string store,
        string newSource,
        [JSMarshalAs<JSType.Function<JSType.String>>] Action<string?> onMessage);

    [JSImport("erase", Name)]
    public static partial Task EraseAsync(string database, string name, string? movedFrom);

    [JSImport("announce", Name)]
    public static partial void Announce(JSObject log, string message);

    [JSImport("lock", Name)]
    public static partial Task<JSObject> LockAsync(JSObject log, string name);

    [JSImport("unlock", Name)]
    public static partial Task UnlockAsync(JSObject held);

    /// <summary>Asks the browser not to evict the data of this site. Completes when the browser or the user has answered.</summary>
    [JSImport("persist", Name)]
    public static partial Task<bool> PersistAsync();

    [JSImport("nextPage", Name)]
    public static partial byte[] NextPage(JSObject list);

    [JSImport("close", Name)]
    public static partial Task CloseAsync(JSObject log);

    [JSImport("listOpenSources", Name)]
    public static partial Task<string> ListOpenSourcesAsync(JSObject log);

    [JSImport("beginReplay", Name)]
    public static partial Task<int> BeginReplayAsync(JSObject log);

    [JSImport("endReplay", Name)]
    public static partial Task EndReplayAsync(JSObject log);

    [JSImport("record", Name)]
    public static partial Task RecordAsync(JSObject log, string self, string proofs);

    [JSImport("readProofs", Name)]
    public static partial Task<string> ReadProofsAsync(JSObject log);

    [JSImport("read", Name)]
    public static partial Task<JSObject> ReadAsync(JSObject log, bool withCovered);

    [JSImport("readNew", Name)]
    public static partial Task<JSObject> ReadNewAsync(JSObject log);

    [JSImport("append", Name)]
    public static partial Task AppendAsync(JSObject log, byte[] bytes);

    [JSImport("readCut", Name)]
    public static partial Task<JSObject> ReadCutAsync(JSObject log);

    [JSImport("writeCut", Name)]
    public static partial Task WriteCutAsync(JSObject log, byte[] bytes, string forgotten);

    [JSImport("readState", Name)]
    public static partial Task<JSObject> ReadStateAsync(JSObject log);

    [JSImport("writeState", Name)]
    public static partial Task WriteStateAsync(JSObject log, byte[] bytes);

    [JSImport("get", Name)]
    public static partial Task<JSObject> GetAsync(JSObject log, string key);

    [JSImport("put", Name)]
    public static partial Task PutAsync(JSObject log, string key, byte[] bytes);

    [JSImport("remove", Name)]
    public static partial Task RemoveAsync(JSObject log, string key);

    [JSImport("listKeys", Name)]
    public static partial Task<string> ListKeysAsync(JSObject log, string prefix);

    [JSImport("getAll", Name)]
    public static partial Task<JSObject> GetAllAsync(JSObject log, string prefix);

    [JSImport("getOrAddText", Name)]
    public static partial Task<string> GetOrAddTextAsync(string database, string name, string text);
}
