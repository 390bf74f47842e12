using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Which fields a receiver gets right without reading them, because the type's own code gives them the same value again.</summary>
/// <param name="constructor">The constructor that receivers call.</param>
/// <param name="members">The encoded members: those with a parameter are passed to it.</param>
/// <param name="view">The source that may be read.</param>
internal sealed class Construction(IMethodSymbol? constructor, IReadOnlyList<ShapeMember> members, SourceView view)
{
    /// <summary>
    /// Whether nothing but construction sets the field, from nothing but constants and parameters whose members cannot change afterwards: a
    /// <c>with</c> would copy the field as it was. Private fields of other assemblies' types do if nobody can give them anything else. Nor
    /// are the handlers of their events data: a view model's base class has some, and nobody can mark them.
    /// </summary>
    public bool Repeats(StoredField field)
    {
        if (!view.Shows(field.Owner))
        {
            return field.Name != InstanceStorage.Items
                && (field.Symbol is IEventSymbol || !MetadataFields.MayBeGiven(field.Owner, members, view));
        }

        if (field.Symbol is IParameterSymbol captured)
        {
            return SymbolEqualityComparer.Default.Equals(captured.ContainingSymbol, constructor)
                && IsFixed(captured.Name) && !Writes.Of(captured.Name, field.Owner).Any();
        }

        if (!CanFollow(field.Symbol)) return false;
        var changes = FieldChange.Of(field).ToList();
        return changes.All(IsInConstructor) && IsMadeByConstruction(field, changes, IsFixed);
    }

    /// <summary>
    /// Whether each peer works the field out when it needs it, or when it decodes the value. At the author it can be out of date: after a
    /// <c>with</c> it is what it was before.
    /// </summary>
    public bool MakesAgain(StoredField field)
    {
        if (!view.Shows(field.Owner)) return false;
        if (field.Symbol is IEventSymbol { DeclaringSyntaxReferences.Length: > 0 } @event) return !IsRaised(@event, field.Owner);
        if (!CanFollow(field.Symbol)) return false;
        var changes = FieldChange.Of(field).ToLookup(IsInConstructor);
        var cache = new Cache(field);
        return changes[false].All(cache.Remembers) && IsMadeByConstruction(field, [.. changes[true]], IsPassed);
    }

    /// <summary>Whether all code that can change the field is that of its own type.</summary>
    private static bool CanFollow(ISymbol? symbol) => symbol?.DeclaringSyntaxReferences.Length > 0 && symbol switch
    {
        IFieldSymbol field => field.IsReadOnly || IsPrivate(field),
        IPropertySymbol property =>
            property.SetMethod is null || (IsPrivate(property) && property.ExplicitInterfaceImplementations.Length == 0),
        _ => false,
    };

    private static bool IsPrivate(ISymbol member) => member.DeclaredAccessibility switch
    {
        Accessibility.Private => true,
        Accessibility.Protected or Accessibility.ProtectedAndInternal => member.ContainingType.IsSealed,
        _ => false,
    };

    private bool IsMadeByConstruction(StoredField field, IReadOnlyList<FieldChange> changes, Func<string, bool> isKept)
    {
        // Of several constructors, receivers call one: the others may have given the field something else.
        var constructors = changes.Select(change => change.Node.FirstAncestorOrSelf<ConstructorDeclarationSyntax>()).Distinct().ToList();
        var isInherited = !SymbolEqualityComparer.Default.Equals(field.Owner, constructor?.ContainingType);
        if (constructors.Count > 1 || (constructors.Count == 1 && !isInherited
            && Constructors.DeclarationOf(constructor) != constructors[0])) return false;

        var sources = new ValueSources(field.Owner, symbol => symbol switch
        {
            IParameterSymbol { ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Constructor } called } given =>
                SymbolEqualityComparer.Default.Equals(called.PartialDefinitionPart ?? called, constructor)
                    ? !isKept(given.Name)
                    : !members.Any(m => m.Fault is null && string.Equals(m.Symbol.Name, given.Name, StringComparison.OrdinalIgnoreCase)),
            IPropertySymbol or IFieldSymbol => members.Any(m =>
                m.Parameter is { } parameter && SymbolEqualityComparer.Default.Equals(m.Symbol, symbol) && !isKept(parameter.Name)),
            _ => false,
        });
        return (Initializers.Declared(field.Symbol!) is not { } initializer || !sources.MayDiffer(initializer))
            && !changes.Any(change => sources.MayDiffer(change.Value));
    }

    private static bool IsInConstructor(FieldChange change) =>
        change.Node.FirstAncestorOrSelf<MemberDeclarationSyntax>() is ConstructorDeclarationSyntax;

    /// <summary>Whether the type does anything with the handlers but keep them.</summary>
    private static bool IsRaised(IEventSymbol @event, INamedTypeSymbol owner) =>
        owner.DeclaringSyntaxReferences.SelectMany(reference => reference.GetSyntax().DescendantNodes()).OfType<IdentifierNameSyntax>()
            .Any(name => name.Identifier.ValueText == @event.Name
                && !name.Ancestors().OfType<AssignmentExpressionSyntax>().Any(assignment => assignment.Left.Span.Contains(name.Span)
                    && assignment.Kind() is SyntaxKind.AddAssignmentExpression or SyntaxKind.SubtractAssignmentExpression));

    private bool IsPassed(string parameter) =>
        members.Any(member => member.Parameter?.Name == parameter && member is { Fault: null, IsAssigned: false, SetsField: false });

    private bool IsFixed(string parameter) => members.Any(member =>
        member.Parameter?.Name == parameter && member is { Fault: null, IsAssigned: false, SetsField: false }
        && member.Symbol is IFieldSymbol { IsReadOnly: true } or IPropertySymbol { SetMethod: null });
}
