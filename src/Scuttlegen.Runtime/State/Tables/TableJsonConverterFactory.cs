using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Scuttlegen.Tables;

/// <summary>
/// Converts a table to the JSON array of its rows, and a patch to an object with the members that it holds. Both types name this factory
/// themselves. A <see cref="JsonSerializerContext"/> must list the row's type.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class TableJsonConverterFactory : JsonConverterFactory
{
    /// <inheritdoc/>
    public override bool CanConvert(Type typeToConvert) => typeof(IHasJsonConverter).IsAssignableFrom(typeToConvert);

    /// <inheritdoc/>
    [UnconditionalSuppressMessage("Trimming", "IL2067", Justification = "No constructor runs, and the codecs keep these types.")]
    public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
        ((IHasJsonConverter)RuntimeHelpers.GetUninitializedObject(typeToConvert)).CreateConverter();
}

/// <summary>Only the generic type can create its converter without code generation at run time.</summary>
internal interface IHasJsonConverter
{
    JsonConverter CreateConverter();
}
