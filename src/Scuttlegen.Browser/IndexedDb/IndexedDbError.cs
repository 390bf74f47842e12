namespace Scuttlegen.Browser;

/// <summary>Why a store's database in the browser cannot be opened, read or written.</summary>
public enum IndexedDbError
{
    /// <summary>
    /// The browser does not let this page keep data. Some browsers refuse it in private windows, or if the user has blocked storage. Pages
    /// must come over HTTPS or from <c>localhost</c>. Or the browser lost its connection to the database, and cannot open it again.
    /// </summary>
    Unavailable,

    /// <summary>The browser has no room left for this site, or the disk is full.</summary>
    Full,

    /// <summary>The database holds the log of another store, or of another room.</summary>
    OtherStore,

    /// <summary>A newer version of this package wrote the database.</summary>
    NewerFormat,

    /// <summary>Another tab uses the database and does not close it, although this tab has to change its format.</summary>
    InUse,

    /// <summary>Another tab took the database over while it was open, because that tab runs a newer version of the page.</summary>
    Replaced,

    /// <summary>The database was deleted while it was open, for example because the user deleted the data of this site.</summary>
    Removed,

    /// <summary>The database holds data that this package did not write.</summary>
    Damaged,
}
