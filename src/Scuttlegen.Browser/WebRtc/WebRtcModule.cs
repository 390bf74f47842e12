using System.Runtime.InteropServices.JavaScript;

namespace Scuttlegen.Browser;

/// <summary>The functions of <c>webRtc.js</c>.</summary>
internal static partial class WebRtcModule
{
    private const string Name = "Scuttlegen.Browser/webRtc";

    /// <summary>Loads the module. Call this before all other methods.</summary>
    public static Task LoadAsync() => JSHost.ImportAsync(Name, "../_content/Scuttlegen.Browser/webRtc.js");

    [JSImport("join", Name)]
    public static partial JSObject Join(
        string url,
        int timeout,
        [JSMarshalAs<JSType.Function>] Action askForIceServers,
        [JSMarshalAs<JSType.Function<JSType.String>>] Action<string?> report);

    [JSImport("giveIceServers", Name)]
    public static partial void GiveIceServers(JSObject room, string[] iceServers);

    [JSImport("next", Name)]
    public static partial Task<JSObject?> NextAsync(JSObject room);

    [JSImport("leave", Name)]
    public static partial void Leave(JSObject room);

    [JSImport("receive", Name)]
    public static partial Task<JSObject?> ReceiveAsync(JSObject connection);

    [JSImport("send", Name)]
    public static partial Task SendAsync(JSObject connection, byte[] bytes);

    [JSImport("close", Name)]
    public static partial void Close(JSObject connection);
}
