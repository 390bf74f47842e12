using System.Net;
using Scuttlegen;

namespace OrderDesk.Desktop;

/// <summary>Keeps the sign-in in a file, so that the application starts offline. Each user has a key and a database of their own.</summary>
public sealed class Device(Uri server, string folder)
{
    private readonly string _signInFile = Path.Combine(Directory.CreateDirectory(folder).FullName, "sign-in.txt");
    private CookieContainer _cookies = new();

    public Uri Server => server;

    /// <summary>Loads the last sign-in, and returns its user.</summary>
    public string? Resume()
    {
        if (!File.Exists(_signInFile) || File.ReadAllLines(_signInFile) is not [var user, var cookie]) return null;
        _cookies.SetCookies(server, cookie);
        return user;
    }

    public async Task SignInAsync(string user)
    {
        using var http = new HttpClient(new SocketsHttpHandler { CookieContainer = _cookies }) { Timeout = TimeSpan.FromSeconds(20) };
        using var response = await http.PostAsync(new Uri(server, $"demo/sign-in/{user}"), content: null);
        response.EnsureSuccessStatusCode();
        await File.WriteAllLinesAsync(_signInFile, [user, _cookies.GetCookieHeader(server)]);
    }

    /// <summary>The server keeps no session, so deleting the cookie is enough. That also works offline.</summary>
    public void SignOut()
    {
        File.Delete(_signInFile);
        _cookies = new();
    }

    public Desk CreateDesk(string user) => Desk.Of(new(
        CustomerStore.OpenAsync,
        new Uri(server, "rooms").AbsoluteUri,
        (room, o) => o.UseEd25519(Path.Combine(folder, $"{user}.key")).UseSqlite(Path.Combine(folder, $"{user}.db"), room),
        configureConnection: o => o with { ConfigureWebSocket = socket => socket.Cookies = _cookies }));
}
