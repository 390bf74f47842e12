using Xunit;

namespace Scuttlegen.Testing.Tests.Contract;

/// <summary>Follows the advice of SCUT3036 over a stored log.</summary>
public sealed class GrownElementTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Stored_removals_miss_an_element_with_a_new_member_but_work_with_a_map_beside_the_set()
    {
        var (log, cancel) = (Path.Combine(_folder.FullName, "deck.db"), TestContext.Current.CancellationToken);
        await using (var first = await DeckStore.OpenAsync(o => o.UseSqlite(log), cancel))
        {
            first.Dispatch(new CardAdded("tea"));
            first.Dispatch(new CardAdded("milk"));
            first.Dispatch(new CardRemoved(first.State.Cards.Observe(new Card("milk"))));
        }

        await using (var grown = await GrownDeckStore.OpenAsync(o => o.UseSqlite(log), cancel)) Assert.Equal(2, grown.State.Cards.Count);

        await using var advised = await RankedDeckStore.OpenAsync(o => o.UseSqlite(log), cancel);
        Assert.Equal(new Card("tea"), Assert.Single(advised.State.Cards));
        Assert.Equal(5, advised.State.Priorities["tea"]);
    }
}
