using Scuttlegen.Sync;
using Scuttlegen.Tables;

namespace OrderDesk;

/// <summary>A line of a customer's history, as the server sends it to a manager.</summary>
public sealed record HistoryEntry(DateTimeOffset Time, string User, string? Kind, string What, string? Rejection)
{
    public static IEnumerable<HistoryEntry> Of(DecidedUpdate decided) =>
        from part in decided.Update.GetParts()
        where decided.UserId is not null
        let rejection = decided.Rejection is { } cause ? cause.ReasonKind ?? cause.DecidedBy ?? $"{cause.Reason}" : null
        select new HistoryEntry(decided.DecidedAt, decided.UserId!, part.Kind, Describe(part.Action), rejection);

    private static string Describe(object? action) => string.Join(", ", action switch
    {
        ISale sale => sale.Lines.Select(line => $"{line.Quantity} × {line.Product}"),
        RowPatched<string, Details> edit => edit.Patch.Values.Select(field => $"{field.Key}: {field.Value}"),
        _ => [],
    });
}
