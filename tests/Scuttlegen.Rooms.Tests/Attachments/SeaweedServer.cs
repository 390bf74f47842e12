using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;
using Scuttlegen.Tests.Shared;

namespace Scuttlegen.Rooms.Tests.Attachments;

/// <summary>A real SeaweedFS with one bucket, on free loopback ports and in a temporary folder.</summary>
public sealed class SeaweedServer : IAsyncLifetime
{
    public const string Bucket = "files", Secret = "a secret for tests";

    private const string AccessKey = "tests";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("seaweedfs-");
    private readonly ConcurrentQueue<string?> _log = [];
    private Process? _process;
    private int _port;

    /// <summary>Creates a client with pages of three names. Skips the test if SeaweedFS is not installed.</summary>
    public IAmazonS3 Connect(string secret = Secret, int? port = null)
    {
        QuickRun.LeaveOut("need SeaweedFS");
        Assert.SkipWhen(_process is null, "SeaweedFS is not installed. Run eng/install-tools.sh seaweedfs, or put weed on the PATH.");

        // With credentials, a region and a mode, the SDK does not look for them on other hosts.
        return new SmallPages(new BasicAWSCredentials(AccessKey, secret), new AmazonS3Config
        {
            ServiceURL = $"http://127.0.0.1:{port ?? _port}",
            AuthenticationRegion = "us-east-1",
            DefaultConfigurationMode = DefaultConfigurationMode.Standard,
            ForcePathStyle = true,
            MaxErrorRetry = 0,
            Timeout = TimeSpan.FromMinutes(1),
        });
    }

    public async ValueTask InitializeAsync()
    {
        if (QuickRun.IsOn || FindProgram() is not { } program) return;
        Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
        await File.WriteAllTextAsync(Path.Combine(_folder.FullName, "s3.json"), $$"""
            { "identities": [
                { "name": "tests", "credentials": [{ "accessKey": "{{AccessKey}}", "secretKey": "{{Secret}}" }], "actions": ["Admin"] }] }
            """);

        string[] services = ["s3.port", "master.port", "volume.port", "filer.port"];
        var ports = services.SelectMany(static service => new[] { service, service + ".grpc" })
            .Select(static service => (Option: service, Port: Ports.Reserve()))
            .ToList();
        _port = ports[0].Port;
        string[] arguments =
        [
            "server", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false", "-master.peers=none",
            "-master.volumeSizeLimitMB=64", "-volume.max=32", "-volume.minFreeSpace=0", "-filer", "-filer.localSocket=filer.sock",
            "-s3", "-s3.config=s3.json", "-s3.localSocket=s3.sock", "-s3.port.iceberg=0",
            .. ports.Select(static each => $"-{each.Option}={each.Port}"),
        ];
        _process = Process.Start(
            new ProcessStartInfo(program, arguments) { WorkingDirectory = _folder.FullName, RedirectStandardError = true })!;
        AppDomain.CurrentDomain.ProcessExit += Kill;
        _process.ErrorDataReceived += (_, line) => _log.Enqueue(line.Data);
        _process.BeginErrorReadLine();

        // The server logs this when it has the port.
        await Waiting.UntilAsync(() => _process.HasExited || Log().Contains("Start Seaweed S3 API Server", StringComparison.Ordinal), Log);
        Assert.False(_process.HasExited, Log());
        using var client = Connect();
        await client.PutBucketAsync(new PutBucketRequest { BucketName = Bucket }, Company.Soon);
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            AppDomain.CurrentDomain.ProcessExit -= Kill;
            _process.Kill();
            await _process.WaitForExitAsync();
            _process.Dispose();

            // No option moves these sockets into the folder, and a server that is killed leaves them.
            foreach (var socket in Regex.Matches(Log(), @"/tmp/seaweedfs-\w+-grpc-\d+\.sock").ToList()) File.Delete(socket.Value);
        }

        _folder.Delete(recursive: true);
    }

    /// <summary>Looks where <c>eng/install-tools.sh</c> installs it, and then on the PATH.</summary>
    private static string? FindProgram()
    {
        var root = new DirectoryInfo(AppContext.BaseDirectory);
        while (root.Parent is not null && !File.Exists(Path.Combine(root.FullName, "Scuttlegen.sln"))) root = root.Parent;
        return (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .Prepend(Path.Combine(root.FullName, "artifacts", "seaweedfs", "bin"))
            .Select(static folder => Path.Combine(folder, OperatingSystem.IsWindows() ? "weed.exe" : "weed"))
            .FirstOrDefault(File.Exists);
    }

    private string Log() => string.Join('\n', _log);

    private void Kill(object? sender, EventArgs args) => _process!.Kill();

    private sealed class SmallPages(AWSCredentials credentials, AmazonS3Config config) : AmazonS3Client(credentials, config)
    {
        public override Task<ListObjectsV2Response> ListObjectsV2Async(
            ListObjectsV2Request request, CancellationToken cancellationToken = default)
        {
            request.MaxKeys = 3;
            return base.ListObjectsV2Async(request, cancellationToken);
        }
    }
}
