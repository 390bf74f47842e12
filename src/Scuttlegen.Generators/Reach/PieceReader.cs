using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Reuse;

namespace Scuttlegen.Generators.Reach;

/// <summary>
/// Reads one <see cref="CodePiece"/>: the text of a type or a member, and what else can run when it does. Where it is not sure, it takes
/// more code than runs: so equal hashes mean equal code, and different ones may mean a change without effect.
/// </summary>
internal sealed class PieceReader(CodeSymbols symbols, CancellationToken cancellationToken)
{
    private readonly Compilation _compilation = symbols.Compilation;
    private readonly HashSet<ISymbol> _found = new(SymbolEqualityComparer.Default);
    private readonly HashSet<ISymbol> _shown = new(SymbolEqualityComparer.Default);
    private readonly Queue<ISymbol> _unread = new();
    private readonly List<string> _parts = [];
    private readonly List<string> _reached = [];
    private readonly HashSet<ulong> _mentions = [];
    private readonly HashSet<ulong> _searched = [];
    private readonly HashSet<ulong> _members = [];
    private int _peerSpecificUses;
    private bool _hasUnseen;
    private bool _isUntracked;

    /// <summary>The piece of a symbol of this compilation.</summary>
    public CodePiece Of(ISymbol symbol)
    {
        _found.Add(symbol);
        _unread.Enqueue(symbol);
        return Finish();
    }

    /// <summary>The piece that only leads to the symbols of a root.</summary>
    public CodePiece Of(CodeRoot root)
    {
        _mentions.UnionWith(root.Mentions);
        foreach (var symbol in root.SymbolsIn(_compilation)) Reach(symbol);
        return Finish();
    }

    private CodePiece Finish()
    {
        while (_unread.Count > 0)
        {
            var next = _unread.Dequeue();
            for (var named = next; named is not (null or INamespaceSymbol); named = named.ContainingSymbol)
            {
                if (named is INamedTypeSymbol) _mentions.Add(Names.Of(named.Name));
            }

            if (next is INamedTypeSymbol type) ReadType(type);
            else ReadMember(next);
        }

        return new CodePiece([.. _parts], [.. _reached], _hasUnseen, Sorted(_mentions), Sorted(_searched), Sorted(_members), _isUntracked)
        {
            PeerSpecificUses = _peerSpecificUses,
        };
    }

    private static ulong[] Sorted(HashSet<ulong> names)
    {
        var sorted = names.ToArray();
        Array.Sort(sorted);
        return sorted;
    }

    private void Reach(ISymbol? symbol)
    {
        switch (symbol)
        {
            case null or INamespaceSymbol or ITypeParameterSymbol or IAssemblySymbol or IModuleSymbol or IErrorTypeSymbol:
                return;
            case IAliasSymbol alias:
                Reach(alias.Target);
                return;
            case IArrayTypeSymbol array:
                Reach(array.ElementType);
                return;
            case IMethodSymbol { ReducedFrom: { } extension }:
                Reach(extension);
                return;
            case IMethodSymbol { AssociatedSymbol: { } owner }:
                Reach(owner);
                return;
            case IMethodSymbol { MethodKind: MethodKind.LocalFunction or MethodKind.AnonymousFunction or MethodKind.BuiltinOperator }:
            case not (INamedTypeSymbol or IMethodSymbol or IPropertySymbol or IFieldSymbol or IEventSymbol):
                return;
        }

        var arguments = (symbol as INamedTypeSymbol)?.TypeArguments ?? (symbol as IMethodSymbol)?.TypeArguments ?? [];
        foreach (var argument in arguments) Reach(argument);
        symbol = symbol.OriginalDefinition;
        if (!_found.Add(symbol)) return;
        var isOwn = SymbolEqualityComparer.Default.Equals(symbol.ContainingAssembly, _compilation.Assembly);
        if (!isOwn) _parts.AddRange(symbols.Describe(symbol));
        else if (symbols.KeyOf(symbol) is { } key) _reached.Add(key);
        else _unread.Enqueue(symbol);
    }

    /// <summary>Reads a type's header and the members that may run without being named.</summary>
    private void ReadType(INamedTypeSymbol type)
    {
        foreach (var reference in type.DeclaringSyntaxReferences) Read(type, reference.GetSyntax(cancellationToken));
        Reach(type.BaseType);
        foreach (var contract in type.AllInterfaces)
        {
            Reach(contract);
            foreach (var member in contract.GetMembers()) Reach(type.FindImplementationForInterfaceMember(member));
        }

        foreach (var member in type.GetMembers())
        {
            if (ImplicitUse.MayRunUnnamed(member, type)) Reach(member);
        }
    }

    private void ReadMember(ISymbol member)
    {
        Reach(member.ContainingType);

        // Whatever a static constructor does, it does to static members.
        if (member.IsStatic)
        {
            foreach (var constructor in member.ContainingType.StaticConstructors) Reach(constructor);
        }

        switch (member)
        {
            case IMethodSymbol method:
                Reach(method.ReturnType);
                foreach (var parameter in method.Parameters) Reach(parameter.Type);
                if (method is { IsPartialDefinition: true, PartialImplementationPart: null }) _hasUnseen = true;
                var bodies = method.PartialImplementationPart?.DeclaringSyntaxReferences ?? [];
                foreach (var body in bodies) Read(member, body.GetSyntax(cancellationToken));
                break;
            case IPropertySymbol property:
                Reach(property.Type);
                break;
            case IFieldSymbol field:
                Reach(field.Type);
                break;
        }

        if (member is IMethodSymbol { IsImplicitlyDeclared: true, Name: "ToString" or "PrintMembers" }) ReachText(member.ContainingType);
        foreach (var reference in member.DeclaringSyntaxReferences)
        {
            var syntax = reference.GetSyntax(cancellationToken);
            if (syntax is VariableDeclaratorSyntax { Parent.Parent: { } field }) syntax = field;

            // A positional property stands in its record's header.
            if (syntax is not ParameterSyntax and not TypeDeclarationSyntax) Read(member, syntax);
        }
    }

    /// <summary>A value is turned into text: a record, or one inside a collection, shows every property, and what these hold.</summary>
    private void ReachText(ITypeSymbol? type)
    {
        if (type is IArrayTypeSymbol array) ReachText(array.ElementType);
        if (type is not INamedTypeSymbol named || !_shown.Add(named)) return;
        foreach (var argument in named.TypeArguments) ReachText(argument);
        if (!named.IsRecord || !SymbolEqualityComparer.Default.Equals(named.ContainingAssembly, _compilation.Assembly)) return;
        foreach (var property in named.GetMembers().OfType<IPropertySymbol>())
        {
            Reach(property);
            ReachText(property.Type);
        }
    }

    private void Read(ISymbol owner, SyntaxNode declaration)
    {
        bool IsPartOf(SyntaxNode node) =>
            node == declaration || declaration is not TypeDeclarationSyntax || node is not MemberDeclarationSyntax;

        NoteMember(declaration);
        var model = symbols.ModelOf(declaration.SyntaxTree);
        var text = new StringBuilder(owner.GetDocumentationCommentId());
        foreach (var part in declaration.DescendantNodesAndTokensAndSelf(IsPartOf))
        {
            if (part.AsNode() is { } node)
            {
                if (IsPartOf(node)) ReadNode(owner, node, model);
                continue;
            }

            var token = part.AsToken();
            text.Append('\0').Append(token.Text);
            if (token.IsKind(SyntaxKind.IdentifierToken)) _mentions.Add(Names.Of(token.ValueText));
        }

        _parts.Add(text.ToString());
    }

    /// <summary>Notes the member whose text holds the declaration. Edits of a type's header are found by its name.</summary>
    private void NoteMember(SyntaxNode declaration)
    {
        var member = declaration.FirstAncestorOrSelf<MemberDeclarationSyntax>();
        if (member is BaseTypeDeclarationSyntax or DelegateDeclarationSyntax or EnumMemberDeclarationSyntax) return;
        var known = TreeFacts.Of(declaration.SyntaxTree, cancellationToken).Members;
        if (member is not null && known.TryGetValue(member.SpanStart, out var hash)) _members.Add(hash);
        else _isUntracked = true;
    }

    private void ReadNode(ISymbol owner, SyntaxNode node, SemanticModel model)
    {
        foreach (var symbol in ImplicitUse.Of(node, model)) Reach(symbol);
        foreach (var type in ImplicitUse.ShownBy(node, model)) ReachText(type);
        if (!MayNameSymbol(node)) return;
        var found = model.GetSymbolInfo(node, cancellationToken);
        Reach(found.Symbol);
        if (node is SimpleNameSyntax && found.Symbol is { DeclaringSyntaxReferences: [] } used && PeerSpecific.Contains(used))
            _peerSpecificUses++;
        if (found.Symbol is IMethodSymbol called && ConditionalCalls.AreLeftOut(called, node.SyntaxTree))
            _parts.Add("leaves out " + called.GetDocumentationCommentId());
        foreach (var candidate in found.CandidateSymbols) Reach(candidate);
        if (node is not ExpressionSyntax expression || found.Symbol is INamespaceOrTypeSymbol) return;
        var value = model.GetTypeInfo(expression, cancellationToken);
        Reach(value.Type);
        Reach(value.ConvertedType);
        var isResolved = found.Symbol is not null || !found.CandidateSymbols.IsEmpty || value.Type is not (null or IErrorTypeSymbol);
        if (node is SimpleNameSyntax name && !isResolved) ReachByName(owner, name, model);
    }

    private static bool MayNameSymbol(SyntaxNode node) => node
        is ExpressionSyntax
        or ConstructorInitializerSyntax
        or PrimaryConstructorBaseTypeSyntax
        or SelectOrGroupClauseSyntax
        or OrderingSyntax;

    /// <summary>
    /// What a name means that the compiler cannot resolve yet: a generated member, or a member of what a generated one returns. Everything
    /// of that name is taken.
    /// </summary>
    private void ReachByName(ISymbol owner, SimpleNameSyntax name, SemanticModel model)
    {
        if (name.Parent is NameColonSyntax or NameEqualsSyntax || name.Identifier.ValueText is "nameof" or "var" or "_") return;
        var isDeclared = false;
        _searched.Add(Names.Of(name.Identifier.ValueText));
        foreach (var symbol in _compilation.GetSymbolsWithName(name.Identifier.ValueText, SymbolFilter.TypeAndMember, cancellationToken))
        {
            isDeclared = true;
            Reach(symbol);
        }

        if (isDeclared) return;

        // What this generator writes follows from the declarations, which are hashed.
        var receiver = name.Parent is MemberAccessExpressionSyntax access && access.Name == name
            ? model.GetTypeInfo(access.Expression, cancellationToken).Type
            : owner as ITypeSymbol ?? owner.ContainingType;
        if (receiver is not (null or IErrorTypeSymbol) && !IsCompletedHere(receiver)) _hasUnseen = true;
    }

    private static bool IsCompletedHere(ITypeSymbol type) =>
        Attributes.Find(type, Attributes.CrdtState) is not null
        || Attributes.Find(type, Attributes.Action) is not null
        || Attributes.Find(type, Attributes.Store) is not null
        || Tables.TableTypes.IsTable(type) || Tables.TableTypes.IsRow(type);
}
