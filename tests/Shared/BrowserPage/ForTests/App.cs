using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.WebAssembly.Services;
using Microsoft.Extensions.Logging;
using Scuttlegen;

namespace BrowserPage;

public partial class App
{
    [Inject]
    private LazyAssemblyLoader Loader { get; set; } = null!;

    [Inject]
    private ILoggerFactory Log { get; set; } = null!;

    partial void Prepare(PageSettings settings, ref Task<string?> check) => check = CheckAsync(settings);

    partial void ShowTools(PageSettings settings, ref Task tools)
    {
        if (settings.ShowsInspector) tools = _store!.ShowInspectorAsync();
    }

    private async Task<string?> CheckAsync(PageSettings settings)
    {
        settings.Log = Log;
        if (settings.LazyAssemblies is [_, ..] lazy) await Loader.LoadAssembliesAsync(lazy);
        if (settings.Check is not { } check) return null;
        using var site = new HttpClient { BaseAddress = new Uri(Navigation.BaseUri) };
        return await Checks.RunAsync(check, site.GetStringAsync);
    }
}
