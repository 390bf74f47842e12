using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Net;
using System.Net.WebSockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen;
using Scuttlegen.AspNetCore;
using Scuttlegen.Streams;

namespace ReleaseProgram;

/// <summary>The routes and metrics that other programs rely on, a fact in each line. Later releases may add facts.</summary>
public static class HostingTour
{
    private const string StoreTag = "scuttlegen.store.name";

    /// <summary>What the endpoints answer at their default routes.</summary>
    public static async Task<IReadOnlyList<string>> ListRoutesAsync()
    {
        var builder = WebApplication.CreateSlimBuilder(new WebApplicationOptions { EnvironmentName = "Development" });
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(static kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        builder.Services.AddGossip();
        builder.Services.AddChoreStore(
            static (services, o) => o.AllowUnsigned().UseMemory().UseTcp(services.GetRequiredService<StreamTransport>()));
        await using var application = builder.Build();
        application.MapGossip().AllowAnonymous();
        application.MapSignalling();
        application.MapInspector();
        await application.StartAsync();

        var site = new Uri(application.Urls.Single());
        using var http = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false }) { BaseAddress = site };
        List<string> facts = [];
        foreach (var path in new[] { "/inspector", "/inspector/", "/gossip", "/signalling/kitchen" })
            facts.Add($"GET {path}: {Describe(await http.GetAsync(path))}");
        facts.Add($"POST /inspector/ask: {Describe(await http.PostAsync("/inspector/ask", new StringContent("""{"ask":"stores"}""")))}");
        foreach (var path in new[] { "/gossip", "/signalling/kitchen" })
            facts.Add($"WebSocket {path}: {await ConnectAsync(new UriBuilder(site) { Scheme = "ws", Path = path }.Uri)}");
        await application.StopAsync();
        return facts;
    }

    /// <summary>Each instrument with its kind and unit, and the tags of its measurements with their values.</summary>
    public static async Task<IReadOnlyList<string>> ListMetricsAsync()
    {
        var facts = new ConcurrentDictionary<string, bool>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, self) =>
        {
            if (instrument.Meter.Name != "Scuttlegen") return;
            facts[$"{instrument.Name}: {instrument.GetType().Name.Split('`')[0].Replace("Observable", "")} in {instrument.Unit}"] = true;
            self.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<double>((instrument, _, tags, _) => Note(instrument, tags));
        listener.SetMeasurementEventCallback<long>((instrument, _, tags, _) => Note(instrument, tags));
        listener.Start();

        var room = new WorkshopRoom();
        await using var ann = await room.OpenAsync(1);
        await using var ben = await room.OpenAsync(2);
        await WorkshopLogs.WorkAsync(ann, ben);
        await Waiting.UntilAsync(
            () =>
            {
                listener.RecordObservableInstruments();
                return new[] { "storage.duration", "update.delay" }
                    .All(name => facts.ContainsKey($"scuttlegen.{name}: tag {StoreTag}"));
            },
            () => "all instruments have measured");
        return [.. facts.Keys.Order(StringComparer.Ordinal)];

        void Note(Instrument instrument, ReadOnlySpan<KeyValuePair<string, object?>> tags)
        {
            foreach (var (tag, value) in tags)
                facts[$"{instrument.Name}: tag {tag}{(tag == StoreTag ? "" : $" = {value}")}"] = true;
        }
    }

    internal static string Describe(HttpResponseMessage response)
    {
        using (response)
        {
            var detail = response.IsSuccessStatusCode ? response.Content.Headers.ContentType?.MediaType : $"{response.Headers.Location}";
            return $"{(int)response.StatusCode} {detail}".TrimEnd();
        }
    }

    internal static async Task<WebSocketState> ConnectAsync(Uri address)
    {
        using var socket = new ClientWebSocket { Options = { Proxy = null } };
        await socket.ConnectAsync(address, CancellationToken.None);
        return socket.State;
    }
}
