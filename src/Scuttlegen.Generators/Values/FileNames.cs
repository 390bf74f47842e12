using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Reuse;

namespace Scuttlegen.Generators.Values;

/// <summary>A generic type or method, with the names in it that may have type arguments.</summary>
internal sealed record GenericDeclaration(string Name, string[] Applied);

/// <summary>The names in one file that may lead to a CRDT. They are read from syntax alone, once for each tree.</summary>
internal sealed class FileNames
{
    private static readonly ConditionalWeakTable<SyntaxTree, FileNames> Known = new();

    private FileNames(SyntaxNode root)
    {
        Applied = AppliedNamesIn(root);
        Generics = [.. root.DescendantNodes().OfType<TypeParameterListSyntax>().Select(DeclarationOf)];
        var identifiers = root.DescendantTokens().Where(static token => token.IsKind(SyntaxKind.IdentifierToken));
        Mentions = [.. identifiers.Select(static token => Names.Of(token.ValueText)).Distinct().OrderBy(static name => name)];
    }

    /// <summary>The names that have type arguments, and those of called methods, whose type arguments may be inferred.</summary>
    public string[] Applied { get; }

    public GenericDeclaration[] Generics { get; }

    /// <summary>All names, for <see cref="Changes.Concern"/>.</summary>
    public ulong[] Mentions { get; }

    public static FileNames Of(SyntaxTree tree) => Known.GetValue(tree, static key => new FileNames(key.GetRoot()));

    public static IEnumerable<SimpleNameSyntax> AppliedIn(SyntaxNode code) =>
        code.DescendantNodes().OfType<SimpleNameSyntax>().Where(static name => name is GenericNameSyntax || IsCalled(name));

    private static string[] AppliedNamesIn(SyntaxNode code) =>
        [.. AppliedIn(code).Select(static name => name.Identifier.ValueText).Distinct(StringComparer.Ordinal)];

    private static GenericDeclaration DeclarationOf(TypeParameterListSyntax parameters) =>
        new(parameters.LessThanToken.GetPreviousToken().ValueText, AppliedNamesIn(parameters.Parent!));

    /// <summary>Whether the name may be that of a method which is called, or passed to another one.</summary>
    private static bool IsCalled(SimpleNameSyntax name)
    {
        var isMember = name.Parent is MemberBindingExpressionSyntax || (name.Parent as MemberAccessExpressionSyntax)?.Name == name;
        return (isMember ? name.Parent! : name).Parent is InvocationExpressionSyntax or ArgumentSyntax;
    }
}
