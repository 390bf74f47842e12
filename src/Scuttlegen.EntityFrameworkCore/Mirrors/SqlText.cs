using System.Text.RegularExpressions;

namespace Scuttlegen.Rooms;

/// <summary>Reads enough of a statement to prove that it leaves some tables alone. In doubt, it names too much.</summary>
internal static partial class SqlText
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;
    private const string Start = @"\A(?>\s+|--[^\n]*|/\*(?s:.*?)\*/)*";
    private const string Name = """(?>"(?<name>[^"]+)"|`(?<name>[^`]+)`|\[(?<name>[^\]]+)\]|(?<name>[^\W\d][\w$]*))""";

    [GeneratedRegex(@"'[^']*'|--[^\n]*|/\*(?s:.*?)\*/|\bDISTINCT\s+FROM\b", Options)]
    private static partial Regex Noise { get; }

    [GeneratedRegex($@"(?<keyword>\b(FROM|JOIN|APPLY|UPDATE|INTO|USING)\s+)?(?<![\w@:$]){Name}(\.{Name})*", Options)]
    private static partial Regex Names { get; }

    [GeneratedRegex($@"\bAS\s+{Name}", Options)]
    private static partial Regex Aliases { get; }

    // These follow FROM or JOIN in the queries of EF Core's providers, and read no table.
    [GeneratedRegex(@"\A(lateral|unnest|openjson|jsonb?_\w+|rows|dual)\z", Options)]
    private static partial Regex BuiltIn { get; }

    [GeneratedRegex(Start + @"(INSERT|UPDATE|DELETE|MERGE|REPLACE)\b", Options)]
    private static partial Regex Write { get; }

    [GeneratedRegex(Start + @"(SELECT|WITH|VALUES|CALL)\b", Options)]
    private static partial Regex Query { get; }

    [GeneratedRegex(
        Start + @"(SET|RESET|PRAGMA|BEGIN(\s+(TRAN\w*|DEFERRED|IMMEDIATE|EXCLUSIVE|ISOLATION|READ)\b|\s*;?\s*\z)|START\s+TRANSACTION"
        + @"|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|LOCK|SHOW|DISCARD"
        + @"|LISTEN|NOTIFY|ANALYZE|VACUUM|REINDEX|CHECKPOINT|CREATE|ALTER|GRANT|COMMENT|SELECT\s+(1|set_config|pg_\w+)"
        + @"|EXEC(UTE)?\s+(sys\.)?sp_(set_session_context|getapplock|releaseapplock))(?!\w)",
        Options)]
    private static partial Regex HarmlessStart { get; }

    // These begin like harmless statements, but run another statement, or add, remove or replace the rows of a table.
    [GeneratedRegex(
        @"\A(SET\s+STATEMENT|CREATE\s+OR\s+REPLACE\s+TABLE|SELECT\b.*\bINTO(?!\s+[@#])"
        + @"|ALTER\s+TABLE\b.*\b((TRUNCATE|DROP|EXCHANGE|ATTACH|DETACH|SWITCH)\s+PARTITION|SWITCH\s+TO))\b",
        Options | RegexOptions.Singleline)]
    private static partial Regex HiddenWrite { get; }

    // The expressions that a statement with a harmless start evaluates at once.
    [GeneratedRegex(@"\A(SELECT|SHOW|SET\b[^=]*=|CREATE\b.*?\b(SELECT|AS\s+VALUES)\b)(?<rest>.*)", Options | RegexOptions.Singleline)]
    private static partial Regex Evaluated { get; }

    // A name before a bracket, with its schema and its quotes.
    [GeneratedRegex("""(?<![\w$."`])(?>[\w$."`]+)(?=\s*\()""", Options)]
    private static partial Regex Calls { get; }

    // Keywords, types and built-in functions that are usual in settings and locks. Any other function may write.
    [GeneratedRegex(
        @"\A(pg_catalog\.)?(SELECT|FROM|JOIN|ON|USING|WHERE|AND|OR|NOT|IN|ANY|ALL|EXISTS|AS|WITH|VALUES|TOP|BY|WHEN|THEN|ELSE"
        + @"|cast|convert|bit|n?(var)?char|(var)?binary|decimal|numeric|coalesce|nullif|ifnull|isnull|count|min|max|sum|abs|unnest"
        + @"|concat|replace|lower|upper|left|substr(ing)?|md5|hashtext(extended)?|now|getdate|uuid|last_insert_id|scope_identity|row_count"
        + @"|set_config|current_setting|current_database|json_build_object|get_lock|release_lock|pg_\w+)\z",
        Options)]
    private static partial Regex HarmlessCall { get; }

    // The rest of such a statement is a body, which does not run now.
    [GeneratedRegex(
        @"\A(CREATE|ALTER)\s+((OR\s+\w+|TEMP\w*|CONSTRAINT|DEFINER\s*=[\s\S]*?)\s+)*"
        + @"(PROC|PROCEDURE|FUNCTION|TRIGGER|VIEW|RULE|EVENT(?!\s+(SESSION|NOTIFICATION)\b)|POLICY)\b",
        Options)]
    private static partial Regex Definition { get; }

    // SQL Server needs no semicolon before a statement. The first alternatives pass over names and clauses with the same keywords.
    [GeneratedRegex(
        """ "[^"]*" | `[^`]*` | \[[^\]]*\] | \$\$[\s\S]*?\$\$ | [@\#][\w@\#$]+ | (?<!\d)\.\w+ """
        + @"| \b(GRANT(?!\s+OPTION)|REVOKE)\b[\s\S]*?\b(TO|FROM)\b"
        + @"| \b(FOR(\s+NO\s+KEY)?|DUPLICATE\s+KEY|DO|THEN|SHARE|AFTER|BEFORE)\s+(UPDATE|INSERT|DELETE)\b"
        + @"| \bON\s+(UPDATE|DELETE)\s+(CASCADE|RESTRICT|NO\s+ACTION|SET|CURRENT_TIMESTAMP|NOW|LOCALTIME\w*)\b"
        + @"| \bON\s+COMMIT\s+DELETE\s+ROWS\b | \bMERGE\s+RANGE\b | \b(PUBLICATION|EXTENSION)\s+\S+\s+DROP\b"
        + @"| (\(|\b(AS|UNION|ALL|EXCEPT|INTERSECT))\s*SELECT\b | \bSELECT\b(?<=\ACREATE\b[\s\S]*)(?![\s\S]*\bINTO\b)"
        + @"| \b(?<start>(INSERT|UPDATE|DELETE|MERGE|SELECT|WRITETEXT|UPDATETEXT|DBCC)\b(?!\s*([(),=]|\z)) | EXEC(UTE)?\b"
        + @"| (TRUNCATE|DROP|RESTORE)\s+(TABLE|VIEW|DATABASE)\b)",
        Options | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex StatementStarts { get; }

    /// <summary>Whether a text without inner semicolons begins with a statement that inserts, updates or deletes rows.</summary>
    public static bool BeginsWithWrite(string sql) => Write.IsMatch(sql) && Split(sql) is [_];

    /// <summary>Whether a text is one statement that inserts, updates or deletes rows.</summary>
    public static bool IsOneWrite(string sql) => Write.IsMatch(sql) && Split(sql) is [var only]
        && !FindLaterStarts(only).Any(start => !Query.IsMatch(only.AsSpan(start)));

    /// <summary>Whether all statements of a text are queries or calls. Only the database knows whether they write.</summary>
    public static bool HasOnlyQueries(string sql) => Split(sql).TrueForAll(Query.IsMatch);

    /// <summary>Whether all statements of a text only set options, control transactions, or maintain the schema.</summary>
    public static bool ChangesNoRows(string sql) => Split(sql).TrueForAll(IsHarmless);

    /// <summary>Finds the names that may be those of tables, views or functions, without their schemas.</summary>
    /// <returns>The names in their order, each with whether it stands where only a source or a target of rows can.</returns>
    public static List<(string Name, bool IsSource)> FindNames(string sql)
    {
        sql = Noise.Replace(sql, " ");
        var aliases = Aliases.Matches(sql).Select(static match => match.Groups["name"].Value).ToHashSet();
        return
        [
            .. from match in Names.Matches(sql)
               let parts = match.Groups["name"].Captures
               let follows = match.Groups["keyword"].Success
               let name = parts[^1].Value

               // A column has the alias of its table before it. A table in a list has a comma, and a function a bracket.
               where parts.Count == 1 || !aliases.Contains(parts[0].Value)
               where follows || sql.AsSpan(0, match.Index).TrimEnd().EndsWith(',') || sql.AsSpan(match.Index + match.Length).StartsWith('(')
               select (name, follows && !BuiltIn.IsMatch(name) && !aliases.Contains(name)),
        ];
    }

    private static bool IsHarmless(string statement)
    {
        if (Definition.IsMatch(statement)) return true;
        if (!HarmlessStart.IsMatch(statement)) return false;
        if (HiddenWrite.IsMatch(statement)) return false;

        var calls = Calls.Matches(Evaluated.Match(statement).Groups["rest"].Value);
        return calls.All(static call => HarmlessCall.IsMatch(call.ValueSpan))
            && FindLaterStarts(statement).All(start => HarmlessStart.IsMatch(statement.AsSpan(start)));
    }

    private static IEnumerable<int> FindLaterStarts(string sql) =>
        from match in StatementStarts.Matches(sql) where match.Index > 0 && match.Groups["start"].Success select match.Index;

    private static List<string> Split(string sql) =>
        [.. Noise.Replace(sql, " ").Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)];
}
