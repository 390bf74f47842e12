namespace Scuttlegen.PackageTests;

/// <content>Programs that are published with Native AOT.</content>
public sealed partial class ConsumerTests
{
    [Fact, Trait("Run", "Long")]
    public async Task A_native_program_uses_its_saved_state_until_a_library_changes()
    {
        var folder = consumers.FolderOf("NativeTill");
        await PublishAsync();
        Assert.Equal("total 0, reduced 0", await RunAsync());
        Assert.Equal("total 4000, reduced 0", await RunAsync());

        var prices = await consumers.ReadAsync("NativePrices", "Prices.cs");
        await consumers.WriteAsync("NativePrices", "Prices.cs", prices.Replace("* 2", "* 3", StringComparison.Ordinal));
        await PublishAsync();
        Assert.Equal("total 6000, reduced 2000", await RunAsync());
        Assert.Equal("total 6000, reduced 0", await RunAsync());

        async Task PublishAsync()
        {
            var published = await consumers.DotnetAsync("NativeTill", "publish", "--output", "bin/native");
            Assert.True(published.ExitCode == 0, published.Output);
        }

        async Task<string> RunAsync() =>
            (await Dotnet.RunAsync($"{folder}/bin/native/NativeTill", folder, new Dictionary<string, string>(), [])).Output.Trim();
    }
}
