using System.ComponentModel;
using System.Globalization;
using System.Reflection;
using System.Runtime.Loader;

namespace Scuttlegen.Wire;

/// <summary>
/// Writes a value as the text that its type's <see cref="TypeConverterAttribute">type converter</see> makes of it. Many libraries give
/// their ids and times one: <c>[assembly: GossipCodec&lt;Instant, TypeConverterCodec&lt;Instant&gt;&gt;]</c>.
/// </summary>
/// <remarks>
/// The converter runs under the invariant culture. A value is written only if its text reads back as an equal value, and a text is read
/// only if its value is written as the same text. So the type must compare by value, and its text must stay the same in all versions of
/// its library that peers use.
/// </remarks>
/// <typeparam name="T">A type with a <see cref="TypeConverterAttribute"/>. The converter's constructor takes no arguments.</typeparam>
public sealed class TypeConverterCodec<T> : ICborCodecFor<T>
{
    private static readonly Lazy<TypeConverter> Converter = new(CreateConverter);

    private TypeConverterCodec()
    {
    }

    static int ICborCodecFor<T>.GetMaxSize(T value) => CborSize.OfText(Format(value, 0));

    static void ICborCodecFor<T>.Write(ref CborWriter writer, T value)
    {
        var text = Format(value, writer.Length);
        if (!EqualityComparer<T>.Default.Equals(Parse(text, writer.Length), value))
        {
            throw new WireFormatException(
                WireFormatError.OutOfRange, writer.Length,
                $"The text '{text}' does not read back as the {typeof(T)} that it was made of. Declare a codec of your own for the type");
        }

        writer.WriteString(text);
    }

    static T ICborCodecFor<T>.Read(ref CborReader reader)
    {
        var start = reader.Position;
        var text = reader.ReadString();
        var value = Parse(text, start);
        return Format(value, start) == text
            ? value
            : throw new WireFormatException(WireFormatError.NotCanonical, start, $"This {typeof(T)} is written as another text");
    }

    private static string Format(T value, int offset) =>
        Convert<T, string>(value, offset, static (converter, value) => converter.ConvertToInvariantString(value));

    private static T Parse(string text, int offset) =>
        Convert<string, T>(text, offset, static (converter, text) => converter.ConvertFromInvariantString(text));

    private static TResult Convert<TInput, TResult>(TInput input, int offset, Func<TypeConverter, TInput, object?> convert)
    {
        var converter = Converter.Value;

        // Some converters ignore the culture that they are given.
        var culture = CultureInfo.CurrentCulture;
        CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
        try
        {
            return (TResult?)convert(converter, input) ?? throw new FormatException("It returned null");
        }
        catch (Exception refusal) when (refusal is not OutOfMemoryException)
        {
            throw new WireFormatException(WireFormatError.OutOfRange, offset, $"The converter of {typeof(T)} refused: {refusal.Message}");
        }
        finally
        {
            CultureInfo.CurrentCulture = culture;
        }
    }

    // Not by TypeDescriptor: any code in the process can change what that returns, and trimming breaks it.
    private static TypeConverter CreateConverter()
    {
        var declared = typeof(T).GetCustomAttribute<TypeConverterAttribute>()
            ?? throw new NotSupportedException($"{typeof(T)} has no [TypeConverter]. Declare a codec of your own for it.");
        using var scope = AssemblyLoadContext.EnterContextualReflection(typeof(T).Assembly);
        return (TypeConverter)Activator.CreateInstance(Type.GetType(declared.ConverterTypeName, throwOnError: true)!)!;
    }
}
