using System.Globalization;
using Microsoft.Extensions.Configuration;
using NATS.Client.Core;

namespace Scuttlegen.Nats;

/// <summary>Reads the transport's options without reflection. Its errors repeat no values, which may be secret.</summary>
internal sealed class NatsConfiguration(IConfiguration configuration)
{
    private const string Section = "Nats", ArchiveKey = $"{Section}:Archive";

    // Reading a setting makes it known, so there is no second list to keep up to date.
    private readonly List<string> _known = [];

    /// <summary>Whether <c>Nats:Archive</c> is there without a value. That turns the archive on, but its author may mean "off".</summary>
    public bool IsArchiveBlank => string.IsNullOrWhiteSpace(configuration[ArchiveKey]) && IsArchiveAssigned();

    /// <exception cref="ArgumentException">The address is missing, or a setting is unknown or malformed.</exception>
    public NatsTransportOptions Read()
    {
        var defaults = new NatsTransportOptions();
        var url = Text("Url");
        var archive = ReadArchive();
        var hasArchive = ReadArchiveSwitch() ?? IsArchiveMentioned();
        var options = defaults with
        {
            SubjectPrefix = Text("SubjectPrefix") ?? defaults.SubjectPrefix,
            Authentication = ReadAuthentication(),
            Tls = new NatsTlsOpts { CaFile = Text("Tls:CaFile"), CertFile = Text("Tls:CertFile"), KeyFile = Text("Tls:KeyFile") },
            Archive = hasArchive ? archive : null,
        };
        RefuseUnknownSettings();
        return options with
        {
            Url = NullIfEmpty(configuration.GetConnectionString("nats")?.Trim()) ?? url ?? throw new ArgumentException(
                "The address of NATS is missing. Set ConnectionStrings:nats or Nats:Url, for example to nats://127.0.0.1:4222."),
        };
    }

    private NatsAuthOpts ReadAuthentication() => new()
    {
        CredsFile = Text("Authentication:CredsFile"),
        NKeyFile = Text("Authentication:NKeyFile"),
        Seed = Text("Authentication:Seed"),
        Username = Text("Authentication:Username"),
        Password = Text("Authentication:Password"),
        Token = Text("Authentication:Token"),
    };

    private bool? ReadArchiveSwitch()
    {
        _known.Add("Archive");
        var text = configuration[ArchiveKey];
        if (string.IsNullOrWhiteSpace(text)) return null;
        return bool.TryParse(text, out var isOn)
            ? isOn
            : throw new ArgumentException($"{ArchiveKey} takes true or false, or settings such as {ArchiveKey}:Domain.");
    }

    private bool IsArchiveMentioned() => configuration.GetSection(Section).GetChildren()
        .Any(static child => child.Key.Equals("Archive", StringComparison.OrdinalIgnoreCase));

    /// <summary>Whether the key itself is set, even to <see langword="null"/>, and not only the settings below it.</summary>
    private bool IsArchiveAssigned()
    {
        var archive = configuration.GetSection(ArchiveKey);
        if (archive.Value is not null) return true;
        if (!archive.GetChildren().Any()) return IsArchiveMentioned();

        // One file may have settings, and another one null. Only the providers show that.
        return configuration is IConfigurationRoot root && root.Providers.Any(static provider => provider.TryGet(ArchiveKey, out _));
    }

    private NatsArchiveOptions ReadArchive()
    {
        var defaults = new NatsArchiveOptions();
        return defaults with
        {
            Domain = Text("Archive:Domain"),
            Replicas = Parse<int>("Archive:Replicas", "a whole number") ?? defaults.Replicas,
            Capacity = Parse<long>("Archive:Capacity", "a number of bytes"),
            KeepsHistory = Parse<bool>("Archive:KeepsHistory", "true or false") ?? defaults.KeepsHistory,
            FastCompaction = Parse<bool>("Archive:FastCompaction", "true or false") ?? defaults.FastCompaction,
            Timeout = Parse<TimeSpan>("Archive:Timeout", "a time such as 00:00:05") ?? defaults.Timeout,
        };
    }

    private void RefuseUnknownSettings()
    {
        foreach (var (key, value) in configuration.GetSection(Section).AsEnumerable(makePathsRelative: true))
        {
            if (configuration.GetSection($"{Section}:{key}").GetChildren().Any() && string.IsNullOrEmpty(value)) continue;
            var isEmptyGroup = string.IsNullOrEmpty(value)
                && _known.Exists(known => known.StartsWith($"{key}:", StringComparison.OrdinalIgnoreCase));
            if (isEmptyGroup || _known.Contains(key, StringComparer.OrdinalIgnoreCase)) continue;
            throw new ArgumentException($"{Section}:{key} is not a setting. The section {Section} may have {string.Join(", ", _known)}.");
        }
    }

    private T? Parse<T>(string key, string takes)
        where T : struct, IParsable<T>
    {
        if (Text(key) is not { } text) return null;
        return T.TryParse(text, CultureInfo.InvariantCulture, out var value)
            ? value
            : throw new ArgumentException($"{Section}:{key} takes {takes}.");
    }

    private string? Text(string key)
    {
        _known.Add(key);
        return NullIfEmpty(configuration[$"{Section}:{key}"]);
    }

    // An environment variable can clear the setting of a file only by being empty.
    private static string? NullIfEmpty(string? text) => string.IsNullOrEmpty(text) ? null : text;
}
