using Life;
using Life.Browser;
using Microsoft.AspNetCore.Components.WebAssembly.Hosting;
using Scuttlegen;
using Scuttlegen.Browser;

var builder = WebAssemblyHostBuilder.CreateDefault(args);
builder.RootComponents.Add<App>("#app");

using var server = new HttpClient { BaseAddress = new Uri(builder.HostEnvironment.BaseAddress) };
var nats = await server.GetStringAsync("nats");
var key = await BrowserKey.LoadOrCreateAsync();
builder.Services.AddLifeStore((_, o) => o.UseBrowserKey(key).WithoutOwner().UseIndexedDb("life").UseNats(nats));

await builder.Build().RunAsync();
