using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Scuttlegen.Nats.Bridge;

/// <summary>Finds numbers, enums and times that JSON reads without an error, although they cannot be stored as they were sent.</summary>
internal static class RequestScalars
{
    public static bool CanBeInvalid(Type type) => type.IsEnum || type == typeof(double) || type == typeof(float) || type == typeof(Half);

    /// <returns>The end of a sentence about the value; <see langword="null"/> if the value is valid.</returns>
    public static string? FindFault(object? value, string text, JsonTypeInfo type)
    {
        if (value is Enum named) return IsWronglyCombined(named, text, type) ? $"is not a value of {named.GetType().Name}" : null;
        if (IsFinite(value)) return null;
        if (text.Any(char.IsAsciiDigit)) return "is too large a number";
        return CanWrite(value, type) ? null : "is not a finite number";
    }

    /// <summary>Whether the value has a name, or consists of named flags.</summary>
    public static bool IsDefined(Enum value)
    {
        var type = value.GetType();
        var defined = Enum.GetValuesAsUnderlyingType(type);

        // An enum without names serves as a typed number.
        if (defined.Length == 0) return true;
        if (!HasFlags(type)) return Enum.IsDefined(type, value);

        var allFlags = defined.Cast<object>().Aggregate(Int128.Zero, static (all, flag) => all | ToBits(flag));
        return (ToBits(value) & ~allFlags) == 0;
    }

    /// <summary>Whether a <see cref="DateTimeOffset"/> would get the offset of this machine.</summary>
    public static bool LacksOffset(string text, JsonTypeInfo type)
    {
        if (!HasBuiltInConverter(type) || !HasBuiltInConverter(type.Options.GetTypeInfo<DateTimeOffset>())) return false;
        var quoted = JsonElement.Parse(JsonValue.Create(text).ToJsonString());
        return quoted.TryGetDateTime(out var time) && time.Kind == DateTimeKind.Unspecified;
    }

    private static bool HasBuiltInConverter(JsonTypeInfo type) => type.Converter.GetType().Assembly == typeof(JsonSerializer).Assembly;

    private static bool IsFinite(object? value) => value switch
    {
        double number => double.IsFinite(number),
        float number => float.IsFinite(number),
        Half number => Half.IsFinite(number),
        _ => true,
    };

    private static bool CanWrite(object? value, JsonTypeInfo type)
    {
        try
        {
            JsonSerializer.SerializeToUtf8Bytes(value, type);
            return true;
        }
        catch (ArgumentException)
        {
            return false;
        }
    }

    // JSON combines "Small, Medium" even without [Flags], and the result may be Large.
    private static bool IsWronglyCombined(Enum value, string text, JsonTypeInfo json) =>
        text.Contains(',', StringComparison.Ordinal) && !HasFlags(value.GetType()) && HasBuiltInConverter(json);

    private static bool HasFlags(Type type) => type.IsDefined(typeof(FlagsAttribute), inherit: false);

    private static Int128 ToBits(object value) => (Int128)Convert.ToDecimal(value, CultureInfo.InvariantCulture);
}
