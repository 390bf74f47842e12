using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Outlines;

/// <summary>
/// A state brings its reducers and guards into the stores of other projects. These cannot see a private one, so the state's assembly lists
/// its invalid methods.
/// </summary>
internal static class LibraryErrors
{
    public const string FileName = "Scuttlegen-Errors.g.cs";

    private const string Key = "Scuttlegen.Error in ";

    public static string Emit(IEnumerable<Omission> methods)
    {
        var writer = Boilerplate.BeginFile("");
        var byClass = methods.GroupBy(static method => method.Types[method.Types.Count - 1], static method => method.Reason);
        foreach (var reasons in byClass.OrderBy(static group => group.Key, StringComparer.Ordinal))
        {
            var arguments = $"{TableEmitter.Literal(Key + reasons.Key)}, {TableEmitter.Literal(Reasons.Join(reasons))}";
            writer.Line($"[assembly: global::System.Reflection.AssemblyMetadata({arguments})]");
        }

        return writer.ToString();
    }

    public static EquatableArray<Omission> Of(ITypeSymbol state, INamedTypeSymbol store, Compilation compilation) => new(
        from type in StoreSymbols.SlicesOf(state, store, compilation).Select(static slice => slice.Type).Append(state)
        where type.ContainingAssembly is { } assembly && !SymbolEqualityComparer.Default.Equals(assembly, compilation.Assembly)
        let key = Key + TypeNames.InCode(type)
        from attribute in type.ContainingAssembly.GetAttributes()
        where attribute.ConstructorArguments is [{ Kind: TypedConstantKind.Primitive } first, _] && key.Equals(first.Value)
        select new Omission(attribute.Strings()[1], Types: default));
}
