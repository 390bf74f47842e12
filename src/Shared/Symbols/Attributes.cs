using Microsoft.CodeAnalysis;

namespace Scuttlegen.Symbols;

/// <summary>The attributes that users write.</summary>
internal static class Attributes
{
    public const string Namespace = "Scuttlegen";
    public const string Action = "GossipActionAttribute";
    public const string Store = "GossipStoreAttribute";
    public const string Reducer = "ReducerAttribute";
    public const string LocalAction = "LocalActionAttribute";
    public const string Union = "GossipUnionAttribute";
    public const string LocalSlice = "LocalSliceAttribute";
    public const string Guard = "GuardAttribute";
    public const string Verifier = "VerifierAttribute";
    public const string Signer = "SignerAttribute";
    public const string Admission = "AdmissionAttribute";
    public const string Upcast = "UpcastAttribute";
    public const string Codec = "GossipCodecAttribute";
    public const string Deterministic = "DeterministicAttribute";

    public const string Row = "RowAttribute";
    public const string DispatchedBy = "DispatchedByAttribute";
    public const string DrawsAs = "DrawsAsAttribute";
    public const string StateMigration = "StateMigrationAttribute";

    /// <summary>The one that is the CRDT library's.</summary>
    public const string CrdtState = "CrdtStateAttribute";

    /// <summary>Marks a type that is encoded like an action, but never dispatched.</summary>
    public const string Presence = "PresenceAttribute";

    /// <inheritdoc cref="Presence"/>
    public const string Reason = "ReasonAttribute";

    /// <summary>The first attribute of that name, if any.</summary>
    public static AttributeData? Find(ISymbol symbol, string name)
    {
        foreach (var attribute in symbol.GetAttributes())
        {
            if (attribute.Is(name)) return attribute;
        }

        return null;
    }

    public static bool Has(ISymbol symbol, string name) => Find(symbol, name) is not null;

    public static bool Is(this AttributeData data, string name) => data.AttributeClass.IsAttribute(name);

    public static bool IsAttribute(this ITypeSymbol? type, string name) =>
        type is { ContainingType: null } && type.Name == name && type.IsIn(NamespaceOf(name));

    /// <summary>Whether an attribute in source is written with this name. Nothing is bound.</summary>
    public static bool IsSpelled(string written, string name) => written == name || written + nameof(Attribute) == name;

    /// <summary>The name by which a compilation finds the attribute's type.</summary>
    public static string FullName(string name) => $"{NamespaceOf(name)}.{name}";

    /// <summary>Whether the compilation references the runtime.</summary>
    public static bool AreIn(Compilation compilation) => compilation.GetTypeByMetadataName(FullName(Action)) is not null;

    public static bool IsGenerated(ISymbol member) =>
        member.GetAttributes().Any(static data => data.AttributeClass?.Name == "GeneratedCodeAttribute");

    /// <summary>Whether <see cref="Find"/> finds an attribute for any name.</summary>
    public static bool IsMarked(ISymbol symbol) => symbol.GetAttributes().Any(IsOurs);

    /// <summary>The names for which <see cref="Find"/> finds an attribute.</summary>
    public static string[] NamesOn(ISymbol symbol) =>
        IsMarked(symbol) ? [.. symbol.GetAttributes().Where(IsOurs).Select(static data => data.AttributeClass!.Name)] : [];

    /// <summary>The attribute that gives a type a kind and a codec: that of an action, of presence, or of a reason.</summary>
    public static AttributeData? FindKind(ISymbol symbol) => Find(symbol, Action) ?? Find(symbol, Presence) ?? Find(symbol, Reason);

    /// <summary>The value that a user gave to a named argument, if any.</summary>
    public static object? Named(this AttributeData? attribute, string name) =>
        attribute?.NamedArguments.FirstOrDefault(argument => argument.Key == name).Value.Value;

    /// <summary>The positional arguments, with the items of an array in its place.</summary>
    public static IEnumerable<TypedConstant> Arguments(this AttributeData attribute) => attribute.ConstructorArguments
        .SelectMany(static argument => argument is { Kind: TypedConstantKind.Array, IsNull: false } ? argument.Values : [argument])
        .Where(static argument => argument.Kind != TypedConstantKind.Array);

    /// <summary>The types among the positional arguments.</summary>
    public static IEnumerable<ITypeSymbol> Types(this AttributeData attribute) =>
        attribute.Arguments().Select(static argument => argument.Value).OfType<ITypeSymbol>();

    /// <summary>The types for which the compilation, or an assembly that it references, declares a codec.</summary>
    public static IEnumerable<ITypeSymbol> TypesWithDeclaredCodec(Compilation compilation) =>
        compilation.SourceModule.ReferencedAssemblySymbols.Append(compilation.Assembly)
            .SelectMany(static assembly => assembly.GetAttributes())
            .Where(static data => data.Is(Codec))
            .SelectMany(static data => data.AttributeClass!.TypeArguments.Take(1));

    /// <summary>The arguments for <c>params string[]</c>. A null counts as an empty text.</summary>
    public static List<string> Strings(this AttributeData attribute) =>
        [.. attribute.Arguments().Select(static argument => argument.Value as string ?? "")];

    /// <summary>The attributes of a member, and of the positional parameter that declares it.</summary>
    public static IEnumerable<AttributeData> OfMember(ISymbol member) =>
        (member is IPropertySymbol { ContainingType.IsRecord: true } ? member.ContainingType.InstanceConstructors : [])
            .SelectMany(static constructor => constructor.Parameters).Where(parameter => parameter.Name == member.Name)
            .Append(member).SelectMany(static symbol => symbol.GetAttributes());

    /// <summary>Whether the property, or the positional parameter that declares it, is marked as a local slice.</summary>
    public static bool IsLocalSlice(IPropertySymbol property) =>
        OfMember(property.OriginalDefinition).Any(static attribute => attribute.Is(LocalSlice));

    /// <summary>Whether <paramref name="node"/> stands for the symbol. Only one declaration does, even if several are marked.</summary>
    public static bool IsPrimaryDeclaration(ISymbol symbol, string attribute, SyntaxNode node) =>
        Find(symbol, attribute)?.ApplicationSyntaxReference is { } reference
        && reference.SyntaxTree == node.SyntaxTree
        && node.FullSpan.Contains(reference.Span);

    public static Location? LocationOf(AttributeData? attribute) =>
        attribute?.ApplicationSyntaxReference is { } reference ? reference.SyntaxTree.GetLocation(reference.Span) : null;

    private static bool IsOurs(AttributeData data) => data.AttributeClass is { } type && type.Is(NamespaceOf(type.Name), type.Name);

    private static string NamespaceOf(string attribute) => attribute switch
    {
        CrdtState => Namespace + ".Crdt",
        Row => Namespace + ".Tables",
        DispatchedBy => Namespace + ".People",
        Presence or Reason => Namespace + ".Sync",
        _ => Namespace,
    };
}
