using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Extensions.Logging.Abstractions;
using NATS.Client.Core;
using Scuttlegen.Nats;

namespace Scuttlegen.Tool;

/// <summary>Checks the values of <see cref="NatsSettings"/>, and turns them into the options of a transport.</summary>
internal readonly record struct NatsAccess(string? NKey, string? Credentials, string? Ca, string? Cert, string? Key, string? Prefix)
{
    /// <summary>The error does not repeat the value, because the user may have given a secret instead of its file.</summary>
    public void RequireFiles()
    {
        foreach (var (option, file) in new[] { ("nkey", NKey), ("credentials", Credentials), ("ca", Ca), ("cert", Cert), ("key", Key) })
        {
            if (file is not null && !File.Exists(file)) throw new UsageException($"The file that --nats-{option} names does not exist.");
        }
    }

    /// <exception cref="UsageException">A file is missing or wrong, or the options do not fit together.</exception>
    /// <exception cref="ArgumentException">The address, the prefix or the seed is wrong.</exception>
    public NatsTransportOptions ToOptions(string servers)
    {
        RequireFiles();
        if (NKey is not null && Credentials is not null) throw new UsageException("Give either --nats-nkey or --nats-credentials.");
        if (Cert is null != Key is null) throw new UsageException("Give --nats-cert and --nats-key together.");
        var addresses = servers.Split(',', StringSplitOptions.TrimEntries);
        if ((Ca ?? Cert) is not null && addresses.Any(static server => server.Split("://") is ["ws" or "wss", _]))
            throw new UsageException("--nats-ca and --nats-cert have no effect over WebSockets. Use the server's tls:// address.");
        var options = new NatsTransportOptions
        {
            Url = string.Join(',', addresses),
            LoggerFactory = NullLoggerFactory.Instance,
            SubjectPrefix = Prefix ?? new NatsTransportOptions().SubjectPrefix,
            Authentication = new NatsAuthOpts { CredsFile = Credentials, Seed = NKey is null ? null : ReadSeed(NKey) },
            Tls = new NatsTlsOpts { CaFile = Ca, CertFile = Cert, KeyFile = Key },
        };
        try
        {
            if (Ca is not null) X509Certificate2.CreateFromPem(TextFile.ReadAll(Ca, "The authority", TextFile.LargeFile)).Dispose();
            if (Cert is not null) X509Certificate2.CreateFromPemFile(Cert, Key).Dispose();

            // The extension method checks the other options, and says what is wrong with them.
            _ = new StoreOptions().UseNats(servers, _ => options);
            return options;
        }
        catch (CryptographicException wrong)
        {
            throw new UsageException($"A file of --nats-ca, --nats-cert or --nats-key cannot be used: {wrong.Message}", wrong);
        }
        catch (ArgumentException wrong) when (wrong.ParamName == nameof(options.Url) && servers.Contains('@', StringComparison.Ordinal))
        {
            throw new UsageException("The NATS address is not valid. Percent-encode special characters in its user and password.");
        }
    }

    // The client's NKeyFile also needs the public key, which 'nk -gen user' does not write.
    private static string ReadSeed(string file) =>
        TextFile.ReadAll(file, "The NKey").Split('\n', StringSplitOptions.TrimEntries).FirstOrDefault(static line => line is ['S', 'U', ..])
        ?? throw new UsageException($"The file '{file}' holds no NKey seed of a user: a line that begins with SU.");
}
