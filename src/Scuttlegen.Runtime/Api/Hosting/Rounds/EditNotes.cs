using System.Buffers.Binary;
using Scuttlegen.Storage;

namespace Scuttlegen.Hosting;

/// <summary>
/// The local value <c>edits/NAME</c>. It has 16 bytes for each of the latest values that the database has stored in another form: a hash of
/// the written value, and one of the stored value. Without its note, an edit conflicts, so a lost note overwrites nothing.
/// </summary>
#pragma warning disable CA1001 // The semaphore never creates a wait handle.
internal sealed class EditNotes(IKeyValueStorage values, string key)
#pragma warning restore CA1001
{
    private const int MostNotes = 4096, NoteBytes = 2 * sizeof(long);

    private readonly SemaphoreSlim _turn = new(1);

    // The oldest first. It is replaced as a whole, because an abandoned decision may still read it.
    private volatile OrderedDictionary<long, long>? _notes;
    private volatile bool _isLoaded;

    /// <summary>Whether the value was ever written, even without notes.</summary>
    public bool Exists => _notes is not null;

    public long? FindStored(long written) => _notes is { } notes && notes.TryGetValue(written, out var stored) ? stored : null;

    public Task LoadAsync(CancellationToken cancellationToken) =>
        _isLoaded ? Task.CompletedTask : ChangeAsync(static () => null, cancellationToken);

    /// <summary>Replaces the notes on some written values. A value that was stored as it is has none.</summary>
    public Task WriteAsync(List<(long Written, long Stored)> edits, CancellationToken cancellationToken) =>
        ChangeAsync(() => With(edits), cancellationToken);

    public Task EraseAsync(CancellationToken cancellationToken) => ChangeAsync(() => Exists ? [] : null, cancellationToken);

    private static OrderedDictionary<long, long> Read(byte[] value)
    {
        var notes = new OrderedDictionary<long, long>();
        foreach (var note in value.Chunk(NoteBytes).Where(static note => note.Length == NoteBytes))
            notes[BinaryPrimitives.ReadInt64BigEndian(note)] = BinaryPrimitives.ReadInt64BigEndian(note.AsSpan(sizeof(long)));
        return notes;
    }

    private OrderedDictionary<long, long>? With(List<(long Written, long Stored)> edits)
    {
        if (Exists && edits.TrueForAll(edit => edit.Written == edit.Stored && FindStored(edit.Written) is null)) return null;
        var notes = new OrderedDictionary<long, long>(_notes ?? []);
        foreach (var (written, stored) in edits)
        {
            notes.Remove(written);
            if (written != stored) notes.Add(written, stored);
            if (notes.Count > MostNotes) notes.RemoveAt(0);
        }

        return notes;
    }

    /// <summary>Loads the notes, and stores those that a function returns, unless it returns <see langword="null"/>.</summary>
    private async Task ChangeAsync(Func<OrderedDictionary<long, long>?> change, CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            if (!_isLoaded && await values.ReadValueAsync(key, cancellationToken).ConfigureAwait(false) is { } old) _notes = Read(old);
            _isLoaded = true;
            if (change() is not { } notes) return;
            var value = new byte[notes.Count * NoteBytes];
            foreach (var (index, hash) in notes.SelectMany(static note => (long[])[note.Key, note.Value]).Index())
                BinaryPrimitives.WriteInt64BigEndian(value.AsSpan(index * sizeof(long)), hash);
            await values.WriteValueAsync(key, value, cancellationToken).ConfigureAwait(false);
            _notes = notes;
        }
        finally
        {
            _turn.Release();
        }
    }
}
