using Canvas;
using Canvas.Browser;
using Microsoft.AspNetCore.Components.WebAssembly.Hosting;
using Scuttlegen;
using Scuttlegen.Browser;

var builder = WebAssemblyHostBuilder.CreateDefault(args);
builder.RootComponents.Add<App>("#app");

var server = builder.HostEnvironment.BaseAddress;
var key = await BrowserKey.LoadOrCreateAsync();
builder.Services.AddCanvasStore((_, o) => o
    .UseBrowserKey(key).WithoutOwner().UseIndexedDb("canvas").UseWebSocket($"{server}gossip"));

await builder.Build().RunAsync();
