using Scuttlegen;
using Scuttlegen.Browser;
using Scuttlegen.Streams;

namespace BrowserPage;

/// <summary>What the address of the page says about its store, such as <c>?tabs&amp;dial=ws://…</c>.</summary>
internal sealed partial class PageSettings(Uri address)
{
    private static readonly TimeSpan Impatience = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, string> _values = address.Query
        .Split(['?', '&'], StringSplitOptions.RemoveEmptyEntries)
        .Select(static setting => setting.Split('=', 2))
        .ToDictionary(static pair => pair[0], static pair => Uri.UnescapeDataString(pair[^1]), StringComparer.Ordinal);

    /// <summary>Opens the store that the address describes.</summary>
    public async Task<BoardStore> OpenAsync()
    {
        var key = _values.ContainsKey("signed") ? await BrowserKey.LoadOrCreateAsync() : null;
        var roomKeys = _values.TryGetValue("room-key", out var room) ? await BrowserRoomKeys.CreateAsync(Convert.FromHexString(room)) : null;
        return await BoardStore.OpenAsync(o =>
        {
            o = o.UseIndexedDb("board");
            o = key is null ? o.AllowUnsigned() : o.UseBrowserKey(key).WithoutOwner();
            if (roomKeys is not null) o = o.UseBrowserRoomKeys(roomKeys);
            AddGenesis(ref o);
            AddLog(ref o);
            var media = Media();
            AddNats(media);
            return media.Count == 0 ? o : o.UseTransports([.. media]);
        });
    }

    private List<Func<StoreOptions, StoreOptions>> Media()
    {
        List<Func<StoreOptions, StoreOptions>> media = [];
        if (_values.ContainsKey("tabs")) media.Add(static o => o.UseTabs());
        if (_values.TryGetValue("dial", out var server)) media.Add(o => o.UseWebSocket(server, Tokens(), Configure));
        if (_values.TryGetValue("web-rtc", out var room)) media.Add(o => o.UseWebRtc(room, WebRtc()));
        return media;
    }

    /// <summary>Hands out the listed tokens in turn, and then the last one again.</summary>
    private Func<CancellationToken, Task<string?>>? Tokens()
    {
        if (!_values.TryGetValue("tokens", out var list)) return null;
        var (tokens, calls) = (list.Split(','), 0);
        return async _ =>
        {
            await Task.Yield();
            return tokens[Math.Min(calls++, tokens.Length - 1)];
        };
    }

    private StreamTransportOptions Configure(StreamTransportOptions tcp) => _values.ContainsKey("impatient")
        ? tcp with { ConnectTimeout = Impatience, HandshakeTimeout = Impatience }
        : _values.ContainsKey("eager") ? tcp with { ReconnectDelayMax = tcp.ReconnectDelayMin }
        : tcp;

    private WebRtcOptions WebRtc()
    {
        var webRtc = _values.ContainsKey("impatient") ? new WebRtcOptions { ConnectTimeout = Impatience } : new WebRtcOptions();
        AddIceServers(ref webRtc);
        return webRtc;
    }

    partial void AddIceServers(ref WebRtcOptions options);

    partial void AddLog(ref StoreOptions options);

    partial void AddGenesis(ref StoreOptions options);

    partial void AddNats(List<Func<StoreOptions, StoreOptions>> media);
}
