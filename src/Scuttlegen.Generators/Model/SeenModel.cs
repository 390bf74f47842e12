namespace Scuttlegen.Generators.Model;

/// <summary>What the generator saw of one marked type or method, and of the types that its data is made of.</summary>
internal sealed record SeenModel(EquatableArray<SeenDeclaration> Declarations)
{
    /// <summary>The declarations of all models, each once and in ordinal order.</summary>
    public static SeenModel Join(IEnumerable<SeenModel> models) => new(models
        .SelectMany(static model => model.Declarations)
        .GroupBy(static declaration => declaration.Name, StringComparer.Ordinal)
        .Select(static same => same.First())
        .OrderBy(static declaration => declaration.Name, StringComparer.Ordinal)
        .ToEquatableArray());
}

/// <summary>A type or method of the compilation.</summary>
/// <param name="Name">Its metadata name; of a method with the types of its parameters.</param>
/// <param name="Parts">In how many declarations it stands.</param>
/// <param name="HasCodec">Whether the type brings its own codec.</param>
/// <param name="Data">What its instances hold, in ordinal order: see <see cref="Extraction.DataTypes.DataOf"/>.</param>
/// <param name="Attributes">The entries of <see cref="Extraction.SeenAttributes"/>, in ordinal order.</param>
internal sealed record SeenDeclaration(
    string Name, int Parts, bool HasCodec, EquatableArray<string> Data, EquatableArray<string> Attributes);
