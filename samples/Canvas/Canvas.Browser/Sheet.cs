using System.Collections.Immutable;
using System.Runtime.InteropServices;
using System.Runtime.InteropServices.JavaScript;
using System.Runtime.Versioning;
using Scuttlegen;

namespace Canvas.Browser;

/// <summary>The sheet of paper on the screen: <c>sheet.js</c>.</summary>
[SupportedOSPlatform("browser")]
internal static partial class Sheet
{
    private const string Module = "sheet";

    /// <param name="draw">Called with each piece that the user draws: the number of the stroke, and the points.</param>
    public static async Task StartAsync(Action<long, ImmutableArray<short>> draw)
    {
        await JSHost.ImportAsync(Module, "../sheet.js");
        Start(piece =>
        {
            using (piece)
            {
                var points = MemoryMarshal.Cast<byte, short>(piece.GetPropertyAsByteArray("points"));
                draw((long)piece.GetPropertyAsDouble("stroke"), [.. points]);
            }
        });
    }

    public static void Add(int index, Piece piece) => Add(
        index,
        $"{piece.Stroke}",
        Css(piece.Line.Colour),
        piece.Line.Width,
        MemoryMarshal.AsBytes(piece.Line.Points.ToArray().AsSpan()));

    /// <summary>Shows for a moment where somebody else is drawing.</summary>
    public static void ShowHand(Piece piece) =>
        ShowHand($"{piece.Stamp.Source}", Css(piece.Line.Colour), piece.Line.Points[^2], piece.Line.Points[^1]);

    public static void Hide((Source Author, long Stroke) stroke) => Hide($"{stroke}");

    public static string Css(int colour) => $"#{colour:x6}";

    [JSImport("choosePen", Module)]
    public static partial void ChoosePen(string colour, int width);

    [JSImport("keepForOffline", Module)]
    public static partial Task KeepForOfflineAsync();

    [JSImport("start", Module)]
    private static partial void Start([JSMarshalAs<JSType.Function<JSType.Object>>] Action<JSObject> draw);

    [JSImport("add", Module)]
    private static partial void Add(int index, string stroke, string colour, int width, [JSMarshalAs<JSType.MemoryView>] Span<byte> points);

    [JSImport("hide", Module)]
    private static partial void Hide(string stroke);

    [JSImport("showHand", Module)]
    private static partial void ShowHand(string author, string colour, int x, int y);
}
