using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Tables;

/// <summary>Reads a <c>[Row]</c> record into its model, or reports why it cannot be a row.</summary>
internal sealed class RowExtractor
{
    private const string Sortable = "use text, a number, an id, a time, an enum, or a tuple or record of these";

    private readonly INamedTypeSymbol _row;
    private readonly Compilation _compilation;
    private readonly Problems _problems;
    private readonly RowShape _shape;
    private bool _hasFailed;

    private RowExtractor(INamedTypeSymbol row, Compilation compilation, Problems problems)
    {
        _row = row;
        _compilation = compilation;
        _problems = problems;
        _shape = new RowShape(row, compilation);
    }

    public static RowModel? Extract(INamedTypeSymbol row, Compilation compilation, Problems problems) =>
        TypeNames.IsNamed(row) && ActionExtractor.IsPartial(row, "row", problems)
            ? new RowExtractor(row, compilation, problems).Extract()
            : null;

    private RowModel Extract()
    {
        var repeated = _shape.Members.SelectMany(member => MemberAttributes.Of(_row, member))
            .Select(static attribute => attribute.Late?.Usings).OfType<UsingsModel>().ToList();
        var usings = repeated.Count == 0 ? null : new UsingsModel(
            repeated.SelectMany(static some => some.OfFile).Distinct().ToEquatableArray(),
            repeated.SelectMany(static some => some.OfNamespace).Distinct().ToEquatableArray());
        var declaration = TypeNames.Declaration(_row) with { Marks = CompilerMarks.Of(_row), Usings = usings };
        return new RowModel(declaration, TypeNames.InCode(_row), ExtractParts());
    }

    private RowParts? ExtractParts()
    {
        if (FindFault() is { } fault) Fail(_row.Locations[0], fault);
        var layout = new LayoutExtractor(_row, _compilation, _problems, store: _row) { MemberRule = Descriptors.UnsupportedMember };
        if (_hasFailed || layout.ExtractState() is not ObjectType root) return null;

        var members = layout.Objects.First(model => model.Helper == root.Helper).Members;
        var orders = new KeyOrders(layout.Objects);
        var keyOrder = _shape.Members[0].Type.NullableAnnotation == NullableAnnotation.Annotated ? null : orders.Of(members[0].Type);
        if (keyOrder is null)
        {
            Fail(_row.Locations[0], $"its key is its first member, '{members[0].Name}', which may be null or has no order; {Sortable}");
            return null;
        }

        ValidationRules.ReportOthers(_row, layout.Types, _problems);
        MisplacedRules.Report(_shape, layout.Types, _problems);
        SkippedCode.Report(_row, _shape, _problems);
        var isLazy = !layout.IsRecursive && !layout.Types.Any(type => RowShape.RunsCodeWhenRead(type, _compilation));
        var corrections = RowCorrections.Declared(_shape)
            .ToLookup(static correction => correction.Position, static correction => correction.Text);
        var parts = new RowParts(
            TableTypes.NameOf(_row),
            TypeNames.IsPublic(_row),
            ActionExtractor.UnusedMemberName(_row, "FormModel"),
            ExtensionNames.ClassOf(_row),
            new StateCodecModel(
                ActionExtractor.UnusedMemberName(_row, "GossipRow"), root, root.Layout, layout.IsRecursive, CanBeSaved: true,
                layout.Helpers.ToEquatableArray(), layout.Objects.ToEquatableArray()),
            LayoutHash: isLazy ? StableHash.Of([root.Layout]) : "",
            HasCompactForm: layout.Types.Any(static type => TableTypes.IsTable(type) || type.ContainingAssembly?.Name == "Scuttlegen.Crdt"),
            members.Select((model, i) => ExtractMember(model, i, corrections[i].ToEquatableArray())).ToEquatableArray(),
            keyOrder.Value,
            _shape.Indexes.OrderBy(static index => index.Name, StringComparer.Ordinal)
                .Select(index => ExtractIndex(index, members, orders)).ToEquatableArray());
        return _hasFailed ? null : parts;
    }

    private string? FindFault()
    {
        if (!_row.IsRecord || _row.IsValueType || !AutoProperties.IsCopiedPlainly(_row))
            return "patches copy it with 'with'; declare a sealed record without a copy constructor";
        if (_row.IsGenericType) return "it is generic, so it has no one layout; declare one row for each type";
        if (!TypeNames.IsInternal(_row)) return "generated code cannot reach it; make it, and the types around it, internal or public";
        if (LayoutExtractor.HasOwnCodec(_row) || Attributes.FindKind(_row) is not null || DeclaredCodecs.In(_compilation).Contains(_row))
            return "it has another codec; declare a row that has it as a member";
        if (!Regex.IsMatch(TableTypes.NameOf(_row), @"^[\w.-]{1,80}\z"))
            return "its name on the wire is not valid; use 1 to 80 letters, digits, dots and hyphens";
        if (_shape.Members.Count == 0) return "it has no members; declare its key as the first one";
        if (_shape.Members.FirstOrDefault(static member => !IsPlain(member.Symbol)) is { } odd)
            return $"'{odd.Symbol.Name}' is not a plain member; make it a positional parameter, or a public property {{ get; init; }}";
        if (!_shape.Members.Any(IsMarkedAsKey) && _shape.Members.Skip(1).Any(static member => member.Symbol.Name is "Id" or "ID"))
        {
            return $"its key is its first member, '{_shape.Members[0].Symbol.Name}', but it also has an id; "
                + "make the id its first parameter, or mark the first with [property: Key]";
        }

        return _shape.Members.Skip(1).FirstOrDefault(IsMarkedAsKey) is { } key
            ? $"its key is its first member, but '{key.Symbol.Name}' has [Key]; move it to the front, as a tuple if the key has parts"
            : null;
    }

    private static bool IsPlain(ISymbol member) =>
        member is IPropertySymbol { SetMethod: { IsInitOnly: true, DeclaredAccessibility: Accessibility.Public } } property
        && AutoProperties.IsAuto(property) && !Attributes.IsLocalSlice(property);

    private static bool IsMarkedAsKey(ShapeMember member) =>
        member.Symbol.GetAttributes().Any(static attribute => attribute.AttributeClass.Is(RowShape.Annotations, "KeyAttribute"));

    private RowMember ExtractMember(MemberModel model, int position, EquatableArray<string> corrections)
    {
        var member = _shape.Members[position];
        var rules = ValidationRules.Of(_row, member, _problems).ToEquatableArray();
        var attributes = MemberAttributes.Of(_row, member).ConvertAll(static attribute => attribute.Data);
        if (position > 0 && attributes.Find(static data => data.AttributeClass.Is(RowShape.Annotations, "KeyAttribute")) is not null)
            Warn("[Key]", member, "the key of a row is its first member", "move it to the front if the row is not released");

        var missedLock = _shape.FindMissedLock(position);
        var initial = missedLock is null || missedLock.Named("AllowInitialValue") is true
            ? null
            : FindInitialValue(model, member, wayOut => Warn("[Editable]", member, "added rows have no constant default to keep", wayOut));
        var keepsEmptyText = attributes.Exists(static data =>
            data.Named("AllowEmptyStrings") is true || data.Named("ConvertEmptyStringToNull") is false);
        var isOptionalText = member.Type is { SpecialType: SpecialType.System_String, NullableAnnotation: NullableAnnotation.Annotated };
        return new RowMember(
            model,
            _shape.IsEditable(position),
            FindComparison(model.Type, member.Type),
            _shape.MustBeginWithDefault(position) ? FindInitialValue(model, member, FailInitialValue) : null,
            ValidationRules.Former(_row, member).ToEquatableArray(),
            corrections.Count == 0 ? null : new CorrectedMember(corrections, rules, IsLocked: missedLock is not null, initial),
            new FormProperty(
                AttributeCode.ForForm(_row, member, _compilation).ToEquatableArray(), CompilerMarks.Of(member.Symbol),
                ClearsToNull: isOptionalText && !keepsEmptyText));

        void FailInitialValue(string wayOut) =>
            Fail(member.Symbol.Locations.FirstOrDefault(),
                $"added rows cannot set '{model.Name}', and it has no constant default; {wayOut}");
    }

    private void Warn(string rule, ShapeMember member, string reason, string wayOut) => _problems.Add(
        Descriptors.UncheckedValidation, member.Symbol.Locations.FirstOrDefault(static place => place.IsInSource) ?? _row.Locations[0],
        rule, member.Symbol.Name, reason, wayOut);

    /// <summary>Only a comparison that tells apart all values with different bytes will do. So 1.0 is not 1.00.</summary>
    private static string? FindComparison(WireType wire, ITypeSymbol type) => wire switch
    {
        ScalarType { Layout: "decimal" or "datetimeoffset" } => "global::Scuttlegen.Runtime.BitwiseEquality.Of(x, y)",
        ScalarType { Layout: "datetime" or "float16" or "float32" or "float64" or "complex" } => null,
        ScalarType or EnumType or TextType => "x == y",
        NullableType nullable => FindComparison(nullable.Inner, type) is "x == y" and var simple ? simple : null,
        _ => TableTypes.IsTable(type) || (TypeNames.IsOfScuttlegen(type) && CrdtTypes.MergesWithItself(type)) ? "x.Equals(y)" : null,
    };

    private string? FindInitialValue(MemberModel model, ShapeMember member, Action<string> report)
    {
        // Such a default creates an instance from the other members.
        var isConstant = model.Missing?.Code.StartsWith("new ", StringComparison.Ordinal) == false;
        if (isConstant) return model.Missing!.Code;
        if (StoreSymbols.InitialOf(member.Type, _row, _compilation) is { Name: "Empty" }) return TypeNames.InCode(member.Type) + ".Empty";
        report("make it nullable, or set AllowInitialValue = true");
        return null;
    }

    private RowIndex ExtractIndex(DeclaredIndex index, EquatableArray<MemberModel> members, KeyOrders orders)
    {
        var place = Attributes.LocationOf(index.Attribute);
        if (index.Members.Count == 0 || index.Members.Distinct().Count() < index.Members.Count)
            Fail(place, "an index has no member, or has one twice; name each member to sort by once");
        else if (!SyntaxFacts.IsValidIdentifier(index.Name) || _shape.Indexes.Count(other => other.Name == index.Name) > 1)
            Fail(place, $"'{index.Name}' is no identifier, or names two indexes; set another Name");
        else if (ExtensionNames.IsTaken(index, _shape))
            Fail(place, $"the index '{index.Name}' has the name of another generated method or class; set another Name");
        else if (ExtensionNames.IsHidden(index))
            _problems.Add(Descriptors.HiddenIndex, place, index.Name, _row.Name);

        var columns = new List<IndexColumn>();
        foreach (var name in index.Members.Append(members[0].Name))
        {
            var member = members.FirstOrDefault(known => known.Name == name);
            if (member is null) Fail(place, $"an index names '{name}', which is not one of its stored members; store the value to sort by");
            else if (orders.Of(member.Type) is { } order) columns.Add(new IndexColumn(member, order));
            else Fail(place, $"an index names '{name}', which has no order; {Sortable}");
        }

        return new RowIndex(index.Name, index.IsUnique, columns.ToEquatableArray());
    }

    private void Fail(Location? location, string reason)
    {
        _hasFailed = true;
        _problems.Add(Descriptors.InvalidTable, location, _row.Name, "a row", reason);
    }
}
