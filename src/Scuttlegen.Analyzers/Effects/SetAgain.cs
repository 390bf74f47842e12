using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Flow;

namespace Scuttlegen.Analyzers.Effects;

/// <summary>
/// The members that are set again before anybody sees what their initialisers or the constructor gave them: by an object initialiser, by
/// the constructor's own body, or by the statements after <c>var item = new Item();</c>. What was drawn or read for them is lost.
/// </summary>
internal sealed class SetAgain : IEquatable<SetAgain>
{
    /// <summary>The members whose initialisers do not matter.</summary>
    private readonly ImmutableHashSet<ISymbol> _members;

    /// <summary>Those among them that are set after the whole constructor, so that its body does not matter either.</summary>
    private readonly ImmutableHashSet<ISymbol> _later;

    private SetAgain(ImmutableHashSet<ISymbol> members, ImmutableHashSet<ISymbol> later) => (_members, _later) = (members, later);

    /// <summary>The members that <c>new T(…) { … }</c> sets after the constructor; <see langword="null"/> where none of them has an
    /// initialiser that matters.</summary>
    private static SetAgain? By(IObjectCreationOperation creation)
    {
        var members = ImmutableHashSet.CreateBuilder<ISymbol>(SymbolEqualityComparer.Default);
        foreach (var part in (creation.Initializer?.Initializers ?? []).Concat(AssignmentsAfter(creation)))
        {
            if (MemberSetBy(part).Member is { } member && MayBeAskedFor(member, creation))
                members.Add(member.OriginalDefinition);
        }

        members.UnionWith(UnreadOf(creation));
        return Of(members.ToImmutable(), members.ToImmutable());
    }

    /// <summary>In <c>new Item().Tags</c>, the other members are lost as well. A decoder gets a member's default in this way.</summary>
    private static IEnumerable<ISymbol> UnreadOf(IObjectCreationOperation creation) =>
        creation.Parent is IMemberReferenceOperation { Member: var read }
        && (read is IFieldSymbol || (read is IPropertySymbol property && IsAutomatic(property)))
            ? Subtypes.Bases(creation.Type).SelectMany(static type => type.OriginalDefinition.GetMembers())
                .Where(member => member is { IsStatic: false, IsImplicitlyDeclared: false } && member.Name != read.Name)
                .Where(member => member is IPropertySymbol or IFieldSymbol && MayBeAskedFor(member, creation))
            : [];

    private static bool MayBeAskedFor(ISymbol member, IObjectCreationOperation creation) => member.Locations is [{ IsInMetadata: true }]
        || (IsPlaceIn(creation.Type, member) && Bodies.AsksInitially(member.OriginalDefinition, creation.Type, CancellationToken.None));

    /// <summary>
    /// The assignments to members of the new object that follow at once: <c>var item = new Item(); item.Id = action.Id;</c>.
    /// </summary>
    private static IEnumerable<IOperation> AssignmentsAfter(IObjectCreationOperation creation)
    {
        if (creation.Parent is not IVariableInitializerOperation { Parent: IVariableDeclaratorOperation { Symbol: var local } declarator }
            || declarator.Parent?.Parent is not IVariableDeclarationGroupOperation { Parent: IBlockOperation block } declaration)
            yield break;
        foreach (var statement in block.Operations.SkipWhile(other => other != declaration).Skip(1))
        {
            if (statement is not IExpressionStatementOperation { Operation: var next }
                || !IsNewObject(MemberUse.Strip(MemberSetBy(next).Owner))
                || next.Descendants().Count(IsNewObject) > 1)
                yield break;
            yield return next;
        }

        bool IsNewObject(IOperation? part) =>
            part is ILocalReferenceOperation { Local: var used } && SymbolEqualityComparer.Default.Equals(used, local);
    }

    /// <summary>The member that an operation sets. A decoder may set it through an accessor of its field or of its setter.</summary>
    private static (IOperation? Owner, ISymbol? Member) MemberSetBy(IOperation operation) => operation switch
    {
        ISimpleAssignmentOperation { Target: IMemberReferenceOperation target } => (target.Instance, target.Member),
        ISimpleAssignmentOperation { Target: IInvocationOperation field } => MemberSetBy(field),
        IInvocationOperation { TargetMethod.IsExtern: true, Arguments: [var owner, ..] } call
            when UnsafeAccessors.TargetOf(call.TargetMethod) is (IFieldSymbol or IPropertySymbol) and var member => (owner.Value, member),
        _ => default,
    };

    /// <summary>What is set again after the initialisers that run with a constructor: by its body, or by whoever calls it, unless
    /// the body looks at the member first.</summary>
    /// <param name="constructor">What runs with the constructor.</param>
    /// <param name="after">What its caller sets again.</param>
    public static SetAgain? In(IEnumerable<IOperation> constructor, SetAgain? after)
    {
        var written = ImmutableHashSet.Create<ISymbol>(SymbolEqualityComparer.Default);
        var seen = new HashSet<ISymbol>(SymbolEqualityComparer.Default);
        var isSure = true;
        foreach (var statement in constructor.OfType<IConstructorBodyOperation>().SelectMany(StatementsOf))
        {
            var parts = statement.DescendantsAndSelf().ToList();
            var targets = TargetsOf(statement);
            foreach (var self in parts.OfType<IInstanceReferenceOperation>())
            {
                if (self.ReferenceKind != InstanceReferenceKind.ContainingTypeInstance)
                    continue;
                // Whoever gets the object itself may look at all of it.
                if (self.Parent is not IMemberReferenceOperation { Member: var member } reference || !IsPlace(member))
                    return null;
                if (!targets.Contains(reference) && !written.Contains(member.OriginalDefinition))
                    seen.Add(member.OriginalDefinition);
            }

            if (isSure)
            {
                var set = targets.Select(static target => target.Member.OriginalDefinition);
                written = written.Union(set.Except(seen, SymbolEqualityComparer.Default));
            }

            isSure &= !parts.Exists(static part => part is IReturnOperation or IBranchOperation);
        }

        var later = after is null ? ImmutableHashSet.Create<ISymbol>(SymbolEqualityComparer.Default) : after._members.Except(seen);
        return Of(written.Union(later), later);
    }

    /// <summary>What is set again after the constructor that the operation runs.</summary>
    /// <param name="operation">A <c>new</c>, or a constructor's call of another one.</param>
    /// <param name="inside">What is set again after the constructor around it.</param>
    public static SetAgain? After(IOperation operation, SetAgain? inside) => operation switch
    {
        IObjectCreationOperation creation => By(creation),
        IInvocationOperation { TargetMethod.MethodKind: MethodKind.Constructor } => inside,
        _ => null,
    };

    /// <summary>The members of <paramref name="known"/>, and further ones that are set after the constructor.</summary>
    public static SetAgain? With(SetAgain? known, IEnumerable<ISymbol> further)
    {
        var members = ImmutableHashSet.CreateRange<ISymbol>(SymbolEqualityComparer.Default, further.Concat(known?._members ?? []));
        return Of(members, members);
    }

    /// <summary>Whether a member of this name is set again.</summary>
    public bool Replaces(string member) => _members.Any(one => one.Name == member);

    /// <summary>Whether all that the initialiser gives is set again.</summary>
    public bool Replaces(IOperation initializer) => initializer switch
    {
        IFieldInitializerOperation { InitializedFields: [var field] } => _members.Contains(field),
        IPropertyInitializerOperation { InitializedProperties: [var property] } => _members.Contains(property),
        _ => false,
    };

    /// <summary>
    /// The values in a constructor that do not matter, because the members that get them are set again after it. These are values that its
    /// body assigns, and arguments for the constructor that it calls first, as in <c>Item() : this(Guid.NewGuid())</c>.
    /// </summary>
    /// <param name="root">The constructor's body, or a call of the base constructor in the declaration of its type.</param>
    /// <param name="bodies">The sources of the compilation.</param>
    public IEnumerable<SyntaxNode> ReplacedIn(IOperation root, Bodies bodies)
    {
        if (_later.IsEmpty)
            return [];
        var first = root switch
        {
            IConstructorBodyOperation { Initializer: IExpressionStatementOperation { Operation: IInvocationOperation call } } => call,
            IInvocationOperation call => call,
            _ => null,
        };
        var assigned = root is IConstructorBodyOperation body ? StatementsOf(body).Where(IsOnlyForLater) : [];
        return assigned
            .Concat(first?.Arguments.Where(argument => argument.Parameter is { } parameter && IsOnlyForLater(parameter, bodies)) ?? [])
            .Select(static part => part.Syntax);
    }

    private bool IsOnlyForLater(IOperation statement) =>
        TargetsOf(statement) is [{ Member: var member }] && _later.Contains(member.OriginalDefinition);

    /// <summary>Whether a constructor uses a parameter only for members that are set again after it.</summary>
    private bool IsOnlyForLater(IParameterSymbol parameter, Bodies bodies)
    {
        if (parameter.OriginalDefinition is not { ContainingSymbol: IMethodSymbol constructor, Name: var name }
            || !bodies.HasSource(constructor))
            return false;
        // A positional record has a property for each parameter.
        var property = constructor.ContainingType is { IsRecord: true } record && Bodies.IsPrimaryConstructor(constructor)
            ? record.GetMembers(name).FirstOrDefault(static member => member is IPropertySymbol) : null;
        if (property is not null && !_later.Contains(property))
            return false;
        var roots = bodies.Of(constructor, CancellationToken.None).ToList();
        if (In(roots, this) is not { } inside)
            return false;
        var replaced = roots.SelectMany(root => inside.Replaces(root) ? [root.Syntax] : inside.ReplacedIn(root, bodies)).ToList();
        // By name, for methods can use the parameters of a primary constructor, too.
        return constructor.DeclaringSyntaxReferences
            .SelectMany(static reference => reference.GetSyntax().DescendantNodes())
            .OfType<IdentifierNameSyntax>()
            .Where(use => use.Identifier.ValueText == name)
            .All(use => replaced.Exists(part => part.Span.Contains(use.Span)));
    }

    public bool Equals(SetAgain? other) => other is not null && _members.SetEquals(other._members) && _later.SetEquals(other._later);

    public override bool Equals(object? obj) => Equals(obj as SetAgain);

    public override int GetHashCode() => _members.Count;

    private static SetAgain? Of(ImmutableHashSet<ISymbol> members, ImmutableHashSet<ISymbol> later) =>
        members.IsEmpty ? null : new SetAgain(members, later);

    private static bool IsPlace(ISymbol member) =>
        member is IFieldSymbol
        || (member is IPropertySymbol { IsVirtual: false, IsOverride: false } property && IsAutomatic(property));

    // A virtual property only holds its value, too, unless the class of the new object overrides it.
    private static bool IsPlaceIn(ITypeSymbol? made, ISymbol member) => member is IPropertySymbol { IsVirtual: true } property
        ? IsAutomatic(property) && !Subtypes.Bases(made).SelectMany(type => type.GetMembers(member.Name)).Any(static one => one.IsOverride)
        : IsPlace(member);

    private static bool IsAutomatic(IPropertySymbol property) => AutoProperties.HasNoBodies(property) || PlainData.IsAutomatic(property);

    private static IEnumerable<IOperation> StatementsOf(IConstructorBodyOperation body) =>
        (body.BlockBody ?? body.ExpressionBody)?.Operations ?? [];

    /// <summary>The members of the new object that the statement sets whatever happens.</summary>
    private static List<IMemberReferenceOperation> TargetsOf(IOperation statement)
    {
        var written = (statement as IExpressionStatementOperation)?.Operation switch
        {
            ISimpleAssignmentOperation assignment => [assignment.Target],
            IDeconstructionAssignmentOperation { Target: ITupleOperation targets } => targets.Elements,
            _ => ImmutableArray<IOperation>.Empty,
        };
        return [.. written.OfType<IMemberReferenceOperation>()
            .Where(static target => target.Instance is IInstanceReferenceOperation && IsPlace(target.Member))];
    }
}
