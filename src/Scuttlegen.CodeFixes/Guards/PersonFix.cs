using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.Guards;

namespace Scuttlegen.CodeFixes;

/// <summary>Makes a guard decide by the person who signed the update, where the state needs no change for that.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(PersonFix))]
[Shared]
public sealed class PersonFix() : SinkFix(RuleIds.GuardTrustsAction, RuleIds.GuardTrustsName, RuleIds.GuardComparesDevice)
{
    private const string Key = "Scuttlegen.AskPerson";

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (sink is not ExpressionSyntax value || model.GetOperation(value, cancellation) is not { } trusted)
            yield break;

        var comparison = value.Parent as BinaryExpressionSyntax;
        var other = comparison?.Left == value ? comparison.Right : comparison?.Left;
        if (PersonNamedBy(value) is { } left && PersonNamedBy(other) is { } right)
        {
            yield return new Offer(
                "Compare the ids of the persons", Key, FixKind.NeedsChoice, [Replace(value, $"{left}.Id"), Replace(other!, $"{right}.Id")]);
            yield break;
        }

        var route = new ContextRoute(model.Compilation, cancellation);
        if (AccessAt(value, model) is not { } access || route.NameAt(value, model) is not { } context)
            yield break;

        var author = $"{access}.PersonOf({context})";
        var otherType = other is null ? null : model.GetTypeInfo(other, cancellation).Type;
        NodeEdit[] edits = trusted switch
        {
            IMemberReferenceOperation { Member.Name: "Role" } when otherType?.SpecialType == SpecialType.System_String =>
                [Replace(comparison!, $"{(comparison.IsKind(SyntaxKind.NotEqualsExpression) ? "!" : "")}{author}.IsInRole({other})")],
            _ when !GuardRule.IsOfRuntime(trusted.Type, "PeerId") => [],
            { Parent: IArgumentOperation { Parameter.ContainingSymbol: { Name: "IsOwner" or "MayWrite" or "RoleOf" or "PersonOf" } } } =>
                [Replace(value, context)],

            // The state may hold a device's key or a person's id. PersonOf takes both.
            _ when GuardRule.IsOfRuntime(otherType, "PeerId") =>
                [Replace(value, $"{author}.Id"), Replace(other!, $"{access}.PersonOf({other}).Id")],
            _ when otherType?.OriginalDefinition.SpecialType == SpecialType.System_Nullable_T =>
                [Replace(value, $"{author}.Id"), Replace(other!, $"({other} is {{ }} key ? {access}.PersonOf(key) : null)?.Id")],
            _ => [],
        };
        var method = model.GetEnclosingSymbol(value.SpanStart, cancellation)!.Name;
        if (edits.Length > 0)
            yield return route.OfferOf($"Ask '{author}'", Key, FixKind.NeedsChoice, edits, method);
        else if (UserRole.Ask(author, trusted) is { } byRole)
            yield return route.OfferOf(UserRole.Title, UserRole.Key, FixKind.NeedsChoice, [byRole], method);

        ExpressionSyntax? PersonNamedBy(ExpressionSyntax? name) =>
            name is MemberAccessExpressionSyntax { Name.Identifier.Text: "Name", Expression: var person }
            && GuardRule.IsOfRuntime(model.GetTypeInfo(person, cancellation).Type, "Person") ? person : null;
    }

    private static NodeEdit Replace(ExpressionSyntax old, string text) =>
        NodeEdit.Of(old, current => SyntaxFactory.ParseExpression(text).WithTriviaFrom(current));

    /// <summary>The expression that leads from a parameter to the state's access control.</summary>
    private static string? AccessAt(SyntaxNode place, SemanticModel model) => model.LookupSymbols(place.SpanStart)
        .OfType<IParameterSymbol>()
        .OrderBy(static parameter => parameter.Ordinal)
        .SelectMany(static parameter => parameter.Type.GetMembers().OfType<IPropertySymbol>()
            .Where(static property => !property.IsStatic)
            .Select(property => (property.Type, Text: $"{parameter.Name}.{property.Name}"))
            .Prepend((parameter.Type, Text: parameter.Name)))
        .FirstOrDefault(static way => GuardRule.IsOfRuntime(way.Type, "AccessControl")).Text;
}
