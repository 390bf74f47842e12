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

    /// <param name="draw">Called with each piece that the user draws: its stroke, its points, and whether it begins the stroke.</param>
    /// <param name="point">Called with the place of the pointer, and with <see langword="null"/> when it leaves the sheet.</param>
    public static async Task StartAsync(Action<long, ImmutableArray<short>, bool> draw, Action<Place?> point)
    {
        await JSHost.ImportAsync(Module, "../sheet.js");
        Start(Draw, (x, y) => point(new Place(x, y)), () => point(null));

        void Draw(JSObject piece)
        {
            using (piece)
            {
                var points = MemoryMarshal.Cast<byte, short>(piece.GetPropertyAsByteArray("points"));
                draw((long)piece.GetPropertyAsDouble("stroke"), [.. points], piece.GetPropertyAsBoolean("isFirst"));
            }
        }
    }

    public static void Add(int index, Piece piece) => Add(
        index,
        $"{piece.Stroke}",
        Css(piece.Line.Colour),
        piece.Line.Width,
        MemoryMarshal.AsBytes(piece.Line.Points.ToArray().AsSpan()));

    public static void SetHidden((Source Author, long Stroke) stroke, bool isHidden) => SetHidden($"{stroke}", isHidden);

    public static void ShowHand(int index, Hand hand) =>
        ShowHand(index, NameOf(hand), Css(hand.Colour), hand.Place is not null, hand.Place?.X ?? 0, hand.Place?.Y ?? 0);

    public static string NameOf(Hand hand) => hand.Name.Length > 0 ? hand.Name : "Guest";

    public static string Css(int colour) => $"#{colour:x6}";

    [JSImport("choosePen", Module)]
    public static partial void ChoosePen(string colour, int width);

    [JSImport("setHandCount", Module)]
    public static partial void SetHandCount(int count);

    [JSImport("keepForOffline", Module)]
    public static partial Task KeepForOfflineAsync();

    [JSImport("start", Module)]
    private static partial void Start(
        [JSMarshalAs<JSType.Function<JSType.Object>>] Action<JSObject> draw,
        [JSMarshalAs<JSType.Function<JSType.Number, JSType.Number>>] Action<int, int> point,
        [JSMarshalAs<JSType.Function>] Action leave);

    [JSImport("add", Module)]
    private static partial void Add(int index, string stroke, string colour, int width, [JSMarshalAs<JSType.MemoryView>] Span<byte> points);

    [JSImport("showHand", Module)]
    private static partial void ShowHand(int index, string name, string colour, bool isOnSheet, int x, int y);

    [JSImport("setHidden", Module)]
    private static partial void SetHidden(string stroke, bool isHidden);
}
