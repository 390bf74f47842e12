namespace Scuttlegen.Browser;

/// <summary>A store's database in the browser cannot be opened, read or written.</summary>
public sealed class IndexedDbException : IOException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="error">What is wrong.</param>
    /// <param name="database">The name of the database.</param>
    /// <param name="message">What is wrong with which database, and what to do.</param>
    /// <param name="innerException">The browser's error.</param>
    public IndexedDbException(IndexedDbError error, string database, string message, Exception? innerException = null)
        : base(message, innerException) => (Error, Database) = (error, database);

    /// <summary>What is wrong.</summary>
    public IndexedDbError Error { get; }

    /// <summary>The name of the database.</summary>
    public string Database { get; }
}
