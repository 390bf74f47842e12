using Microsoft.Playwright;
using Xunit;

namespace Scuttlegen.Tests.Shared;

/// <summary>
/// The machine's Chromium, for a whole test project: derive a class and name it in an <see cref="AssemblyFixtureAttribute"/>. Without an
/// installed Chromium the tests are skipped.
/// </summary>
public abstract class InstalledChromium : IAsyncLifetime
{
    private const string Missing = "Chromium is not installed (it is looked for on PATH); on Debian: apt-get install chromium.";

    private static readonly string[] DisabledFeatures =
    [
        // Else pages would ask the network for one another's addresses.
        "WebRtcHideLocalIpsWithMdns",

        // Each window would load parts of the browser's own interface, and a spare renderer. That costs more than most tests do.
        "WebUIOmniboxPopup", "WebUIOmniboxAimPopup", "WebUIOmniboxFullPopup", "PreloadTopChromeWebUI", "InitialWebUI", "WebUIReloadButton",
        "SpareRendererForSitePerProcess",
    ];

    private static readonly string[] Arguments =
    [
        "--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update",
        "--disable-sync", $"--disable-features={string.Join(',', DisabledFeatures)}",
    ];

    private IPlaywright? _playwright;
    private IBrowser? _browser;

    /// <summary>A folder of these tests, which is deleted at their end.</summary>
    protected DirectoryInfo Folder { get; } = Directory.CreateTempSubdirectory("scuttlegen-browser-");

    /// <summary>
    /// Whether the tests are about the browser itself, such as its storage. Others use Chromium's headless shell, if that is installed too.
    /// It shows pages with the same engine, and takes less processor time.
    /// </summary>
    protected virtual bool NeedsWholeBrowser => false;

    public async ValueTask InitializeAsync()
    {
        if (QuickRun.IsOn || FindBrowser() is not { } browser) return;
        var program = NeedsWholeBrowser ? browser : FindProgram("chromium-headless-shell") ?? browser;
        await PrepareAsync();
        _playwright = await Playwright.CreateAsync();
        _browser = await _playwright.Chromium.LaunchAsync(new BrowserTypeLaunchOptions { ExecutablePath = program, Args = Arguments });
    }

    public async ValueTask DisposeAsync()
    {
        if (_browser is not null) await _browser.DisposeAsync();
        _playwright?.Dispose();
        Folder.Delete(recursive: true);
        GC.SuppressFinalize(this);
    }

    /// <summary>A browser of a user's own: nothing is stored in it yet.</summary>
    public async Task<IBrowserContext> NewUserAsync(BrowserNewContextOptions? options = null)
    {
        QuickRun.LeaveOut("need Chromium");
        if (_browser is null) Assert.Skip(Missing);
        return BePatient(await _browser.NewContextAsync(options));
    }

    /// <summary>As <see cref="NewUserAsync"/>, but with a profile on the disk, as people have one.</summary>
    public async Task<IBrowserContext> NewLastingUserAsync()
    {
        QuickRun.LeaveOut("need Chromium");
        if (_playwright is null) Assert.Skip(Missing);
        return BePatient(await _playwright.Chromium.LaunchPersistentContextAsync(
            Path.Combine(Folder.FullName, Guid.NewGuid().ToString("n")), new() { ExecutablePath = FindBrowser(), Args = Arguments }));
    }

    /// <summary>Called once before the browser starts, and only if there is one.</summary>
    protected virtual Task PrepareAsync() => Task.CompletedTask;

    /// <summary>The machine may be busy with other things.</summary>
    private static IBrowserContext BePatient(IBrowserContext user)
    {
        user.SetDefaultTimeout(180_000);
        return user;
    }

    private static string? FindBrowser() => FindProgram("chromium", "chromium-browser", "google-chrome", "chrome.exe");

    private static string? FindProgram(params string[] names) => (Environment.GetEnvironmentVariable("PATH") ?? "")
        .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
        .SelectMany(folder => names.Select(name => Path.Combine(folder, name)))
        .FirstOrDefault(File.Exists);
}
