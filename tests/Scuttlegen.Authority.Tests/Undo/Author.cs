using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Undo;

namespace Scuttlegen.Authority.Tests.Undo;

/// <summary>A store without a network, and its undo stack.</summary>
internal sealed class Author(DeskStore store, FakeTimeProvider clock) : IAsyncDisposable
{
    public DeskStore Store => store;

    public FakeTimeProvider Clock => clock;

    public UndoStack<Desk> Stack { get; } = store.NewStack();

    public Sheet Sheet => store.State.Sheet;

    public string Text => store.State.Shown;

    public static async Task<Author> OpenAsync(byte number = 1, FakeTimeProvider? clock = null)
    {
        clock ??= new FakeTimeProvider();
        var store = await DeskStore.OpenAsync(
            options => options with
            {
                TimeProvider = clock,
                StorageFactory = _ => new InMemoryFeedStorage(Room.Peer(number)),
                MaxPendingBytes = 1 << 26,
            },
            TestContext.Current.CancellationToken);
        return new Author(store, clock);
    }

    /// <summary>Merges the other's CRDTs. Later stamps are then later than the other's.</summary>
    public void Hear(Author other)
    {
        clock.Advance(TimeSpan.FromSeconds(1));
        store.Dispatch(new Merged(other.Sheet));
    }

    public void Undo() => Assert.Null(Stack.Undo());

    public void Redo() => Assert.Null(Stack.Redo());

    public ValueTask DisposeAsync() => store.DisposeAsync();
}
