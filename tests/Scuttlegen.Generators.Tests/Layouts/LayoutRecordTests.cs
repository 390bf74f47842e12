using System.Formats.Cbor;
using Microsoft.Extensions.Logging;
using Scuttlegen.Monitoring;
using Scuttlegen.Tests;

namespace Scuttlegen.Generators.Tests.Layouts;

public sealed class LayoutRecordTests : IAsyncDisposable
{
    private static readonly Release First = new("int A, int B", "new Paid(1, 2)");
    private static readonly Release Swapped = new("int B, int A");

    private readonly SideStorage _storage = new();
    private readonly LogRecorder _log = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync()
    {
        _log.Dispose();
        return _storage.DisposeAsync();
    }

    [Fact]
    public async Task Each_opening_is_refused_until_the_change_is_undone()
    {
        await First.RunAsync(_storage);
        for (var openings = 1; openings <= 2; openings++) await AssertRefusedAsync(Swapped);
        Assert.Empty((await First.RunAsync(_storage)).Problems);
    }

    [Fact]
    public async Task A_store_with_an_authority_opens_again_after_a_refusal()
    {
        const string Authority = ", HasAuthority = true";
        await (First with { StoreOptions = Authority }).RunAsync(_storage);
        await AssertRefusedAsync(Swapped with { StoreOptions = Authority });
        Assert.Empty((await (First with { StoreOptions = Authority }).RunAsync(_storage)).Problems);
    }

    [Fact]
    public async Task Only_the_kinds_of_a_shipped_contract_are_skipped()
    {
        await First.RunAsync(_storage);
        await AssertRefusedAsync(Swapped with { Contract = "# wire contract 3\n\"Ticked\" Ticked []\n" });
        var shipped = Swapped with { Contract = "# wire contract 3\n\"Paid\" Paid [B:int32, A:int32]\n" };
        Assert.Empty((await shipped.RunAsync(_storage)).Problems);
    }

    [Fact]
    public async Task A_failed_write_stops_nothing_and_the_next_opening_records_the_log()
    {
        _storage.FailsAfter = 0;
        await First.RunAsync(_storage, _log);
        Assert.NotEqual(0, _log.Count(LogLevel.Warning, "The record of layouts"));

        _storage.FailsAfter = int.MaxValue;
        await new Release("int A, decimal B").RunAsync(_storage);
        await (First with { Writes = null }).RunAsync(_storage);
        await AssertRefusedAsync(Swapped);
    }

    [Fact]
    public async Task An_unchanged_build_does_not_write_the_record_again()
    {
        await First.RunAsync(_storage);
        _storage.FailsAfter = 0;
        await First.RunAsync(_storage, _log);
        Assert.Equal(0, _log.Count(LogLevel.Warning, "The record of layouts"));
    }

    [Theory]
    [InlineData("ff")]
    [InlineData("826450616964" + "6178")]
    public async Task A_damaged_record_is_reported_and_replaced(string bytes)
    {
        await First.RunAsync(_storage);
        await OpenStorageAsync();
        await _storage.WriteValueAsync("layouts", Convert.FromHexString(bytes), Cancel);
        await _storage.DisposeAsync();

        await (First with { Writes = null }).RunAsync(_storage, _log);
        Assert.Equal(1, _log.Count(LogLevel.Warning, "The record of layouts"));
        await AssertRefusedAsync(Swapped);
    }

    [Fact]
    public async Task The_record_has_its_documented_format()
    {
        await new Release("string To, List<Size?> Sizes", "new Paid(\"\", [])", "public enum Size { Small, Large = 5 }").RunAsync(_storage);
        await OpenStorageAsync();
        var reader = new CborReader(await _storage.ReadValueAsync("layouts", Cancel));
        Assert.Equal(2, reader.ReadStartArray());
        Assert.Equal("Paid", reader.ReadTextString());
        Assert.Equal(
            ".0 To text required;.1 Sizes list required;.1.0 Sizes[] int32?;.1.0.0 Small value;.1.0.5 Large value",
            reader.ReadTextString());
    }

    [Fact]
    public async Task The_advice_for_a_renamed_action_makes_its_updates_known_again()
    {
        const string Advice = """[GossipAction("Added")]""";
        await (With("[GossipAction]", "Added") with { Writes = "new Added()" }).RunAsync(_storage);

        var renamed = await With("[GossipAction]", "Increased").RunAsync(_storage, _log);
        Assert.Contains(Advice, Assert.Single(renamed.Problems).Message, StringComparison.Ordinal);
        Assert.All(_log.Warnings, static warning => Assert.Contains(Advice, warning, StringComparison.Ordinal));

        Assert.Empty((await With(Advice, "Increased").RunAsync(_storage)).Problems);

        static Release With(string attribute, string name) => new("", Types: $$"""
            {{attribute}} public sealed partial record {{name}};
            public static class Rules { [Reducer] public static Ledger Add(Ledger state, {{name}} action) => state; }
            """);
    }

    private async Task OpenStorageAsync() => await _storage.OpenAsync(StoreId.Create("Ledgers", new StoreOptions().Room), Cancel);

    private async Task AssertRefusedAsync(Release release)
    {
        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => release.RunAsync(_storage));
        Assert.Contains("In 'Paid', 'B' had the index 1", refusal.Message, StringComparison.Ordinal);
    }
}
