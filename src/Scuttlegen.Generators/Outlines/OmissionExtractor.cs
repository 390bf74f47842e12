using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Outlines;

/// <summary>Describes a marked type or method that has no model.</summary>
internal static class OmissionExtractor
{
    public static Omission OfMethod(IMethodSymbol method, Compilation compilation, string? reason)
    {
        var parameters = method.Parameters.Select(static parameter => parameter.Type).ToList();
        var types = parameters.Append(method.ReturnType).Append(method.ContainingType);
        var isReducer = Attributes.Find(method, Attributes.Reducer) is not null;
        return new Omission(reason ?? Reasons.OfUnknownType(method), NamesOf(types))
        {
            Actions = isReducer ? ActionsAmong(parameters, compilation) : default,
        };
    }

    public static Omission OfStore(INamedTypeSymbol store, Compilation compilation, string? reason) =>
        new(reason ?? Reasons.OfUnknownType(store), NamesOf([store]));

    public static Omission OfAction(INamedTypeSymbol action, Compilation compilation, string? reason)
    {
        reason ??= Reasons.OfUnknownType(action);
        return new Omission(reason, ActionExtractor.Supertypes(action).Prepend(TypeNames.InCode(action)).ToEquatableArray())
        {
            Actions = ActionsAmong([action], compilation),
            Outline = OutlineExtractor.OfAction(action, reason),
        };
    }

    // A type with several of the three attributes has one codec, and so at most one omission.
    public static Omission? OfPresence(INamedTypeSymbol type, Compilation compilation, string? reason) =>
        Attributes.Find(type, Attributes.Action) is null ? OfAction(type, compilation, reason) : null;

    public static Omission? OfReason(INamedTypeSymbol type, Compilation compilation, string? reason) =>
        Attributes.Find(type, Attributes.Presence) is null ? OfPresence(type, compilation, reason) : null;

    public static Omission? OfCrdtState(INamedTypeSymbol state, Compilation compilation, string? reason)
    {
        var isWrittenByHand = state.AllInterfaces.Any(static face => face.OriginalDefinition.Is("Scuttlegen.Crdt", "ICrdt`1"))
            && !state.GetMembers("Merge").IsEmpty;
        if (isWrittenByHand) return null;

        var outline = OutlineExtractor.OfCrdtState(state, compilation, reason);
        return new Omission(outline?.Reason ?? reason ?? Reasons.OfUnknownType(state), NamesOf([state])) { Outline = outline };
    }

    /// <summary>Describes a <c>[StateMigration]</c> if its store does not call it.</summary>
    public static Omission? OfMigration(IMethodSymbol method, Compilation compilation, Problems problems)
    {
        var store = method.ContainingType;
        var attribute = Attributes.Find(store, Attributes.Store);
        if (attribute is not { ConstructorArguments: [{ Value: ITypeSymbol state }] })
            return OfMethod(method, compilation, Reasons.Of(Descriptors.InvalidMigration, method.Name, $"'{store.Name}' is no store"));
        if (DirectCalls.IsBroken(method)) return OfMethod(method, compilation, reason: null);

        var found = new List<Diagnostic>();
        MigrationExtractor.Extract(store, state, attribute.Named("StateVersion") as int? ?? 0, compilation, new Problems(found.Add));
        return Reasons.OfFirstError(found) is { } reason ? new Omission(reason, NamesOf([store])) : null;
    }

    /// <summary>Describes the marked methods among top-level statements. No other class can call these local functions.</summary>
    public static IEnumerable<Omission> OfTopLevel(Compilation compilation, CancellationToken cancellationToken) =>
        from tree in compilation.SyntaxTrees.Where(tree => MembersOf(tree, cancellationToken).FirstOrDefault() is GlobalStatementSyntax)
        from statement in MembersOf(tree, cancellationToken).OfType<GlobalStatementSyntax>()
        let local = statement.Statement as LocalFunctionStatementSyntax
        where local is { AttributeLists.Count: > 0 }
        let function = (IMethodSymbol)compilation.GetSemanticModel(tree).GetDeclaredSymbol(local, cancellationToken)!
        let rule = RuleOf(function)
        where rule is not null
        select OfMethod(function, compilation, Reasons.Of(rule, function.Name, "it is a local function; move it into a static class"));

    private static DiagnosticDescriptor? RuleOf(IMethodSymbol method) =>
        Attributes.Find(method, Attributes.Reducer) is null ? Binding.HookFindings.RuleOf(method) : Descriptors.InvalidReducer;

    private static SyntaxList<MemberDeclarationSyntax> MembersOf(SyntaxTree tree, CancellationToken cancellationToken) =>
        ((CompilationUnitSyntax)tree.GetRoot(cancellationToken)).Members;

    private static EquatableArray<string> NamesOf(IEnumerable<ITypeSymbol> types) => types.Select(TypeNames.InCode).ToEquatableArray();

    // If no type is marked as an action, the mark was probably forgotten on the second one.
    private static EquatableArray<ActionName> ActionsAmong(List<ITypeSymbol> types, Compilation compilation)
    {
        var meant = types.Exists(HookExtractor.IsAction) ? types.Where(HookExtractor.IsAction) : types.Skip(1).Take(1);
        return meant
            .Where(type => CanBeNamed(type, compilation) && !TypeNames.Assembly(type).IsPlatform)
            .Select(static type => new ActionName(TypeNames.InCode(type), TypeNames.IsPublic(type)))
            .ToEquatableArray();
    }

    private static bool CanBeNamed(ITypeSymbol type, Compilation compilation) =>
        type is INamedTypeSymbol { TypeKind: not TypeKind.Error, IsStatic: false, IsGenericType: false } named
        && OutlineExtractor.IsSeenByOtherFiles(named)
        && CompilerMarks.Of(named).Count == 0
        && compilation.IsSymbolAccessibleWithin(named, compilation.Assembly);
}
