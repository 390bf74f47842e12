using Avalonia.Data.Converters;
using Scuttlegen;
using Scuttlegen.Sync;
using Scuttlegen.Tables;

namespace OrderDesk.Desktop;

/// <summary>Turns values into text for the views.</summary>
public static class Words
{
    private static readonly Language English = new(IsGerman: false);

    public static FuncValueConverter<decimal, string> Money { get; } = new(English.Money);

    public static FuncValueConverter<IEnumerable<Line>, string> Total { get; } = new(lines => English.Money(Line.Sum(lines ?? [])));

    public static FuncMultiValueConverter<object, string?> LineOfOrder { get; } = new(values =>
        values.ToList() is [Line line, Table<int, Product> products]
            ? $"{line.Quantity} × {products.Find(line.Product)?.Name ?? $"product {line.Product}"}"
            : null);

    public static FuncMultiValueConverter<object, string?> FirstText { get; } = new(values => values.OfType<string>().FirstOrDefault());

    public static FuncValueConverter<bool, string?> Loading { get; } = new(isLoading => isLoading ? "Loading the customers…" : null);

    public static FuncValueConverter<int, string> Hint { get; } = new(customers =>
        customers == 0 ? "No customers are on this device yet." : "Choose a customer.");

    public static FuncValueConverter<UnappliedCause, string?> Reason { get; } = new(cause =>
        cause is null ? null : cause.As<BrokenRule>()?.GetMessage<Details>() ?? English.Explain(cause));

    public static FuncValueConverter<object, string> Rejected { get; } = new(action =>
        action is ISale sale ? $"Rejected: order of {English.Money(Line.Sum(sale.Lines))}" : "Rejected: a change of the details");

    public static FuncValueConverter<Order, string?> Progress { get; } = new(order => order?.Status switch
    {
        OrderStatus.Pending => "Waits for the office",
        OrderStatus.Booked => $"Ships {English.Date(order.ShipsOn)}",
        var other => other?.ToString(),
    });

    public static FuncValueConverter<SyncStatus, string?> Unsent { get; } = new(status => status switch
    {
        { Phase: SyncPhase.LockedOut } => "This is no longer your customer. Pass your unsent orders on.",
        { PendingCount: > 0 and var count } => count == 1 ? "1 change waits for the office" : $"{count} changes wait for the office",
        _ => null,
    });

    public static FuncValueConverter<SyncPhase?, string> Connection { get; } = new(phase => phase switch
    {
        SyncPhase.UpToDate => "Connected",
        SyncPhase.CatchingUp => "Catching up",
        SyncPhase.Offline or null => "Offline",
        SyncPhase.SignedOut => "Sign-in expired",
        SyncPhase.UpgradeRequired => "Update needed",
        SyncPhase.LockedOut => "No access",
        _ => "Waiting",
    });
}
