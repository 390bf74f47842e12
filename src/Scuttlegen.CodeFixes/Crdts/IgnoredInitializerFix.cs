using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Gives a <c>[CrdtState]</c>, and those around it, an <c>Initial</c> that runs the initializers of its members.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(IgnoredInitializerFix))]
[Shared]
public sealed class IgnoredInitializerFix() : SinkFix(RuleIds.IgnoredInitializer)
{
    private const string Title = "Begin with 'Initial' " + ReplayNote.OfInitial;

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (model.GetDeclaredSymbol(sink, cancellation) is not IPropertySymbol member)
            yield break;
        var change = new Change(model.Compilation, cancellation);
        var empties = FirstValues.Of(member, model.Compilation, cancellation).Empties;
        var edits = empties.SelectMany(empty => change.EditsFor(empty.State, empty.Expression)).ToList();
        if (edits.Count > 0)
            yield return new Offer(
                Title, "Scuttlegen.RunInitializers", FixKind.NeedsChoice, [.. edits])
            { MustCompile = [member.ContainingType.Name] };
    }

    private sealed class Change(Compilation compilation, CancellationToken cancellation)
    {
        private readonly CrdtInitializers _initializers = new(compilation, cancellation);

        public IEnumerable<NodeEdit> EditsFor(ITypeSymbol state, SyntaxNode? empty)
        {
            if (empty is not null)
            {
                // An Initial that the state has already may be the very code that reads Empty.
                var name = NameAt(empty, state);
                var value = LacksInitial(state) ? $"{name}.Initial" : $"new {name}{ArgumentsAt(empty, state)}";
                yield return new NodeEdit(empty, old => SyntaxFactory.ParseExpression(value).WithTriviaFrom(old));
            }

            foreach (var inner in CrdtInitializers.StatesIn(state).Where(HasInitializers).Where(LacksInitial))
            {
                // A stored value could run the initializers before the static fields that they read are set.
                var type = (TypeDeclarationSyntax)inner.DeclaringSyntaxReferences[0].GetSyntax(cancellation);
                var initial = $"public static {type.Identifier}{type.TypeParameterList} Initial => new{ArgumentsAt(type, inner)};";
                yield return NodeEdit.Of(type, old => InitialStateFix.WithFirstMember(old, initial));
            }
        }

        private static bool LacksInitial(ITypeSymbol state) => state.GetMembers("Initial").IsEmpty;

        private bool HasInitializers(ITypeSymbol type) => CrdtTypes.IsState(type)
            && CrdtInitializers.StatesIn(type).SelectMany(CrdtInitializers.MembersOf).Any(_initializers.IsOverwritten);

        private string ArgumentsAt(SyntaxNode place, ITypeSymbol state)
        {
            var parameters = ((INamedTypeSymbol)state).InstanceConstructors.FirstOrDefault(Bodies.IsPrimaryConstructor)?.Parameters ?? [];
            var arguments = string.Join(", ", parameters.Select(parameter => FirstValueAt(place, parameter.Type)));
            var assignments = CrdtInitializers.MembersOf(state)
                .Where(member => !parameters.Any(parameter => CrdtInitializers.Fills(parameter, member)))
                .Select(member => AssignmentAt(place, member))
                .OfType<string>()
                .ToList();
            return assignments.Count == 0 ? $"({arguments})" : $"({arguments}) {{ {string.Join(", ", assignments)} }}";
        }

        private string? AssignmentAt(SyntaxNode place, IPropertySymbol member)
        {
            if (!_initializers.IsOverwritten(member))
                return $"{member.Name} = {FirstValueAt(place, member.Type)}";
            return member.IsRequired ? $"{member.Name} {_initializers.Of(member)}" : null;
        }

        private string FirstValueAt(SyntaxNode place, ITypeSymbol type) =>
            NameAt(place, type) + (HasInitializers(type) ? ".Initial" : ".Empty");

        private string NameAt(SyntaxNode place, ITypeSymbol type) =>
            type.ToMinimalDisplayString(compilation.GetSemanticModel(place.SyntaxTree), place.SpanStart);
    }
}
