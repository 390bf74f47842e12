using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Extraction;

/// <content>Reports the types whose layouts may lose values.</content>
internal sealed partial class LayoutExtractor
{
    // By the name of the type's helper.
    private readonly Dictionary<string, Diagnostic> _skippedConstructors = new(StringComparer.Ordinal);

    private ReadBackModel? NoteHiddenParts(INamedTypeSymbol type, ObjectShape shape, string helper, List<MemberModel> members)
    {
        if (problems != Problems.Ignored && SkippedConstructor.FindFault(type, shape, _within) is var (reason, wayOut))
            _skippedConstructors[helper] = Diagnostic.Create(Descriptors.SkippedConstructor, LocationOfMember(), type.Name, reason, wayOut);
        if (HiddenParts.Of(type, shape, _within) is not { } hidden) return null;
        RoundTripsExactly = false;
        var name = TypeNames.Short(type.WithNullableAnnotation(NullableAnnotation.NotAnnotated));
        if (problems != Problems.Ignored) _hidden[helper] = (name, hidden, LocationOfMember());

        // A property may be computed from local slices, which a copy lacks, or from the order in which a set or map was filled.
        var mayDiffer = members.Exists(static member => member.Fixed is not null
            || ((member.Type as NullableType)?.Inner ?? member.Type) is SetType { Class: not null } or MapType { Class: not null });
        return new ReadBackModel(name, hidden.ShownValues(withComputed: !mayDiffer));
    }

    /// <summary>The computed properties that <paramref name="readBack"/> leaves out, and the inherited ones that are hidden.</summary>
    private EquatableArray<ShownValue> FindFurtherShown(INamedTypeSymbol type, ObjectShape shape, ReadBackModel? readBack)
    {
        var shadowed = HiddenParts.ShadowedIn(type, new SourceView(_within.ContainingAssembly)).ToList();
        if (shadowed.Count > 0) RoundTripsExactly = false;
        var computed = readBack is null ? [] : HiddenParts.Of(type, shape, _within)!.ShownValues(withComputed: true).Except(readBack.Shown);
        return computed.Select(value => value with { Member = $"{type.Name}.{value.Member}" })
            .Concat(shadowed.SelectMany(HiddenParts.ValuesOfShadowed))
            .ToEquatableArray();
    }

    /// <summary>Reports the types that this codec writes itself. Those in the rows of a table are reported at the row.</summary>
    private void ReportHiddenParts(IEnumerable<WireType> parts)
    {
        if (_hidden.Count == 0 && _skippedConstructors.Count == 0) return;
        var reached = new List<string> { "" };
        Visit(parts);
        foreach (var helper in reached.Where(_skippedConstructors.ContainsKey)) problems.Add(_skippedConstructors[helper]);

        foreach (var (name, hidden, location) in reached.Where(_hidden.ContainsKey).Select(helper => _hidden[helper]))
        {
            if (hidden.FindWrongLayout() is { } wrong)
                problems.Add(Descriptors.IncompleteLayout, location, name, wrong, AllMembers.AdviceFor(_within));
            else if (hidden.FindPrivateData(compilation) is var (field, fault, _))
                problems.Add(Descriptors.IncompleteLayout, location, name, $"its layout leaves out '{field.DisplayName}'", fault.WayOut);
            else problems.Add(Descriptors.UnverifiedLayout, location, name, hidden.FindUnverified());
        }

        void Visit(IEnumerable<WireType> types)
        {
            foreach (var type in types.Select(static type => (type as NullableType)?.Inner ?? type).OfType<HelperType>())
            {
                if (reached.Contains(type.Helper)) continue;
                reached.Add(type.Helper);
                var members = Objects.Find(model => model.Helper == type.Helper)?.Encoded.Select(static member => member.Type);
                Visit(members ?? InitialMembers.PartsOf(type));
            }
        }
    }
}
