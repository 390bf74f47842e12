using System.Runtime.InteropServices.JavaScript;

namespace Scuttlegen.Browser;

/// <summary>Keeps the key of a browser in a database of its own.</summary>
internal static class StoredKey
{
    /// <summary>Returns the stored key file. If there is none, stores <paramref name="created"/>. All tabs get the same result.</summary>
    public static async Task<string> GetOrAddAsync(string database, string created, CancellationToken cancellationToken)
    {
        await IndexedDbModule.LoadAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            return await IndexedDbModule.GetOrAddTextAsync(database, "key", created).ConfigureAwait(false);
        }
        catch (JSException error)
        {
            throw IndexedDbErrors.From(error, database);
        }
    }
}
