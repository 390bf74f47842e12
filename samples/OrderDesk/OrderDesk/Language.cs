using System.Globalization;
using Scuttlegen;

namespace OrderDesk;

/// <summary>English or German. The server sends reasons as data, so each device says them in the language of its user.</summary>
public sealed record Language(bool IsGerman)
{
    private static readonly NumberFormatInfo GermanNumbers = new() { NumberDecimalSeparator = ",", NumberGroupSeparator = "." };

    public string Say(string english, string german) => IsGerman ? german : english;

    public string Number(decimal number, string format = "N0") =>
        number.ToString(format, IsGerman ? GermanNumbers : NumberFormatInfo.InvariantInfo);

    public string Money(decimal amount) => IsGerman ? $"{Number(amount, "N2")}\u00A0€" : $"€{Number(amount, "N2")}";

    public string? Date(IFormattable? date) => date?.ToString(Say("d MMM yyyy", "dd.MM.yyyy"), CultureInfo.InvariantCulture);

    public string Explain(UnappliedCause cause)
    {
        if (cause.As<OverCreditLimit>() is { Left: var credit })
            return Say($"The customer has only {Money(credit)} of credit left.", $"Der Kunde hat nur noch {Money(credit)} Kredit.");
        if (cause.As<OutOfStock>() is var (scarce, left))
            return Say($"{scarce}: only {left} in stock.", $"{scarce}: nur {left} auf Lager.");
        if (cause.As<PriceChanged>() is var (changed, price))
            return Say($"{changed} now costs {Money(price)}.", $"{changed} kostet jetzt {Money(price)}.");
        if (cause.As<NotSold>() is { Product: var number })
            return Say($"Product {number} is no longer sold.", $"Artikel {number} ist nicht mehr im Sortiment.");
        if (cause.As<QuoteEnded>() is not null)
            return Say("The quote has expired, or was used.", "Das Angebot ist abgelaufen oder schon bestellt.");
        if (cause.As<InvalidLines>() is not null)
            return Say("Choose 1 to 100 products, and 1 to 9,999 of each.", "Wählen Sie 1 bis 100 Artikel, jeweils 1 bis 9.999 Stück.");
        return Say("The office does not allow this change.", "Das Büro erlaubt diese Änderung nicht.");
    }
}
