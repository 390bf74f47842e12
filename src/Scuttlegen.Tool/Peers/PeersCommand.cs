using System.ComponentModel;
using System.Globalization;
using Scuttlegen.Tool.Logs;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool.Peers;

/// <summary>Lists the peers of a room on NATS. Heartbeats have only a hash of the updates, so it copies each log to count them.</summary>
internal sealed class PeersCommand : ToolCommand<PeersCommand.Settings>
{
    protected override async Task<int> RunAsync(Terminal terminal, Settings settings, CancellationToken cancellationToken)
    {
        if (!settings.Addresses.All(NatsPeer.IsAddress))
            throw new UsageException("The address of a NATS server begins with nats://, tls://, nats+ws:// or nats+wss://.");
        using var keys = RoomKeys.Read(settings.RoomKeyFiles);
        var heard = await Task.WhenAll(settings.Addresses.Select(address => NatsPeer.FindAllAsync(settings, address, cancellationToken)))
            .ConfigureAwait(false);
        var peers = heard.SelectMany(static found => found).DistinctBy(static peer => peer.Process).ToList();
        var logs = new FeedEnds?[peers.Count];
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = 8, CancellationToken = cancellationToken };
        await terminal.WithProgressAsync("Fetching", _ => Parallel.ForAsync(0, peers.Count, parallel, ReadAsync)).ConfigureAwait(false);
        var longest = logs.OfType<FeedEnds>().SelectMany(static log => log.Sources, static (log, source) => (Log: log, Source: source))
            .OrderByDescending(static feed => feed.Log.CountOf(feed.Source)).DistinctBy(static feed => feed.Source).ToList();

        // A peer may lack an update only because its log was copied earlier. A second copy shows that.
        var suspects = Enumerable.Range(0, peers.Count).Where(index => CountBehind(logs[index]) > 0).ToList();
        await terminal.WithProgressAsync("Checking", _ => Parallel.ForEachAsync(suspects, parallel, ReadAsync)).ConfigureAwait(false);
        var rows = peers.Zip(logs, (peer, log) => new
        {
            peer.Heartbeat.Name,
            Peer = peer.Source.Peer.ToString(),
            Source = settings.Json ? peer.Source.ToString() : peer.ShortId,
            Version = peer.Heartbeat.Build?.ToString(),
            Rules = peer.Heartbeat.Rules?.ToString("x16", CultureInfo.InvariantCulture),
            IsKnown = log is not null,
            Updates = log?.Sources.Sum(source => (long)log.CountOf(source)),
            Behind = CountBehind(log),
        }).ToList();
        var cells = rows.Select(static row => (string[])
            [row.Name ?? "-", row.Source, row.Version ?? "-", row.Rules ?? "-", Number(row.Updates), Number(row.Behind)]);
        if (settings.Json) terminal.WriteJson(new { Store = settings.RequireStoreId().ToString(), Peers = rows });
        else terminal.WriteTable(["Name", "Id", "Version", "Rules", "#Updates", "#Behind"], cells);
        return rows.TrueForAll(static row => row.Behind == 0) ? ExitCode.Success : ExitCode.Finding;

        long? CountBehind(FeedEnds? log) => log is null
            ? null
            : longest.Sum(feed => (long)(feed.Log.CountOf(feed.Source) - FeedEnds.FindCommon(feed.Log, log, feed.Source)));

        async ValueTask ReadAsync(int index, CancellationToken stop)
        {
            try
            {
                using var copy = await OpenedLog.CopyAsync(peers[index], settings, keys, static _ => { }, stop).ConfigureAwait(false);
                logs[index] = new FeedEnds(copy.Reader, static _ => { }, stop);
            }
            catch (IOException unknown)
            {
                logs[index] = null;
                terminal.WriteNote(unknown.Message);
            }
        }
    }

    private static string Number(long? number) => number?.ToString("N0", CultureInfo.InvariantCulture) ?? "unknown";

    internal sealed class Settings : StoreSettings
    {
        [CommandArgument(0, "<ADDRESS>")]
        [Description("A NATS server, such as nats://127.0.0.1:4222. Name several to include sites that are cut off from each other.")]
        public string[] Addresses { get; init; } = [];
    }
}
