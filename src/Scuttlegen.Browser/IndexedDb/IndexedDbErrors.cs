using System.Runtime.InteropServices.JavaScript;

namespace Scuttlegen.Browser;

/// <summary>Says what is wrong with a database, and what to do.</summary>
internal static class IndexedDbErrors
{
    public static IndexedDbException OpenAlready(string database) => new(
        IndexedDbError.InUse, database, $"This storage has the database '{database}' open already. Each store needs a storage of its own.");

    public static IndexedDbException Damaged(string database, Exception cause) => new(
        IndexedDbError.Damaged,
        database,
        $"The database '{database}' holds data that this package did not write: {cause.Message} Delete the data of this site, or use "
        + "another name in UseIndexedDb. Other peers then send the updates again.",
        cause);

    /// <summary>Awaits a call of the browser, and translates its error.</summary>
    public static async Task Try(string database, Task task)
    {
        try
        {
            await task.ConfigureAwait(false);
        }
        catch (JSException error)
        {
            throw From(error, database);
        }
    }

    /// <inheritdoc cref="Try(string, Task)"/>
    public static async Task<T> Try<T>(string database, Task<T> task)
    {
        await Try(database, (Task)task).ConfigureAwait(false);
        return await task.ConfigureAwait(false);
    }

    /// <summary>Translates an error of the browser, whose message begins with the name of the error.</summary>
    public static IndexedDbException From(JSException error, string database)
    {
        return error.Message.Split(':', 2)[0] switch
        {
            "DamagedError" => Damaged(database, error),
            "OtherStoreError" => Create(
                IndexedDbError.OtherStore,
                "it holds the log of another store under this name. If the store's class was renamed, keep its data with "
                + "Name = \"OldClassName\" in [GossipStore]. Otherwise each store and each room needs a name of its own in UseIndexedDb"),
            "QuotaExceededError" => Create(
                IndexedDbError.Full, "the browser has no room left for this site. Delete data of this site, or free some disk space"),
            "VersionError" => Create(
                IndexedDbError.NewerFormat, "a newer version of Scuttlegen.Browser wrote it. Reload the page to get its newest version"),
            "BlockedError" => Create(
                IndexedDbError.InUse, "another tab keeps it open. Close the other tabs of this site, and reload the page"),
            "ReplacedError" => Create(
                IndexedDbError.Replaced, "another tab took it over, because it runs a newer version of this page. Reload the page"),
            "RemovedError" => Create(
                IndexedDbError.Removed,
                "it was deleted while it was open. If the browser or the user deleted all data of this site, the signing key is gone, "
                + "too. Reload the page"),
            "LostError" => Create(
                IndexedDbError.Unavailable,
                $"the browser lost its connection to it, and cannot open it again ({error.Message}). Reload the page"),
            "MissingError" => Create(IndexedDbError.Unavailable, "this browser has no IndexedDB"),
            "InsecureError" => Create(IndexedDbError.Unavailable, "the page must come over HTTPS or from localhost"),
            _ => Create(
                IndexedDbError.Unavailable,
                $"the browser refuses ({error.Message}). This may be a private window, or storage may be blocked for this site"),
        };

        IndexedDbException Create(IndexedDbError kind, string reason) =>
            new(kind, database, $"The database '{database}' cannot be used: {reason}.", error);
    }
}
