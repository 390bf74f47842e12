using System.ComponentModel;
using System.Globalization;
using Scuttlegen.Sqlite;
using Scuttlegen.Tool.Peers;
using Scuttlegen.Tool.Values;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool.Logs;

/// <summary>Says which updates only one of two logs has.</summary>
internal sealed class DiffCommand : ToolCommand<DiffCommand.Settings>
{
    protected override async Task<int> RunAsync(Terminal terminal, Settings settings, CancellationToken cancellationToken)
    {
        if (settings.Argument is null || settings.Other is null == settings.PeerOption is null)
            throw new UsageException("Name two logs, or one log and a running peer with --peer.");
        using var printer = new UpdatePrinter(WireContract.Read(settings.Contracts));
        using var keys = RoomKeys.Read(settings.RoomKeyFiles);
        using var file = NatsPeer.IsAddress(settings.Argument) ? null : LogReader.Open(settings.Argument);
        using var otherFile = settings.Other is null || NatsPeer.IsAddress(settings.Other) ? null : LogReader.Open(settings.Other);
        string?[] addresses = [file is null ? settings.Argument : null, otherFile is null ? settings.Other ?? settings.PeerOption : null];
        var peers = await Task.WhenAll(addresses.OfType<string>().Select(address => settings.FindPeerAsync(address, cancellationToken)))
            .ConfigureAwait(false);
        if (peers is [NatsPeer first, NatsPeer second] && first.Process == second.Process)
            throw new UsageException($"Both addresses lead to the same peer, {first.Address}.");
        var copies = peers.Length == 0
            ? []
            : await terminal.WithProgressAsync("Fetching", report => CopyAllAsync(peers, settings, keys, report, cancellationToken))
                .ConfigureAwait(false);
        using OpenedLog? copy = file is null ? copies[0] : null, otherCopy = otherFile is null ? copies[^1] : null;
        var (one, other) = (file ?? copy!.Reader, otherFile ?? otherCopy!.Reader);
        if (one.Store != other.Store)
            throw new UsageException($"The logs are of different stores or rooms: {one.Store} and {other.Store}.");
        var feeds = await terminal.WithProgressAsync("Comparing", report => Compare(
            new FeedEnds(one, share => report(share / 2), cancellationToken),
            new FeedEnds(other, share => report((1 + share) / 2), cancellationToken))).ConfigureAwait(false);
        if (peers.Length == 2 && feeds.Exists(static feed => feed.OnlyFirst + feed.OnlySecond > 0))
        {
            // A peer may lack an update only because its log was copied earlier. Second copies show that.
            copies = await terminal.WithProgressAsync("Checking", report => CopyAllAsync(peers, settings, keys, report, cancellationToken))
                .ConfigureAwait(false);
            using OpenedLog later = copies[0], otherLater = copies[1];
            var ends = Array.ConvertAll(copies, log => new FeedEnds(log.Reader, static _ => { }, cancellationToken));
            feeds = feeds.ConvertAll(feed => feed.WithCommon(FeedEnds.FindCommon(ends[0], ends[1], feed.Source)));
        }

        var different = feeds.Where(static feed => feed.OnlyFirst + feed.OnlySecond > 0).ToList();
        if (settings.Updates)
        {
            var common = feeds.ToDictionary(static feed => feed.Source, static feed => feed.Common);
            Print(one, "first", '<');
            Print(other, "second", '>');

            void Print(LogReader log, string side, char sign)
            {
                foreach (var update in new OrderedLog(log, keys).Read())
                {
                    cancellationToken.ThrowIfCancellationRequested();
                    if (update.Sequence <= common.GetValueOrDefault(update.Stamp.Source) || !settings.Selects(update)) continue;
                    terminal.WriteLine(settings.Json ? printer.ToJson(update, side) : $"{sign} {printer.ToText(update)}");
                }
            }
        }
        else if (settings.Json)
        {
            terminal.WriteJson(new
            {
                AreEqual = different.Count == 0,
                Feeds = different.Select(
                    static feed => new { Source = feed.Source.ToString(), feed.Common, feed.OnlyFirst, feed.OnlySecond }),
            });
        }
        else if (different.Count == 0)
        {
            terminal.WriteLine("Both logs have the same updates.");
        }
        else
        {
            terminal.WriteTable(
                ["Source", "#Both", "#Only first", "#Only second"],
                different.Select(static feed => (string[])
                    [feed.Source.ToString(), Number(feed.Common), Number(feed.OnlyFirst), Number(feed.OnlySecond)]));
        }

        return different.Count == 0 ? ExitCode.Success : ExitCode.Finding;
    }

    /// <summary>Copies the logs at the same time, so that few updates are written between the two copies.</summary>
    private static async Task<OpenedLog[]> CopyAllAsync(
        RunningPeer[] peers, Settings settings, RoomKeys keys, Action<double> report, CancellationToken cancellationToken)
    {
        var copies = Array.ConvertAll(peers, peer => OpenedLog.CopyAsync(peer, settings, keys, report, cancellationToken));
        try
        {
            return await Task.WhenAll(copies).ConfigureAwait(false);
        }
        catch
        {
            foreach (var copy in copies.Where(static copy => copy.IsCompletedSuccessfully)) (await copy.ConfigureAwait(false)).Dispose();
            throw;
        }
    }

    private static List<Feed> Compare(FeedEnds one, FeedEnds other) =>
    [
        .. one.Sources.Union(other.Sources).Order().Select(source =>
        {
            var common = FeedEnds.FindCommon(one, other, source);
            return new Feed(source, common, one.CountOf(source) - common, other.CountOf(source) - common);
        }),
    ];

    private static string Number(ulong number) => number.ToString("N0", CultureInfo.InvariantCulture);

    /// <param name="Source">An author.</param>
    /// <param name="Common">How many updates of the author both logs have.</param>
    /// <param name="OnlyFirst">How many only the first log has.</param>
    /// <param name="OnlySecond">How many only the second log has.</param>
    private sealed record Feed(Source Source, ulong Common, ulong OnlyFirst, ulong OnlySecond)
    {
        public Feed WithCommon(ulong common) =>
            new(Source, common, Math.Max(Common + OnlyFirst, common) - common, Math.Max(Common + OnlySecond, common) - common);
    }

    internal sealed class Settings : UpdateSettings
    {
        [CommandArgument(1, "[OTHER]")]
        [Description("The other log: a file, or a peer on NATS.")]
        public string? Other { get; init; }

        [CommandOption("-u|--updates")]
        [Description(
            "Prints the updates themselves: after '<' those that only the first log has, after '>' those of the second. "
            + "In JSON, the member 'only' is 'first' or 'second'.")]
        public bool Updates { get; init; }
    }
}
