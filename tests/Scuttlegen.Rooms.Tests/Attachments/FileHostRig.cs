using System.Net;
using System.Net.Http.Headers;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Attachments;
using Scuttlegen.Encryption;
using Scuttlegen.Sync;
using Scuttlegen.Tests;
using static Scuttlegen.Attachments.AttachmentUnavailableReason;
using static Scuttlegen.Rooms.Tests.Attachments.Files;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Attachments;

/// <summary>A host that stores files in a folder, and its devices.</summary>
public abstract class FileHostRig : IAsyncDisposable
{
    protected const string Room = "harbour";

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });
    private readonly List<IAsyncDisposable> _devices = [];

    private protected Company Company { get; } = new();

    private protected RunningClock Calendar { get; } = new();

    private protected Action<RoomsBuilder<Site>>? Configure { get; set; }

    protected string FilesFolder => Path.Combine(Company.Folder, "files");

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await CloseDevicesAsync();
        await Company.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    protected static Func<string?> LongToken(string user) => () => Token(user, TimeSpan.FromDays(40));

    protected static async Task<Attachment> UploadAsync(IGossipStore store, byte[] content)
    {
        var file = await store.AddAsync(content);
        await store.Attachments.WhenUploadedAsync(file, cancellationToken: Soon);
        return file;
    }

    private protected Task<Company> StartAsync(params string[] rooms)
    {
        Company.Configure = (host, services) =>
        {
            services.AddSingleton<TimeProvider>(Calendar);
            host.UseAttachmentFolder(FilesFolder);
            Configure?.Invoke(host);
        };
        return Company.StartAsync([Room, .. rooms]);
    }

    private protected async Task<SiteStore> OpenAsync(string device)
    {
        var rooms = Company.Device(device, LongToken(device.Split('-')[0]));
        _devices.Add(rooms);
        return (await rooms.OpenAsync(Room, Soon)).Store;
    }

    protected async Task CloseDevicesAsync()
    {
        foreach (var device in _devices) await device.DisposeAsync();
    }

    protected async Task<HttpResponseMessage> SendAsync(
        HttpMethod method, string path, string? token = null, Action<HttpRequestMessage>? change = null)
    {
        using var request = new HttpRequestMessage(method, $"http://127.0.0.1:{Company.Port}/sites/{path}");
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token ?? Token("ann"));
        request.Headers.Add("X-Requested-With", "XMLHttpRequest");
        change?.Invoke(request);
        return await _http.SendAsync(request, Soon);
    }
}
