namespace Scuttlegen.Rooms.Tests.Mirrors;

public sealed class ScriptTests
{
    [Theory]
    [InlineData("SET NOCOUNT ON\nUPDATE Items SET Stock = 9")]
    [InlineData("set nocount on delete [Items]")]
    [InlineData("SET NOCOUNT ON; UPDATE Items SET Stock = 9")]
    [InlineData("SET IDENTITY_INSERT Items ON\nINSERT INTO Items (Id) VALUES (7)\nSET IDENTITY_INSERT Items OFF")]
    [InlineData("BEGIN TRANSACTION\nDELETE FROM Items WHERE Stock = 0\nCOMMIT")]
    [InlineData("CREATE TABLE #new (Id int)\nUPDATE i SET Stock = 1 FROM Items i JOIN #new n ON n.Id = i.Id")]
    [InlineData("SET XACT_ABORT ON EXEC Restock")]
    [InlineData("SET XACT_ABORT ON EXEC('DELETE Items')")]
    [InlineData("SET NOCOUNT ON TRUNCATE TABLE Items")]
    [InlineData("SET NOCOUNT ON SELECT * INTO Items FROM Old")]
    [InlineData("BEGIN TRAN DROP TABLE Items")]
    [InlineData("GRANT UPDATE ON Items TO clerk WITH GRANT OPTION DELETE FROM Items")]
    [InlineData("EXEC sp_getapplock 'a' MERGE Items USING Old ON 1 = 1 WHEN MATCHED THEN DELETE;")]
    [InlineData("INSERT INTO Audit VALUES (1) UPDATE Items SET Stock = 9")]
    [InlineData("UPDATE Audit SET Seen = 1 EXEC Restock")]
    public void A_write_after_another_statement_makes_a_script(string sql) =>
        Assert.Equal((false, false), (SqlText.ChangesNoRows(sql), SqlText.IsOneWrite(sql)));

    [Theory]
    [InlineData("SET NOCOUNT ON\nSET IDENTITY_INSERT Items ON\nBEGIN TRAN EXEC sp_getapplock 'update x' -- DELETE Items")]
    [InlineData("CREATE TABLE a ([Update] int, \"delete\" int REFERENCES b ON DELETE CASCADE ON UPDATE SET NULL)")]
    [InlineData("CREATE TABLE a (at timestamp ON UPDATE CURRENT_TIMESTAMP)")]
    [InlineData("CREATE TEMP TABLE a (n int) ON COMMIT DELETE ROWS")]
    [InlineData("CREATE OR ALTER PROCEDURE Restock AS UPDATE Items SET Stock = 9")]
    [InlineData("CREATE TRIGGER t AFTER INSERT OR UPDATE ON a EXECUTE FUNCTION f()")]
    [InlineData("CREATE VIEW v AS WITH a AS (SELECT 2) SELECT * FROM a")]
    [InlineData("ALTER TABLE a DROP COLUMN b")]
    [InlineData("GRANT SELECT, INSERT, UPDATE ON Items TO clerk")]
    [InlineData("LOCK a IN SHARE UPDATE EXCLUSIVE MODE")]
    [InlineData("SELECT 1 FROM a FOR UPDATE NOWAIT")]
    [InlineData("SET @update = (SELECT max(n) FROM a)")]
    public void Keywords_within_harmless_statements_are_no_writes(string sql) => Assert.True(SqlText.ChangesNoRows(sql));

    [Theory]
    [InlineData("SELECT 1 FROM adjust_stock(7, -1)")]
    [InlineData("select 1, shop.adjust_stock /* now */ (7, -1)")]
    [InlineData("SELECT 1 FROM a\nWHERE \"AdjustStock\"(id, -1) FOR UPDATE")]
    [InlineData("SELECT 1 FROM shop.replace(7)")]
    [InlineData("SELECT set_config('a', adjust_stock(7, -1)::text, true)")]
    [InlineData("SELECT pg_advisory_xact_lock(7), count_down(7)")]
    [InlineData("SELECT 1 AS Id INTO Items")]
    [InlineData("SET @x = adjust_stock(7, -1)")]
    [InlineData("BEGIN; SET @a = 1, @x:=(SELECT `adjust stock`(7, -1)); COMMIT")]
    [InlineData("SET STATEMENT max_statement_time = 1 FOR UPDATE Items SET Stock = 9")]
    [InlineData("CREATE TEMP TABLE a AS SELECT adjust_stock(7, -1)")]
    [InlineData("CREATE MATERIALIZED VIEW a AS VALUES (adjust_stock(7, -1))")]
    [InlineData("CREATE OR REPLACE TABLE Items LIKE Old")]
    [InlineData("ALTER TABLE Items TRUNCATE PARTITION old")]
    public void A_harmless_start_hides_no_write(string sql) => Assert.False(SqlText.ChangesNoRows(sql));

    [Theory]
    [InlineData("SELECT 1")]
    [InlineData("SELECT 1 FROM Items WITH (UPDLOCK) WHERE Id IN (@p0, @p1) AND (Stock > 0)")]
    [InlineData("SELECT pg_advisory_xact_lock(hashtext(@p0))")]
    [InlineData("SELECT pg_catalog.set_config('a', CAST(@p0 AS varchar(9)), true)")]
    [InlineData("SET sql_mode = CONCAT(@@sql_mode, 'adjust_stock(7)')")]
    [InlineData("SET NOCOUNT ON CREATE TABLE a (n int DEFAULT next_number())")]
    [InlineData("CREATE OR REPLACE VIEW v AS SELECT price_of(7)")]
    [InlineData("CREATE TABLE a (n) AS SELECT count(*) FROM b")]
    [InlineData("PRAGMA wal_checkpoint(FULL)")]
    public void Settings_locks_and_definitions_may_have_brackets(string sql) => Assert.True(SqlText.ChangesNoRows(sql));

    [Theory]
    [InlineData("INSERT INTO a SELECT n FROM b ON CONFLICT (n) DO UPDATE SET n = 1")]
    [InlineData("INSERT INTO a VALUES (1) ON DUPLICATE KEY UPDATE n = 1")]
    [InlineData("MERGE a USING b ON 1 = 1 WHEN MATCHED THEN UPDATE SET n = 1 WHEN NOT MATCHED THEN INSERT VALUES (1);")]
    public void An_upsert_is_one_write(string sql) => Assert.True(SqlText.IsOneWrite(sql));

    [Fact]
    public async Task A_long_insertion_is_read_in_linear_time()
    {
        var sql = "INSERT INTO a VALUES " + string.Join(", ", Enumerable.Repeat("(1, DEFAULT, 'saw')", 100_000));
        Assert.True(await Task.Run(() => SqlText.IsOneWrite(sql)).WaitAsync(TimeSpan.FromSeconds(30), Company.Soon));
    }
}
