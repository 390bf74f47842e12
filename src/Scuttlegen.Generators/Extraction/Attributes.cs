using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Extraction;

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
            if (attribute.AttributeClass is { } type && type.Name == name && type.Is(NamespaceOf(name), name)) return attribute;
        }

        return null;
    }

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

    /// <summary>The arguments for <c>params string[]</c>. A null counts as an empty text.</summary>
    public static List<string> Strings(this AttributeData attribute) =>
        [.. attribute.Arguments().Select(static argument => argument.Value as string ?? "")];

    /// <summary>The attributes of a member, and of the positional parameter that declares it.</summary>
    public static IEnumerable<AttributeData> OfMember(ISymbol member) =>
        (member is IPropertySymbol { ContainingType.IsRecord: true } ? member.ContainingType.InstanceConstructors : [])
            .SelectMany(static constructor => constructor.Parameters).Where(parameter => parameter.Name == member.Name)
            .Append(member).SelectMany(static symbol => symbol.GetAttributes());

    /// <summary>The names under which a method goes on drawing, in ordinal order.</summary>
    public static EquatableArray<KeptDraws> KeptDrawsOf(IMethodSymbol method) => method.GetAttributes()
        .Where(static data => data.AttributeClass.Is(Namespace, DrawsAs) && data.ConstructorArguments is [{ Value: string }])
        .Select(static data => new KeptDraws(
            (string)data.ConstructorArguments[0].Value!,
            data.NamedArguments.FirstOrDefault(static argument => argument.Key == "Slice").Value.Value as string))
        .OrderBy(static kept => kept.Name, StringComparer.Ordinal)
        .ToEquatableArray();

    /// <summary>Whether the property, or the positional parameter that declares it, is marked as a local slice.</summary>
    public static bool IsLocalSlice(IPropertySymbol property) =>
        OfMember(property).Any(static attribute => attribute.AttributeClass.Is(Namespace, LocalSlice));

    /// <summary>Whether <paramref name="node"/> is the one declaration that stands for the symbol, however many carry the attribute.</summary>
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
