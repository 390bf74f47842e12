using Microsoft.Playwright;

namespace Board.Tests;

/// <summary>The picture of this sample in the README of the project. Needs the environment variable SCUTTLEGEN_PICTURES.</summary>
internal static class Picture
{
    public static bool IsWanted => Environment.GetEnvironmentVariable("SCUTTLEGEN_PICTURES") is { Length: > 0 };

    /// <summary>Shows a narrow screenshot in front of a wide one.</summary>
    public static async Task SaveAsync(IBrowserContext browser, byte[] wide, byte[] narrow)
    {
        var picture = await browser.NewPageAsync();
        await picture.SetContentAsync($$"""
            <style>
              body { margin: 0; }
              img { display: block; }
              img + img { position: absolute; right: 28px; bottom: 28px; border-radius: 18px; }
              img + img { box-shadow: 0 0 0 6px #2b3236, 0 10px 40px #0009; }
            </style>
            <img src="{{ToAddress(wide)}}"><img src="{{ToAddress(narrow)}}">
            """);
        var file = Path.Combine(SampleProcess.RepositoryRoot, "docs/images/board.png");
        await picture.ScreenshotAsync(new() { Path = file, FullPage = true });
    }

    private static string ToAddress(byte[] png) => $"data:image/png;base64,{Convert.ToBase64String(png)}";
}
