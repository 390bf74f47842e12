using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Tables;

/// <summary>What the declaration of a row says about its members. It gives the same answers for a row of another assembly.</summary>
internal sealed class RowShape
{
    public const string Annotations = "System.ComponentModel.DataAnnotations";

    private readonly Compilation _compilation;

    /// <param name="row">The row.</param>
    /// <param name="compilation">The compilation.</param>
    /// <param name="isFormer">
    /// Whether to see a row of another assembly as Scuttlegen 0.4.0 did, which took any constructor for the primary one.
    /// </param>
    public RowShape(INamedTypeSymbol row, Compilation compilation, bool isFormer = false)
    {
        (Row, _compilation) = (row, compilation);
        Form = row.GetTypeMembers().FirstOrDefault(static type => type.BaseType.Is(TableTypes.Namespace, "RowForm`2"));
        Members = ObjectShape.Of(row, row, compilation, AllMembers.IsSetOn(row)).Members;
        if (isFormer || !IsOfOtherAssembly || Form is null) return;

        // The form has the members in the order in which the row's own codec writes them.
        var order = Form.GetMembers().OfType<IPropertySymbol>().Select(static property => property.Name).ToList();
        var parameters = row.InstanceConstructors.SelectMany(static constructor => constructor.Parameters).ToList();
        Members =
        [
            .. Members.OrderBy(member => (uint)order.IndexOf(member.Symbol.Name))
                .Select(
                    member => member with { Parameter = member.Parameter ?? parameters.Find(known => known.Name == member.Symbol.Name) }),
        ];
    }

    public INamedTypeSymbol Row { get; }

    /// <summary>The row's form, once it is generated.</summary>
    public INamedTypeSymbol? Form { get; }

    public IReadOnlyList<ShapeMember> Members { get; }

    public bool IsOfOtherAssembly => !SymbolEqualityComparer.Default.Equals(Row.ContainingAssembly, _compilation.Assembly);

    public IEnumerable<DeclaredIndex> Indexes =>
        from attribute in Row.GetAttributes()
        where attribute.AttributeClass.Is(TableTypes.Namespace, "SortedByAttribute")
        let members = attribute.Strings()
        select new DeclaredIndex(
            attribute.Named("Name") as string ?? "By" + members.FirstOrDefault(), members, attribute.Named("IsUnique") is true, attribute);

    /// <summary>Whether the layout of a patch has a place for the member.</summary>
    public bool IsEditable(int position) =>
        position > 0 && FindLock(Members[position]) is null && !HoldsMergedData(Members[position].Type, []);

    public bool MustBeginWithDefault(int position) =>
        position > 0 && FindLock(Members[position]) is { } attribute && attribute.Named("AllowInitialValue") is not true;

    /// <summary>The attribute that locks a member for which patches have a place, because stored patches may hold it.</summary>
    public AttributeData? FindMissedLock(int position) =>
        MemberAttributes.Of(Row, Members[position]).Find(static found => found.IsLock) is { } missed && IsEditable(position)
            ? missed.Data
            : null;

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

    private static AttributeData? FindLock(ShapeMember member) => MemberAttributes.Former(member).Find(static found => found.IsLock)?.Data;

    /// <summary>Whether replacing a value would discard what others have merged into it: a CRDT or a table, however deep.</summary>
    private bool HoldsMergedData(ITypeSymbol type, List<ITypeSymbol> seen, bool isInCodec = false)
    {
        if (type is IArrayTypeSymbol array) return HoldsMergedData(array.ElementType, seen, isInCodec);
        if (type is not INamedTypeSymbol named) return false;
        if (CrdtTypes.Merges(type) || TableTypes.IsTable(type)) return true;
        if (named.TypeArguments.Any(argument => HoldsMergedData(argument, seen, isInCodec))) return true;
        if (TypeNames.Assembly(type).IsPlatform || TypeNames.IsOfScuttlegen(type)) return false;
        if (seen.Contains(type.OriginalDefinition, SymbolEqualityComparer.Default)) return false;
        seen.Add(type.OriginalDefinition);

        // The answer is part of the layout of patches. So a type that stored rows hold through a codec keeps its answer.
        isInCodec |= LayoutExtractor.HasOwnCodec(named) || DeclaredCodecs.In(_compilation).Contains(named)
            || Attributes.FindKind(named) is not null || named.IsAbstract;
        var shape = isInCodec ? new(named, Row, _compilation) : ObjectShape.Of(named, Row, _compilation, AllMembers.IsSetOn(Row));
        return shape.Members.Select(static member => member.Type)
            .Concat(Unions.PossibleCases(named))
            .Any(part => HoldsMergedData(part, seen, isInCodec));
    }
}

/// <summary>One <c>[SortedBy]</c>.</summary>
internal sealed record DeclaredIndex(string Name, IReadOnlyList<string> Members, bool IsUnique, AttributeData Attribute);
