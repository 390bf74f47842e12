using System.ComponentModel;
using Scuttlegen.Nats;
using Scuttlegen.Sqlite;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool.Keys;

/// <summary>Prints the permissions of one user, for the configuration of a NATS server.</summary>
internal sealed class PermissionsCommand : ToolCommand<PermissionsCommand.Settings>
{
    protected override Task<int> RunAsync(Terminal terminal, Settings settings, CancellationToken cancellationToken)
    {
        Check(settings);
        using var log = settings.Log is null ? null : OpenLog(settings.Log);
        var store = log?.Store ?? settings.RequireStoreId();
        var room = $"{settings.Prefix}.{store}";
        List<string> publish = settings.Tool ? [$"{room}.to.*.*"] : [$"{room}.all", $"{room}.to.*.*"];
        List<string> subscribe = [$"{room}.all", settings.Tool ? $"{room}.to.*.*" : $"{room}.to.{FindPeer(settings, log)}.*"];
        if (settings.HasArchive)
        {
            var stream = $"{string.Concat(settings.Prefix.Select(static c => char.IsAsciiLetterOrDigit(c) ? c : '_'))}_{store}";
            string[] calls =
            [
                "INFO", $"STREAM.INFO.{stream}", $"STREAM.CREATE.{stream}", $"STREAM.MSG.GET.{stream}", $"STREAM.MSG.DELETE.{stream}",
                $"DIRECT.GET.{stream}", $"CONSUMER.CREATE.{stream}.>", $"CONSUMER.MSG.NEXT.{stream}.*", $"CONSUMER.DELETE.{stream}.*",
            ];
            publish.AddRange([$"{room}.archive.>", .. calls.Select(static call => $"$JS.API.{call}")]);
            if (settings.Domain is { } domain) publish.AddRange(calls.Select(call => $"$JS.{domain}.API.{call}"));
            subscribe.Add($"{settings.Inbox ?? $"_INBOX.{stream}"}.>");
        }

        if (settings.Bridge is { } bridge)
        {
            publish.Add($"{bridge}.changed.*");
            subscribe.AddRange($"{bridge}.get.>", $"{bridge}.do.>", "$SRV.>");
        }

        List<string> lines = ["permissions: {", .. Allow("publish", publish), .. Allow("subscribe", subscribe), "}"];
        if (settings.Bridge is not null) lines.Insert(1, "  allow_responses: true");
        if (settings.Json) terminal.WriteJson(new { publish, subscribe, AllowResponses = settings.Bridge is not null });
        else lines.ForEach(terminal.WriteLine);
        return Task.FromResult(ExitCode.Success);
    }

    private static string[] Allow(string verb, List<string> subjects) =>
        [$"  {verb}: {{ allow: [", .. subjects.Select(static subject => $"    \"{subject}\""), "  ] }"];

    private static void Check(Settings settings)
    {
        if (settings.Log is not null && (settings.Store ?? settings.Room ?? settings.Genesis) is not null)
            throw new UsageException("Name either a log, or the store with --store, --room and --genesis.");
        if (settings.Tool && (settings.HasArchive || (settings.Key ?? settings.Peer ?? settings.Bridge) is not null))
            throw new UsageException("--tool takes no peer, archive or bridge. For 'serve', give its key with --key instead.");
        foreach (var subject in new[] { settings.Prefix, settings.Domain, settings.Inbox, settings.Bridge }.OfType<string>())
        {
            if (subject.Split('.').Contains("") || subject.Any(static c => c is '*' or '>' or '"' or '\\' or <= ' '))
                throw new UsageException($"'{subject}' is not a subject without wildcards, blanks and quotation marks.");
        }

        // The extension method has further rules for these two.
        _ = new StoreOptions().UseNats(
            configure: nats => nats with { SubjectPrefix = settings.Prefix, Archive = new() { Domain = settings.Domain } });
    }

    private static LogReader OpenLog(string path)
    {
        try
        {
            return LogReader.Open(path);
        }
        catch (FeedStorageException open) when (open.Error == FeedStorageError.InUse)
        {
            throw new IOException($"A store has '{path}' open. Give --store, and --key or --peer-id, instead.", open);
        }
    }

    private static PeerId FindPeer(Settings settings, LogReader? log) => (settings.Key, settings.Peer) switch
    {
        ({ } file, null) => KeyFile.Read(file),
        (null, { } id) when PeerId.TryParse(id, null, out var peer) => peer,
        (null, null) when log is not null => log.Self.Peer,
        _ => throw new UsageException("Name one user: with --key FILE, with --peer-id and 64 hexadecimal digits, or with --tool."),
    };

    internal sealed class Settings : StoreIdSettings
    {
        [CommandArgument(0, "[LOG]")]
        [Description("A log that no store has open. It names the store, and by default the peer.")]
        public string? Log { get; init; }

        [CommandOption("--key <FILE>"), Description("The signing key of the peer.")]
        public string? Key { get; init; }

        [CommandOption("--peer-id <ID>"), Description("The id of the peer, as 'keys show' prints it.")]
        public string? Peer { get; init; }

        [CommandOption("--tool"), Description("For the user of 'scuttlegen log' and 'scuttlegen peers', instead of a peer.")]
        public bool Tool { get; init; }

        [CommandOption("--nats-prefix <SUBJECT>"), Description("The SubjectPrefix of the application. Default: scuttlegen.")]
        public string Prefix { get; init; } = new NatsTransportOptions().SubjectPrefix;

        [CommandOption("--archive"), Description("The peer uses the archive in JetStream.")]
        public bool Archive { get; init; }

        [CommandOption("--domain <NAME>"), Description("The JetStream domain of the archive. Implies --archive.")]
        public string? Domain { get; init; }

        [CommandOption("--inbox <SUBJECT>"), Description("The inbox prefix of a shared connection, or of 'serve'. Implies --archive.")]
        public string? Inbox { get; init; }

        [CommandOption("--bridge <SUBJECT>"), Description("The peer has a bridge for other languages below this subject.")]
        public string? Bridge { get; init; }

        [CommandOption("--json"), Description("Prints JSON.")]
        public bool Json { get; init; }

        public bool HasArchive => Archive || (Domain ?? Inbox) is not null;
    }
}
