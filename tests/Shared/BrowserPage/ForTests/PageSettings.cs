using Microsoft.Extensions.Logging;
using Scuttlegen;
using Scuttlegen.Browser;

namespace BrowserPage;

/// <content>What only some tests ask for.</content>
internal sealed partial class PageSettings
{
    /// <summary>The check to run in place of showing a store.</summary>
    public string? Check => _values.GetValueOrDefault("check");

    /// <summary>Whether the page has a button that opens the inspector.</summary>
    public bool ShowsInspector => _values.ContainsKey("inspector");

    /// <summary>The assemblies to load first: those that the project file excludes from the first visit.</summary>
    public string[] LazyAssemblies => Check is not null
        ? ["Scuttlegen.Testing.wasm"]
        : _values.ContainsKey("nats") ? ["NATS.Client.Core.wasm", "NATS.NKeys.wasm", "Scuttlegen.Nats.wasm"]
        : ShowsInspector ? ["Scuttlegen.Inspector.wasm"]
        : [];

    /// <summary>Writes to the browser's console.</summary>
    public ILoggerFactory Log { get; set; } = null!;

    partial void AddLog(ref StoreOptions options)
    {
        if (_values.ContainsKey("log")) options = options with { LoggerFactory = Log };
    }

    /// <summary>Fetching fails the first time. From then on it gives the TURN server, each time with another password.</summary>
    partial void AddIceServers(ref WebRtcOptions options)
    {
        if (_values.TryGetValue("stun", out var stun)) options = options with { IceServers = [new IceServer(stun)] };
        if (!_values.TryGetValue("turn", out var turn)) return;
        var calls = 0;
        options = options with
        {
            FetchIceServers = _ => Task.FromResult<IEnumerable<IceServer>>(
                ++calls == 1 ? throw new IOException("No password today.") : [new IceServer(turn, "ann", $"password {calls}")]),
        };
    }

    partial void AddGenesis(ref StoreOptions options)
    {
        if (_values.TryGetValue("genesis", out var genesis)) options = options with { Genesis = Genesis.Parse(genesis) };
    }

    partial void AddNats(List<Func<StoreOptions, StoreOptions>> media)
    {
        if (_values.TryGetValue("nats", out var broker)) media.Add(o => o.UseNats(broker));
    }
}
