namespace Scuttlegen.Inspector;

/// <summary>A value in one short line.</summary>
internal static class Summary
{
    private static readonly ValuePrinter Printer = new(maxLength: 160, static text => text);
    private static readonly ValuePrinter NamePrinter = new(maxLength: 40, static text => text);
    private static readonly ValuePrinter WholePrinter = new(maxLength: int.MaxValue, static text => text);

    public static string Shorten(string text) => Printer.Shorten(text);

    public static string ShortenName(string text) => NamePrinter.Shorten(text);

    /// <summary>A value in one line of any length.</summary>
    public static string OfAll(Value value) => WholePrinter.Print(value);

    public static string Of(Value value) => value.Form == ValueForm.Record ? Printer.PrintParts(value) : Printer.Print(value);

    public static (string? Before, string? After) Of(Change change) => change is { Before.Form: ValueForm.Text, After.Form: ValueForm.Text }
        ? Printer.Print(change)
        : (change.Before is null ? null : Of(change.Before), change.After is null ? null : Of(change.After));
}
