using System.Net;
using Amazon.Runtime;
using Amazon.S3;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.S3;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Attachments;

/// <summary><see cref="S3Storage"/> against servers that imitate one trait of a service.</summary>
public sealed class S3ImitationTests
{
    static S3ImitationTests() => Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");

    [Fact]
    public async Task A_write_is_signed_as_a_whole()
    {
        var signed = "";
        await using var server = await StartAsync(context =>
        {
            signed = context.Request.Headers["x-amz-content-sha256"].ToString();
            return context.Request.Body.CopyToAsync(Stream.Null);
        });
        using var client = Connect(server, TimeSpan.FromMinutes(1));
        await new S3Storage(client, "bucket").WriteValueAsync("a", new byte[9], Soon);
        Assert.Equal(Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(new byte[9])), signed);
    }

    [Fact]
    public async Task A_body_that_stalls_times_out()
    {
        await using var server = await StartAsync(static async context =>
        {
            context.Response.ContentLength = 2;
            await context.Response.WriteAsync("1");
            await new TaskCompletionSource().Task.WaitAsync(context.RequestAborted);
        });
        using var client = Connect(server, TimeSpan.FromSeconds(2));
        await Assert.ThrowsAsync<IOException>(async () => await new S3Storage(client, "bucket").ReadValueAsync("a", Soon));
    }

    [Theory]
    [InlineData("read")]
    [InlineData("written")]
    [InlineData("deleted")]
    [InlineData("listed")]
    public async Task A_silent_bucket_fails_each_call_of_a_client_without_a_timeout(string verb)
    {
        var time = new FakeTimeProvider();
        await using var server = await StartAsync(async context =>
        {
            await context.Request.Body.CopyToAsync(Stream.Null);
            time.Advance(TimeSpan.FromMinutes(2));
            await new TaskCompletionSource().Task.WaitAsync(context.RequestAborted);
        });
        using var client = Connect(server, timeout: null);
        var storage = new S3Storage(client, "bucket") { Time = time };
        var call = verb switch
        {
            "read" => storage.ReadValueAsync("a", Soon).AsTask(),
            "written" => storage.WriteValueAsync("a", new byte[9], Soon).AsTask(),
            "deleted" => storage.DeleteValueAsync("a", Soon).AsTask(),
            _ => storage.ListKeysAsync("a", Soon).AsTask(),
        };
        var failure = await Assert.ThrowsAsync<IOException>(() => call.WaitAsync(Soon));
        Assert.EndsWith($"cannot be {verb}: The server has not answered within 100 seconds.", failure.Message, StringComparison.Ordinal);
    }

    private static async Task<WebApplication> StartAsync(RequestDelegate answer)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(static kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        var server = builder.Build();
        server.Run(answer);
        await server.StartAsync();
        return server;
    }

    // With credentials, a region and a mode, the client asks no other service.
    private static AmazonS3Client Connect(WebApplication server, TimeSpan? timeout)
    {
        var config = new AmazonS3Config
        {
            ServiceURL = server.Urls.Single(),
            AuthenticationRegion = "us-east-1",
            DefaultConfigurationMode = DefaultConfigurationMode.Standard,
            ForcePathStyle = true,
            MaxErrorRetry = 0,
        };
        if (timeout is not null) config.Timeout = timeout;
        return new(new BasicAWSCredentials("key", "secret"), config);
    }
}
