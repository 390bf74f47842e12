using System.Runtime.CompilerServices;

namespace Scuttlegen.Storage;

/// <summary>Reads many local values. Use this instead of a loop over <see cref="IKeyValueStorage.ListKeysAsync"/>.</summary>
internal static class ListedValues
{
    /// <summary>
    /// Reads the values whose keys begin with a prefix, one at a time and in the order of the keys. A storage has no transactions, so a
    /// listed value may be deleted before it is read. Such a value is left out.
    /// </summary>
    public static async IAsyncEnumerable<KeyValuePair<string, byte[]>> ReadAsync(
        IKeyValueStorage storage, string prefix, [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        foreach (var key in await storage.ListKeysAsync(prefix, cancellationToken).ConfigureAwait(false))
        {
            if (await storage.ReadValueAsync(key, cancellationToken).ConfigureAwait(false) is { } value) yield return new(key, value);
        }
    }
}
