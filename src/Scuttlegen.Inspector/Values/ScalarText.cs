using System.Globalization;
using System.Numerics;
using System.Text;

namespace Scuttlegen.Inspector;

/// <summary>
/// Reads values from the texts that people type and other programs write. It accepts only forms that mean the same in every culture and
/// time zone, and only values that fit their type. Each method throws a <see cref="FormatException"/> that says which form it reads.
/// </summary>
internal static class ScalarText
{
    /// <summary>What stands between the numbers of a block. A comma without a space could be a decimal comma.</summary>
    public const string BlockSeparator = ", ";

    // The form in which exports have always had a local time: seven digits of the fraction, then an offset.
    private const string LocalForm = "yyyy-MM-dd'T'HH:mm:ss.fffffff";
    private const string UnknownOffset = "-00:00";

    // A longer integer fits into no update, and reading it would take long.
    private const int MaxDigits = 100_000;
    private const int MaxQuoted = 60;

    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    private static readonly string[] TimeForms = ["H:mm:ss.FFFFFFF", "H:mm"];

    private static readonly string[] DateTimeForms =
        ["yyyy-MM-dd'T'HH:mm:ss.FFFFFFF", "yyyy-MM-dd HH:mm:ss.FFFFFFF", "yyyy-MM-dd'T'HH:mm", "yyyy-MM-dd HH:mm", "yyyy-MM-dd"];

    private static readonly string[] OffsetForms = [.. DateTimeForms.SkipLast(1).Select(static form => form + "zzz")];

    public static bool ReadBoolean(string text) => bool.TryParse(text, out var value) ? value : throw Refuse(text, "true or false");

    public static T ReadInteger<T>(string text)
        where T : IBinaryInteger<T>, IMinMaxValue<T> => T.TryParse(text, NumberStyles.Integer, Invariant, out var number)
        ? number
        : throw Refuse(text, string.Create(Invariant, $"a whole number from {T.MinValue} to {T.MaxValue}, without separators"));

    public static BigInteger ReadBigInteger(string text) =>
        text.Length <= MaxDigits && BigInteger.TryParse(text, NumberStyles.Integer, Invariant, out var number)
            ? number
            : throw Refuse(text, $"a whole number of at most {MaxDigits} digits, without separators");

    /// <summary>Rounds to the nearest value of the type, but neither to infinity nor to zero.</summary>
    public static T ReadFloat<T>(string text)
        where T : IFloatingPointIeee754<T>
    {
        var number = ReadFraction<T>(text);
        return (T.IsInfinity(number) || T.IsZero(number)) && SignificantDigits(text).Length > 0
            ? throw Refuse(text, $"a number that fits: it is too {(T.IsZero(number) ? "small" : "large")} for this member")
            : number;
    }

    /// <summary>Never rounds.</summary>
    public static decimal ReadDecimal(string text)
    {
        var number = ReadFraction<decimal>(text);
        return SignificantDigits(number.ToString(Invariant)) == SignificantDigits(text)
            ? number
            : throw Refuse(text, "a number that fits: this member holds 28 digits. Round it");
    }

    public static Complex ReadComplex(string text) =>
        text.Trim() is ['<', .. var inner, '>'] && inner.Split(';') is [var real, var imaginary]
            ? new Complex(ReadFloat<double>(real), ReadFloat<double>(imaginary))
            : throw Refuse(text, "a complex number in the form <1.5; -2>");

    public static T[] ReadBlock<T>(string text, Func<string, T> readNumber) =>
        string.IsNullOrWhiteSpace(text) ? [] : [.. text.Split(BlockSeparator).Select(readNumber)];

    public static char ReadChar(string text) => text is [var only] ? only : throw Refuse(text, "one character of 16 bits");

    public static Rune ReadRune(string text) => text.Length > 0 && Rune.TryGetRuneAt(text, 0, out var rune)
        && rune.Utf16SequenceLength == text.Length
        ? rune
        : throw Refuse(text, "one character");

    public static DateOnly ReadDate(string text) =>
        DateOnly.TryParseExact(text.Trim(), "yyyy-MM-dd", Invariant, DateTimeStyles.None, out var date)
            ? date
            : throw Refuse(text, "a date in the form year-month-day, such as 2026-04-23");

    public static TimeOnly ReadTime(string text) =>
        TimeOnly.TryParseExact(text.Trim(), TimeForms, Invariant, DateTimeStyles.None, out var time)
            ? time
            : throw Refuse(text, "a time of day in the form 14:30 or 14:30:05.25");

    /// <summary>Needs hours, minutes and seconds: "90" and "1:30" name no unit.</summary>
    public static TimeSpan ReadDuration(string text) =>
        text.AsSpan().Count(':') == 2 && TimeSpan.TryParseExact(text.Trim(), "c", Invariant, out var duration)
            ? duration
            : throw Refuse(text, "a duration in the form days.hours:minutes:seconds, such as 00:01:30, or 1.12:00:00 for 36 hours");

    /// <summary>Reads a time in UTC, one without a zone, or a local one as <see cref="Print"/> writes it. Converts none of them.</summary>
    public static DateTime ReadDateTime(string text)
    {
        var trimmed = text.AsSpan().Trim();
        var (clock, kind) = trimmed.EndsWith('Z') ? (..^1, DateTimeKind.Utc) : (.., DateTimeKind.Unspecified);
        if (DateTime.TryParseExact(trimmed[clock], DateTimeForms, Invariant, DateTimeStyles.None, out var time))
            return DateTime.SpecifyKind(time, kind);
        return trimmed.EndsWith(UnknownOffset, StringComparison.Ordinal)
            && DateTime.TryParseExact(trimmed[..^UnknownOffset.Length], LocalForm, Invariant, DateTimeStyles.None, out time)
            ? DateTime.SpecifyKind(time, DateTimeKind.Local)
            : throw Refuse(
                text, "a time in the form 2026-04-23T14:30:00Z for UTC, or without the Z for no zone. This member holds no offset");
    }

    /// <summary>Turns a local time as 0.2.0 exported it, with the offset of its machine, into today's form.</summary>
    public static string ForgetOffset(string exported) =>
        exported is [.. var local, '+' or '-', _, _, ':', _, _] ? local + UnknownOffset : exported;

    /// <summary>The bytes of a local time do not say in which zone it is. So its offset is that of no machine.</summary>
    public static string Print(DateTime time) =>
        time.Kind == DateTimeKind.Local ? time.ToString(LocalForm, Invariant) + UnknownOffset : time.ToString("O", Invariant);

    public static DateTimeOffset ReadDateTimeOffset(string text)
    {
        var trimmed = text.Trim();
        if (trimmed.EndsWith('Z')) trimmed = $"{trimmed[..^1]}+00:00";
        return DateTimeOffset.TryParseExact(trimmed, OffsetForms, Invariant, DateTimeStyles.None, out var time)
            ? time
            : throw Refuse(text, "a time with its offset, in the form 2026-04-23T14:30:00+02:00 or 2026-04-23T12:30:00Z");
    }

    public static byte[] ReadBytes(string text) => text.Length % 2 == 0 && text.All(char.IsAsciiHexDigit)
        ? Convert.FromHexString(text)
        : throw Refuse(text, "bytes, each as two hexadecimal digits");

    public static Uri ReadUri(string text) =>
        Uri.TryCreate(text, UriKind.RelativeOrAbsolute, out var uri) ? uri : throw Refuse(text, "a URI");

    public static Version ReadVersion(string text) =>
        Version.TryParse(text, out var version) ? version : throw Refuse(text, "a version of two to four numbers, such as 1.2.3");

    /// <summary>Reads an id, whose own parser is strict.</summary>
    /// <param name="expected">What the text must be, such as "the id of a peer".</param>
    public static T ReadId<T>(string text, string expected)
        where T : IParsable<T> => T.TryParse(text, Invariant, out var id) ? id : throw Refuse(text, expected);

    /// <summary>The beginning of a text, for a message.</summary>
    public static string Shorten(string text) => text.Length <= MaxQuoted ? text : $"{text[..MaxQuoted]}…";

    /// <summary>Refuses commas: many people write <c>1,50</c> for one and a half, which would be read as 150.</summary>
    private static T ReadFraction<T>(string text)
        where T : INumber<T> => T.TryParse(text, NumberStyles.Float, Invariant, out var number)
        ? number
        : throw Refuse(text, "a number that fits. Write a point before the fraction, and no commas");

    /// <summary>The digits of a number before its exponent, without zeros at either end.</summary>
    private static string SignificantDigits(string number) =>
        string.Concat(number.TakeWhile(static c => c is not ('e' or 'E')).Where(char.IsAsciiDigit)).Trim('0');

    private static FormatException Refuse(string text, string expected) => new($"'{Shorten(text)}' is not {expected}.");
}
