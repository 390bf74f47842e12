using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// Accounts for everything that instances of a type hold. Each field is shown by an encoded member, made again by the constructor, exempt,
/// or unsent. For each member it says whether its accessors pass the value on as it is, or generated code reads and sets the field itself.
/// </summary>
internal sealed class StorageAccount
{
    private readonly InstanceStorage _storage;
    private readonly SourceView _view;
    private readonly List<ShapeMember> _members = [];
    private readonly List<StoredField> _rest;
    private readonly List<StoredField> _converted = [];
    private readonly List<AccessorCode> _running = [];

    public StorageAccount(DataMembers data, IReadOnlyList<ShapeMember> members, IMethodSymbol? constructor)
    {
        (_storage, _view) = (data.Storage, data.View);
        var shown = members.Select(member => member.Fault is null ? _storage.ShownBy(member.Symbol) : null).ToList();
        var faulty = members.Where(member => member.Fault is not null).Select(member => member.Symbol).ToList();
        _rest = [.. _storage.Fields.Where(field => !field.IsExempt && !shown.Contains(field) && !IsReplaced(field))];
        _rest.RemoveAll(field => faulty.Concat(data.Constants).Contains(field.Symbol!, SymbolEqualityComparer.Default));
        _rest.RemoveAll(field => faulty.OfType<IPropertySymbol>().Where(_view.Shows).Any(other => AccessorCode.Of(other).MayTouch(field)));

        for (var i = 0; i < members.Count; i++)
        {
            _members.Add(members[i].Symbol is not IPropertySymbol property || members[i].Fault is not null ? members[i]
                : shown[i] is { } field ? PassOn(members[i], property, field)
                : Convert(members[i], property));
        }

        CreatesDirectly = constructor is not null
            && (!data.IsAccessible(constructor)
                || _members.Any(member => member is { IsAssigned: true, SetsField: true } && _view.Shows(member.Symbol)))
            && !_members.Where((member, i) => member.IsAssigned && shown[i] is null).Any();
        for (var i = 0; i < members.Count; i++)
        {
            if (!_members[i].IsAssigned || shown[i] is not { } field) continue;
            if (CreatesDirectly) _members[i] = _members[i] with { Field = field, SetsField = true, IsAssigned = false };

            // What the code of another setter writes besides its own is put right afterwards.
            else if (_running.Any(code => code.WritesTo(members[i].Symbol.Name)))
                _members[i] = _members[i] with { Field = field, SetsField = true };
        }

        var construction = new Construction(constructor, members, _view);
        var unsent = new UnsentDataTexts(data.Type, _view);
        var lost = _storage.Unseen is { } unseen ? unsent.ExplainUnseen(unseen, _members, data.Rules) : null;
        Unsent =
        [
            .. _rest.Where(field => !_converted.Contains(field) && !construction.Repeats(field))
                .Select(field => unsent.Explain(field) with { IsMadeAgain = construction.MakesAgain(field) }),
            .. lost is not null ? [lost] : Array.Empty<UnsentData>(),
        ];
    }

    public IReadOnlyList<ShapeMember> Members => _members;

    /// <summary>
    /// Whether generated code calls the constructor past the compiler, which demands that required members are assigned in an initializer:
    /// that would run their setters before the members that these read are there.
    /// </summary>
    public bool CreatesDirectly { get; }

    /// <summary>Whether a value may come back different because accessors work it out.</summary>
    public bool Converts => _running.Count > 0 || _members.Any(member => member.ReadsField);

    /// <summary>What is not sent, and what to do about it.</summary>
    public IReadOnlyList<UnsentData> Unsent { get; }

    private ShapeMember PassOn(ShapeMember member, IPropertySymbol property, StoredField field)
    {
        // It cannot be seen whether a setter of another assembly checks its value or changes it: it runs, and its result is replaced.
        if (!_view.Shows(property))
        {
            var runs = member.IsAssigned && SourceView.IsCompilerWritten(property.GetMethod!)
                && !SourceView.IsCompilerWritten(property.SetMethod!);
            return runs ? member with { Field = field, SetsField = true } : member;
        }

        var code = AccessorCode.Of(property);
        var canRunAgain = code.SetterCanRunAgain && (code.Returned is null || code.Returned == code.Assigned);
        return member with
        {
            Field = field,
            ReadsField = code.Returned is null,
            SetsField = member.SetsField || (member.IsAssigned && !canRunAgain),
            IsAssigned = member.IsAssigned && (canRunAgain || property.IsRequired),
        };
    }

    /// <summary>
    /// A member that converts stands for the fields that no other member shows. Where there are none, it only presents what others show: it
    /// was always written, and is not read back.
    /// </summary>
    private ShapeMember Convert(ShapeMember member, IPropertySymbol property)
    {
        if (!_view.Shows(property))
        {
            // It cannot be seen which private field of its type it stands for: one of those that are left.
            var own = _rest.Where(field =>
                field.Symbol is null && SymbolEqualityComparer.Default.Equals(field.Owner, property.ContainingType));
            _converted.AddRange(own.Except(_converted).Take(1));
            return member;
        }

        var code = AccessorCode.Of(property);
        var touched = _rest.Where(code.MayTouch).ToList();
        if (touched.Count == 0 && !property.IsRequired) return member with { IsAssigned = false };
        _running.Add(code);
        _converted.AddRange(touched);
        return member;
    }

    /// <summary>Whether the field belongs to a property that is overridden by one with a field of its own.</summary>
    private bool IsReplaced(StoredField field) => _storage.Fields.Any(other =>
    {
        for (var part = (other.Symbol as IPropertySymbol)?.OverriddenProperty; part is not null; part = part.OverriddenProperty)
        {
            if (SymbolEqualityComparer.Default.Equals(part, field.Symbol)) return true;
        }

        return false;
    });
}
