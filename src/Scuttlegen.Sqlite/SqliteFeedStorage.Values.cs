using Scuttlegen.Storage;

namespace Scuttlegen.Sqlite;

/// <content>Keeps values by key, in the file of the log. These calls leave the caller's thread, which may be a user interface's.</content>
public sealed partial class SqliteFeedStorage
{
    /// <inheritdoc/>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask<byte[]?> ReadValueAsync(string key, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        return new(Task.Run(() => Use(_ => new KeyValueTable(File).Read(key, static value => value.ToArray())), cancellationToken));
    }

    /// <inheritdoc/>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask<int?> CopyValueAsync(string key, Memory<byte> destination, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        return new(Task.Run(() => Use(_ => new KeyValueTable(File).Read(key, Copy)), cancellationToken));

        int? Copy(ReadOnlySpan<byte> value)
        {
            _ = value.TryCopyTo(destination.Span);
            return value.Length;
        }
    }

    /// <inheritdoc/>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask WriteValueAsync(string key, ReadOnlyMemory<byte> value, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        IKeyValueStorage.CheckValue(value);
        return new(Task.Run(() => Use(_ => new KeyValueTable(File).Write(key, value)), cancellationToken));
    }

    /// <inheritdoc/>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask DeleteValueAsync(string key, CancellationToken cancellationToken = default)
    {
        IKeyValueStorage.CheckKey(key);
        return new(Task.Run(() => Use(_ => new KeyValueTable(File).Delete(key)), cancellationToken));
    }

    /// <inheritdoc/>
    /// <exception cref="InvalidOperationException">The storage is not open, or no longer.</exception>
    public ValueTask<IReadOnlyList<string>> ListKeysAsync(string prefix, CancellationToken cancellationToken = default)
    {
        if (prefix is not "") IKeyValueStorage.CheckKey(prefix);
        return new(Task.Run(() => Use<IReadOnlyList<string>>(_ => new KeyValueTable(File).List(prefix)), cancellationToken));
    }
}
