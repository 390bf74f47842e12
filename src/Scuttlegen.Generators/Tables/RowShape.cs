using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Tables;

/// <summary>What the declaration of a row says about its members. It gives the same answers for a row of another assembly.</summary>
internal sealed class RowShape(INamedTypeSymbol row, Compilation compilation)
{
    public const string Annotations = "System.ComponentModel.DataAnnotations";

    public IReadOnlyList<ShapeMember> Members { get; } = new ObjectShape(row, row, compilation).Members;

    public IEnumerable<DeclaredIndex> Indexes =>
        from attribute in row.GetAttributes()
        where attribute.AttributeClass.Is(TableTypes.Namespace, "SortedByAttribute")
        let members = attribute.Strings()
        select new DeclaredIndex(
            attribute.Named("Name") as string ?? "By" + members.FirstOrDefault(), members, attribute.Named("IsUnique") is true, attribute);

    /// <summary>The rules on the result of an action. Members go by their positions, so that renaming them changes nothing.</summary>
    public IEnumerable<string> ResultRules
    {
        get
        {
            var names = Members.Select(static member => member.Symbol.Name).ToList();
            var unique = Indexes.Where(static index => index.IsUnique)
                .Select(index => $"Unique({string.Join(", ", index.Members.Select(name => Place(names.IndexOf(name))))})");
            return Members.SelectMany((member, i) => ValidationRules.Of(member, Problems.Ignored).Select(rule => $"{Place(i)} {rule.Text}"))
                .Concat(unique).OrderBy(static rule => rule, StringComparer.Ordinal);
        }
    }

    /// <summary>The rules on added rows.</summary>
    public IEnumerable<string> InitialRules =>
        Enumerable.Range(0, Members.Count).Where(MustBeginWithDefault).Select(static i => Place(i) + " Editable(false)");

    public bool IsEditable(int position) =>
        position > 0 && FindLock(Members[position]) is null && !HoldsMergedData(Members[position].Type, []);

    public bool MustBeginWithDefault(int position) =>
        position > 0 && FindLock(Members[position]) is { } attribute && attribute.Named("AllowInitialValue") is not true;

    /// <summary>The attributes of a member, with those of the parameters that pass it on to a base record.</summary>
    public static IEnumerable<AttributeData> AttributesOf(ShapeMember member) => WithBases(member.Parameter?.ContainingType)
        .TakeWhile(type => !SymbolEqualityComparer.Default.Equals(type, member.Symbol.ContainingType))
        .SelectMany(static type => type.InstanceConstructors).SelectMany(static constructor => constructor.Parameters)
        .Where(parameter => parameter.Name == member.Symbol.Name).SelectMany(static parameter => parameter.GetAttributes())
        .Concat(Attributes.OfMember(member.Symbol));

    public static IEnumerable<INamedTypeSymbol> WithBases(ITypeSymbol? type)
    {
        for (var part = type as INamedTypeSymbol; part is not null; part = part.BaseType) yield return part;
    }

    /// <summary>Whether creating a value runs code of the application, which may refuse data that an earlier build has stored.</summary>
    public static bool RunsCodeWhenRead(ITypeSymbol type, Compilation compilation)
    {
        if (type is not INamedTypeSymbol { TypeKind: not TypeKind.Enum } named) return false;
        if (DeclaredCodecs.In(compilation).Contains(named)) return true;
        if (TypeNames.Assembly(type).IsPlatform) return false;
        if (TypeNames.IsOfScuttlegen(type)) return named.TypeArguments.Any(argument => RunsCodeWhenRead(argument, compilation));
        return !SymbolEqualityComparer.Default.Equals(type.ContainingAssembly, compilation.Assembly)
            || LayoutExtractor.HasOwnCodec(named)
            || Attributes.FindKind(named) is not null
            || named.GetMembers().Where(static member => !member.IsStatic).Any(HasCode)
            || (named.BaseType is { } parent && RunsCodeWhenRead(parent, compilation));
    }

    private static bool HasCode(ISymbol member) =>
        (member is IPropertySymbol { SetMethod: not null } property && !AutoProperties.IsAuto(property))
        || member.DeclaringSyntaxReferences.Any(reference => reference.GetSyntax() switch
        {
            ConstructorDeclarationSyntax => true,
            TypeDeclarationSyntax declaration => member is IMethodSymbol && Computes(declaration.BaseList),
            PropertyDeclarationSyntax declaration => Computes(declaration.Initializer),
            VariableDeclaratorSyntax declaration => Computes(declaration.Initializer),
            _ => false,
        });

    private static bool Computes(SyntaxNode? code) => code is not null && code.DescendantNodes().OfType<ExpressionSyntax>().Any(
        static part => part is not (LiteralExpressionSyntax or TypeSyntax or MemberAccessExpressionSyntax or CollectionExpressionSyntax));

    private static string Place(int position) => "@" + position.ToString(System.Globalization.CultureInfo.InvariantCulture);

    private static AttributeData? FindLock(ShapeMember member) => AttributesOf(member).FirstOrDefault(static attribute =>
        attribute is { AttributeClass: var type, ConstructorArguments: [{ Kind: TypedConstantKind.Primitive, Value: bool isOn }] }
        && (isOn ? type.Is("System.ComponentModel", "ReadOnlyAttribute") : type.Is(Annotations, "EditableAttribute")));

    /// <summary>Whether replacing a value would discard what others have merged into it: a CRDT or a table, however deep.</summary>
    private bool HoldsMergedData(ITypeSymbol type, List<ITypeSymbol> seen)
    {
        if (type is IArrayTypeSymbol array) return HoldsMergedData(array.ElementType, seen);
        if (type is not INamedTypeSymbol named) return false;
        if (CrdtInterfaces.Merges(type) || TableTypes.IsTable(type)) return true;
        if (named.TypeArguments.Any(argument => HoldsMergedData(argument, seen))) return true;
        if (TypeNames.Assembly(type).IsPlatform || TypeNames.IsOfScuttlegen(type)) return false;
        if (seen.Contains(type.OriginalDefinition, SymbolEqualityComparer.Default)) return false;
        seen.Add(type.OriginalDefinition);
        return new ObjectShape(named, row, compilation).Members.Select(static member => member.Type).Concat(UnionShape.PossibleCases(named))
            .Any(part => HoldsMergedData(part, seen));
    }
}

/// <summary>One <c>[SortedBy]</c>.</summary>
internal sealed record DeclaredIndex(string Name, IReadOnlyList<string> Members, bool IsUnique, AttributeData Attribute);
