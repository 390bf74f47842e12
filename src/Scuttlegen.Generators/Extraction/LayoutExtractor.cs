using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// Lays out an action or a store's state: its members, and the types below them, each once. One instance serves one of them.
/// </summary>
/// <param name="root">The action or the state.</param>
/// <param name="store">Of a state, the store that its codec is generated into; <see langword="null"/> for an action, which its own is generated into.</param>
/// <param name="allMembers">Whether to use <see cref="MemberRules.All"/>; by default, whether the root asks for that.</param>
internal sealed partial class LayoutExtractor(
    ITypeSymbol root, Compilation compilation, Problems problems, INamedTypeSymbol? store = null, bool? allMembers = null)
{
    // Pairs of pairs are fine, a type that holds itself with ever larger arguments has no end.
    private const int MaxNestedGenerics = 8;

    private readonly Dictionary<string, HelperType> _laidOut = new(StringComparer.Ordinal);
    private readonly INamedTypeSymbol _within = store ?? TableTypes.RowOf(root) ?? (INamedTypeSymbol)root;
    private readonly Dictionary<string, HelperType> _helpersByType = new(StringComparer.Ordinal);
    private readonly HashSet<string> _helperNames = new(StringComparer.Ordinal);
    private readonly List<INamedTypeSymbol> _openGenerics = [];
    private readonly HashSet<string> _open = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (string Name, HiddenParts Parts, Location? Location)> _hidden = new(StringComparer.Ordinal);
    private bool _allMembers = allMembers ?? AllMembers.IsSetOn(root);
    private ISymbol? _rootMember;
    private string _path = "";
    private bool _failed;

    // One codec mends all that is wrong in a type that nobody can edit. Below such a type, nothing more is reported.
    private bool _isCodecAdvised;

    /// <summary>The rule that reports a member without a wire form.</summary>
    public DiagnosticDescriptor MemberRule { get; init; } =
        store is null ? Descriptors.UnsupportedMember : Descriptors.StateWithoutCanonicalForm;

    /// <summary>Whether an action among the parts is laid out as any record is, so that its own codec is not used.</summary>
    public bool LaysOutActions { get; init; }

    /// <summary>The types that are laid out member by member, with their shapes.</summary>
    public List<(INamedTypeSymbol Type, ObjectShape Shape)> Shapes { get; } = [];

    /// <summary>Helpers other than objects, in the order of first use.</summary>
    public List<HelperType> Helpers { get; } = [];

    /// <summary>Types laid out member by member, in the order of first use.</summary>
    public List<ObjectModel> Objects { get; } = [];

    /// <summary>The types of all members, and of their parts.</summary>
    public HashSet<ITypeSymbol> Types { get; } = new(SymbolEqualityComparer.Default);

    public bool RoundTripsExactly { get; private set; } = true;

    /// <summary>Whether reading an action runs code of the user that may throw.</summary>
    public bool ReadingMayThrow { get; private set; }

    public bool IsRecursive { get; private set; }

    /// <summary>Whether a type takes a member as another type than it gives it back, and so perhaps another value.</summary>
    public bool Converts { get; private set; }

    /// <summary>Whether a table's row has other rules than the root, so that one type may have two layouts.</summary>
    public bool MixesRules { get; private set; }

    public (ObjectModel Model, string Layout)? ExtractRoot()
    {
        _open.Add(TypeNames.InCode(root));
        var extracted = ExtractObject((INamedTypeSymbol)root, helper: "");
        if (_failed || extracted is null) return null;
        ReportHiddenParts(extracted.Value.Model.Encoded.Select(static member => member.Type));
        return extracted;
    }

    /// <summary>How the state goes into its canonical bytes, or <see langword="null"/> after the reason was reported.</summary>
    public WireType? ExtractState()
    {
        if (Classify(root) is not { } state || _failed) return null;
        RefuseRecursiveQueue();
        if (_failed) return null;
        ReportHiddenParts([state]);
        return state;
    }

    private string KeyOf(string type) => _allMembers ? "all " + type : type;

    private (ObjectModel Model, string Layout)? ExtractObject(INamedTypeSymbol type, string helper)
    {
        var wasAdvised = _isCodecAdvised;
        var extracted = ExtractMembers(type, helper);
        _isCodecAdvised = wasAdvised;
        return extracted;
    }

    private (ObjectModel Model, string Layout)? ExtractMembers(INamedTypeSymbol type, string helper)
    {
        var isRoot = SymbolEqualityComparer.Default.Equals(type, root);
        var mayBeDerived = type is { IsReferenceType: true, IsSealed: false };
        if (mayBeDerived) RoundTripsExactly = false;

        var shape = ObjectShape.Of(type, _within, compilation, _allMembers);
        Shapes.Add((type, shape));
        if (store is null && CreationCode.MayThrow(type, shape, new SourceView(compilation.Assembly))) ReadingMayThrow = true;

        // An action of another assembly may have members with private setters, which this build does not see.
        if (shape.Rules != MemberRules.Basic || MetadataFields.HidesMembers(type, shape.Members)) RoundTripsExactly = false;
        if (shape.Fault is { } fault)
        {
            if (isRoot && store is null) Fail(Descriptors.UnsupportedAction, type.Locations.FirstOrDefault(), type.Name, fault.Reason + "; " + fault.WayOut);
            else FailMember(type, fault.Reason, WayOut(type, fault));
            return null;
        }

        if (type.DeclaringSyntaxReferences.Length == 0 && !isRoot && shape.Members.FirstOrDefault(m => m.Fault is not null) is { } faulty)
        {
            FailMember(type, $"its member '{faulty.Symbol.Name}' does not fit: {faulty.Fault!.Reason}", WayOut(type, faulty.Fault));
            return null;
        }

        if (shape.Unsent.Count > 0 && !AcceptUnsent(type, shape.Unsent)) return null;
        if (shape.Converts)
        {
            RoundTripsExactly = false;
            Converts = true;
        }

        var isTuple = TypeNames.IsTuple(type);
        var members = new List<MemberModel>();
        var locals = new LocalNames("reader", "count");
        foreach (var member in shape.Members)
        {
            if (member.Symbol.Name.Length == 0)
            {
                _failed = true; // the compiler has said why
                continue;
            }

            if (isRoot) _rootMember = member.Parameter is { } parameter && IsDeclaredIn(parameter, root) ? parameter : member.Symbol;
            var outerPath = _path;
            _path = _path.Length == 0 ? member.Symbol.Name : _path + "." + member.Symbol.Name;

            if (isRoot && store is not null && member.Symbol is IPropertySymbol property && Attributes.IsLocalSlice(property))
            {
                var name = TypeNames.Escape(member.Symbol.Name);
                members.Add(new MemberModel(
                    member.Symbol.Name, name, locals.Add(member.Symbol.Name), Type: null!, Missing: null,
                    member.Parameter is not null, member.IsAssigned, Fixed: StateCodecModel.Initial + "." + name, Field: FieldOf(member, helper), SetsField: member.SetsField));
            }
            else if (member.Fault is { } memberFault) FailMember(member.Type, memberFault.Reason, WayOut(type, memberFault), member.Symbol);
            else if (Classify(member.Type, isMember: true) is { } wire)
            {
                if (member.IsMutable && type.IsReferenceType) RoundTripsExactly = false;
                var (missing, unused) = Defaults.WhenMissing(member, wire, shape, members, _within, compilation);
                members.Add(new MemberModel(
                    member.Symbol.Name,
                    TypeNames.Escape(member.Symbol.Name),
                    locals.Add(member.Symbol.Name),
                    wire,
                    missing,
                    isTuple || member.Parameter is not null,
                    member.IsAssigned,
                    Field: FieldOf(member, helper),
                    ReadsField: member.ReadsField,
                    SetsField: member.SetsField,
                    Initializer: unused)
                {
                    IsRequiredObject = member.Type.IsReferenceType && wire is HelperType,
                    IsDeclaredDefault = member.Type.IsValueType && Defaults.IsDeclaredDefault(member),
                });
            }

            _path = outerPath;
        }

        if (isRoot) _rootMember = null;
        var layout = (helper.Length == 0 || isTuple ? "[" : TypeNames.InText(type) + "[") + string.Join(", ", members.Where(m => m.Fixed is null).Select(m => m.Name + ":" + m.Type.Layout)) + "]";
        var model = new ObjectModel(
            helper, TypeNames.InCode(type), type.IsValueType, members.ToEquatableArray(),
            isTuple, mayBeDerived, locals.Add("made"), CreationOf(shape, helper),
            NoteHiddenParts(type, shape, helper, members));
        if (store is null && !isTuple) model = model with { FurtherShown = FindFurtherShown(type, shape, model.ReadBack) };
        return (model, layout);
    }

    /// <summary>A type of another assembly may not be the user's to change.</summary>
    private string WayOut(INamedTypeSymbol type, Fault fault) =>
        type.DeclaringSyntaxReferences.Length > 0 || SymbolEqualityComparer.Default.Equals(type, root)
        || fault.WayOut.Contains(CodecAdvice.For(type))
            ? fault.WayOut
            : $"if the type is yours, {fault.WayOut}; otherwise {CodecAdvice.For(type)}";

    private FieldModel? FieldOf(ShapeMember member, string helper) => member.Field is { } field && (member.ReadsField || member.SetsField)
        ? AccessModels.Of(field, NewHelper(helper + member.Symbol.Name))
        : null;

    private CreationModel? CreationOf(ObjectShape shape, string helper) =>
        shape.CreatedBy is { } constructor ? AccessModels.Of(constructor, NewHelper(helper + "Instance")) : null;

    /// <summary>
    /// Reports what a type holds and does not send. An action has a codec all the same, and is decoded before it is reduced, so that its
    /// author sees what others see. A state has none: different states would have equal bytes.
    /// </summary>
    private bool AcceptUnsent(INamedTypeSymbol type, IReadOnlyList<UnsentData> unsent)
    {
        RoundTripsExactly = false;
        if (store is not null)
        {
            var (field, fault) = (unsent[0].Field, unsent[0].Fault);
            var isOwn = type.DeclaringSyntaxReferences.Length > 0;
            FailMember(
                type, $"it holds '{field.DisplayName}', and {fault.Reason}",
                fault.WayOut + (isOwn ? $"; or implement Scuttlegen.Wire.ICborCodec<T> on '{type.Name}'" : ""));
            return false;
        }

        foreach (var data in unsent.Where(data => !data.IsMadeAgain).TakeWhile(_ => !_isCodecAdvised))
        {
            _isCodecAdvised = CodecAdvice.IsOutOfReach(data.Field) && !SymbolEqualityComparer.Default.Equals(type, root);
            var symbol = SymbolEqualityComparer.Default.Equals(type, root) ? data.Field.Symbol : null;
            problems.AddForType(
                Descriptors.UnsentData, symbol?.Locations.FirstOrDefault(l => l.IsInSource) ?? LocationOfMember(), type, cause: null,
                _path.Length == 0 ? data.Field.DisplayName : _path + "." + data.Field.DisplayName, data.Fault.Reason,
                AdviceText.WithImports(data.Fault.WayOut));
        }

        return true;
    }

    /// <param name="union">The type as a union, if it is one.</param>
    private HelperType? LayOut(INamedTypeSymbol type, UnionShape? union)
    {
        var name = TypeNames.InCode(type);
        if (_laidOut.TryGetValue(KeyOf(name), out var known)) return known;

        // Open, yet not known here: this is a nested action whose layout leads back to a type around it.
        if (!_open.Add(name)) return new ObjectType(name, "^" + TypeNames.InText(type), type.Name);
        if (type.Arity > 0 && _openGenerics.Count(t => SymbolEqualityComparer.Default.Equals(t, type.OriginalDefinition)) == MaxNestedGenerics)
        {
            FailMember(type, "it holds itself with ever larger type arguments, without end", "use a type that holds itself as it is");
            _open.Remove(name);
            return null;
        }

        // What refers back to an open type needs its name only.
        var helper = NewHelper(TypeNames.IsTuple(type) ? "Tuple" : type.Name);
        _laidOut.Add(KeyOf(name), new ObjectType(name, "^" + TypeNames.InText(type), helper));
        _openGenerics.Add(type.OriginalDefinition);
        HelperType? laidOut = union is null ? LayOutObject(type, name, helper) : LayOutUnion(type, union, helper);
        _openGenerics.RemoveAt(_openGenerics.Count - 1);
        _open.Remove(name);
        return laidOut is null ? null : _laidOut[KeyOf(name)] = laidOut;
    }

    private ObjectType? LayOutObject(INamedTypeSymbol type, string name, string helper)
    {
        var slot = Objects.Count;
        Objects.Add(null!);
        if (ExtractObject(type, helper) is not { } result)
        {
            Objects.RemoveAt(slot);
            return null;
        }

        Objects[slot] = result.Model;
        var laidOut = new ObjectType(name, result.Layout, helper);
        var isEdited = TableTypes.IsEdit(root) && SymbolEqualityComparer.Default.Equals(type, TableTypes.RowOf(root));
        return isEdited ? laidOut with { Layout = LayOutRow(laidOut, new RowShape(type, compilation)) } : laidOut;
    }

    /// <summary>Whether a type is being laid out, so that a value can contain itself.</summary>
    private bool NoteRecursion(string typeName)
    {
        if (!_open.Contains(typeName)) return false;

        // Only a decode tells the origin that a value is nested deeper than every receiver allows.
        IsRecursive = true;
        RoundTripsExactly = false;
        return true;
    }

    private string NewHelper(string name)
    {
        var unique = name;
        for (var n = 2; !_helperNames.Add(unique); n++) unique = name + n.ToString(System.Globalization.CultureInfo.InvariantCulture);
        return unique;
    }

    private void FailMember(ITypeSymbol type, string reason, string wayOut, ISymbol? cause = null)
    {
        _failed = true;
        if (_isCodecAdvised) return;
        problems.AddForType(
            MemberRule, LocationOfMember(), type, cause is not null && new SourceView(compilation.Assembly).Shows(cause) ? cause : null,
            _path.Length > 0 ? _path : TypeNames.Short(root), TypeNames.Short(type), reason, AdviceText.WithImports(wayOut));
    }

    private void Fail(DiagnosticDescriptor rule, Location? location, params object?[] arguments)
    {
        _failed = true;
        problems.Add(rule, location, arguments);
    }

    private Location? LocationOfMember() =>
        _rootMember is { } member && IsDeclaredIn(member, root)
            ? member.Locations.FirstOrDefault()
            : root.Locations.Concat(_within.Locations).FirstOrDefault(location => location.IsInSource);

    private static bool IsDeclaredIn(ISymbol member, ITypeSymbol type) =>
        member.Locations.FirstOrDefault() is { IsInSource: true } location
        && type.DeclaringSyntaxReferences.Any(r => r.SyntaxTree == location.SourceTree && r.Span.Contains(location.SourceSpan));
}
