using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Scuttlegen.Crdt;

/// <summary>
/// Writes all CRDTs in the whole form of <see cref="CrdtJsonConverter{T}"/>, which can be stored and read back, and reveals removed data.
/// Add it to the options or the JSON context. It is also the attribute for a generic type of your own that has canonical bytes:
/// <c>[JsonConverter(typeof(CrdtJsonConverterFactory))]</c>.
/// </summary>
/// <remarks>
/// Native AOT cannot generate code at run time. There, name the closed converter on the source generator's context instead:
/// <c>[JsonSourceGenerationOptions(Converters = [typeof(CrdtJsonConverter&lt;ORSet&lt;string&gt;&gt;)])]</c>.
/// </remarks>
public sealed class CrdtJsonConverterFactory : JsonConverterFactory
{
    /// <summary>
    /// Whether the attribute of <paramref name="typeToConvert"/> names a converter of this package. Actions and records of CRDTs have
    /// canonical bytes too, but stay objects with members.
    /// </summary>
    public override bool CanConvert(Type typeToConvert) => IsMarked(typeToConvert);

    /// <inheritdoc/>
    /// <exception cref="NotSupportedException">The program was compiled ahead of time, and the closed converter was not named.</exception>
    public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options)
    {
        // Asked here and not said by an attribute: that would warn every program of the type itself, also one that names the converter, or writes no JSON.
        if (RuntimeFeature.IsDynamicCodeSupported) return (JsonConverter)Activator.CreateInstance(typeof(CrdtJsonConverter<>).MakeGenericType(typeToConvert))!;
        throw NeedsClosedConverter(typeToConvert);
    }

    internal static bool IsMarked(Type type) =>
        type.GetCustomAttribute<JsonConverterAttribute>(inherit: false)?.ConverterType is { } named
        && named.Assembly == typeof(CrdtJsonConverterFactory).Assembly
        && named != typeof(Json.CrdtValueJsonConverter);

    internal static NotSupportedException NeedsClosedConverter(Type type) => new(
        $"No converter can be made for {type} in a program that was compiled ahead of time: name its CrdtJsonConverter<T> among the "
        + "converters of the JSON context or of the options, [JsonSourceGenerationOptions(Converters = [typeof(CrdtJsonConverter<…>)])]. "
        + "To write only its value, name CrdtValueJsonConverter there.");
}
