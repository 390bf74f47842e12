namespace Scuttlegen.Sqlite;

/// <summary>Damage that SQLite finds in its pages or indexes.</summary>
/// <param name="Description">The first finding, in SQLite's words.</param>
/// <param name="IsOnlyInIndexes">Whether the pages of all tables are intact. Their rows have checksums of their own.</param>
internal sealed record StructuralDamage(string Description, bool IsOnlyInIndexes);

/// <summary>Runs SQLite's own checks (https://sqlite.org/pragma.html#pragma_integrity_check).</summary>
internal static class LogStructure
{
    private const string Intact = "ok", Heading = "*** in database main ***";

    /// <summary>Checks all pages, and whether the indexes match their tables.</summary>
    /// <exception cref="FeedStorageException">The file cannot be read, or not even its schema.</exception>
    public static StructuralDamage? FindDamage(LogFile file) =>
        Check(file, "integrity_check(1)") is { } finding ? new StructuralDamage(finding, AreTablesIntact(file)) : null;

    /// <summary>Checks one table with its indexes. The name must be a constant.</summary>
    /// <exception cref="FeedStorageException">The file cannot be read.</exception>
    public static bool IsIntact(LogFile file, string table) => Check(file, $"integrity_check({table})") is null;

    /// <summary>Checks only the pages. That is quicker.</summary>
    /// <exception cref="FeedStorageException">They are damaged, or cannot be read.</exception>
    public static void CheckPages(LogFile file)
    {
        if (Check(file, "quick_check(1)") is { } finding) throw SqliteErrors.Damaged(file.Path, finding);
    }

    /// <summary>SQLite checks no table without its indexes. So a transaction takes these out of the schema, and is rolled back.</summary>
    private static bool AreTablesIntact(LogFile file)
    {
        var wasOnlyRead = file.Query("PRAGMA query_only", static row => row.GetInt64(0));
        try
        {
            file.Execute("""
                PRAGMA query_only = OFF; BEGIN; PRAGMA writable_schema = ON;
                DELETE FROM sqlite_schema WHERE type = 'index';
                UPDATE sqlite_schema SET sql = replace(sql, ' UNIQUE', '');
                PRAGMA writable_schema = RESET;
                """);
            return file.ListSchema().TrueForAll(table => Check(file, $"quick_check({table.QuotedName})") is null);
        }
        finally
        {
            file.Rollback();
            file.Execute($"PRAGMA writable_schema = RESET; PRAGMA query_only = {wasOnlyRead}");
        }
    }

    /// <returns>The first finding, if there is one.</returns>
    private static string? Check(LogFile file, string pragma)
    {
        using var check = new Statement(file.Database, file.Path, "PRAGMA " + pragma);
        try
        {
            return check.Step() ? Array.Find(check.GetText(0).Split('\n'), static line => line is not (Intact or Heading)) : "no answer";
        }
        catch (FeedStorageException failure) when (failure.Error == FeedStorageError.Damaged)
        {
            // SQLite gives up at a record that it cannot read.
            return failure.InnerException!.Message;
        }
    }
}
