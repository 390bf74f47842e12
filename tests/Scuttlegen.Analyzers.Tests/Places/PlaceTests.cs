using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Analyzers.Entries;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Generators;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Places;

/// <summary>Crosses each rule on reducers with each kind of place. A new rule fails here until it has a mistake in the table.</summary>
public sealed class PlaceTests
{
    private const string Usings = "using System.Collections.Immutable; using Scuttlegen.Crdt;\n";
    private const string Typing = "return state with { Text = state.Text.Apply(action.Edit, Dot.From(context)) };";
    private const string Part = Usings + "[CrdtState] public sealed partial record Part(GCounter Count);";

    private static readonly Dictionary<string, string> Mistakes = new()
    {
        [RuleIds.AccessReplaced] = "return state with { Access = AccessControl.Initial };",
        [RuleIds.ActionIndex] = "return state with { Items = state.Items.RemoveAt(action.Row) };",
        [RuleIds.ChainedChange] = "return state with { Map = state.Map.Update(1, set => "
            + """set.Add("a", Dot.From(context)).Value.Add("b", Dot.From(context, 1))) };""",
        [RuleIds.CountedId] = "return state with { Items = state.Items.Add(new Item(state.Items.Count + 1)) };",
        [RuleIds.CrdtReplaced] = "return state with { Tags = ORSet<string>.Empty };",
        [RuleIds.DotCollision] =
            """return state with { Tags = state.Tags.Add("a", Dot.From(context)).Value.Add("b", Dot.From(context)) };""",
        [RuleIds.DroppedResult] = "state.Items.Clear(); return state;",
        [RuleIds.FollowsCutWithAuthority] = "return context.FollowsCut ? state : state with { Manager = action.UserId };",
        [RuleIds.GuardComparesDevice] = "return context.Source.Peer == state.Holder;",
        [RuleIds.GuardTrustsAction] = "return action.UserId == state.Manager;",
        [RuleIds.GuardTrustsClock] = "return context.Timestamp <= state.Deadline;",
        [RuleIds.GuardTrustsName] = "return state.Access.PersonOf(context).Name == state.Manager;",
        [RuleIds.GuardedEdit] = Typing,
        [RuleIds.ObservedFromState] = "return state with { Tags = state.Tags.Remove(action.UserId) };",
        [RuleIds.RejectedPlaceLost] = "return state with { Text = state.Text.Apply(action.Edit, Dot.From(context, 1)) };",
        [RuleIds.ReplicaIdMixedUp] = "return state with { Likes = state.Likes.Increment(action.From) };",
        [RuleIds.RevokedEdit] = Typing,
        [RuleIds.SecondWrite] = """return state with { Title = state.Title.Set("a", context.Stamp).Value.Set("b", context.Stamp) };""",
    };

    public static TheoryData<string> Places => [.. Place.All.Keys];

    [Theory]
    [MemberData(nameof(Places))]
    public async Task Each_rule_reports_its_mistake_once(string place)
    {
        var found = await FindAsync(place, id => Mistakes[id]);
        var own = found.Where(static one => one.Id == one.Location.SourceTree!.FilePath).ToList();
        Assert.Equal(Rules(), own.Select(static one => one.Id).Distinct());
        Assert.Distinct(own.Select(static one => one.AdditionalLocations[0]));
    }

    [Theory]
    [MemberData(nameof(Places))]
    public async Task Right_code_is_not_reported(string place) => Assert.Empty(await FindAsync(place, RightCode));

    private static string RightCode(string id)
    {
        const string Reducer = """
            var (tags, items) = (state.Tags.Remove(action.Removal).Value, state.Items.RemoveAll(item => item.Id == action.Row));
            var likes = state.Likes.Increment(context.Source);
            return state with { Tags = tags, Items = items, Title = state.Title.Set("a", context), Likes = likes };
            """;
        const string Guard = "return state.Access.PersonOf(context).Id == state.Holder && context.ServerTime <= state.Deadline;";
        return IsForGuards(id) ? Guard : Reducer;
    }

    private static IEnumerable<string> Rules() =>
        ReducerAnalyzer.Rules.Select(static rule => rule.SupportedDiagnostic.Id).Order(StringComparer.Ordinal);

    private static bool IsForGuards(string id) =>
        !ReducerAnalyzer.Rules.Single(rule => rule.SupportedDiagnostic.Id == id).Concerns(EntryKind.Reducer);

    /// <summary>Each rule has a file of its own, which is named after it.</summary>
    private static async Task<IEnumerable<Diagnostic>> FindAsync(string place, Func<string, string> bodyOf)
    {
        var cancel = TestContext.Current.CancellationToken;
        var part = Programs.Compile(("Part.cs", Part));
        CSharpGeneratorDriver.Create([new GossipGenerator().AsSourceGenerator()], parseOptions: Programs.ParseOptions)
            .RunGeneratorsAndUpdateCompilation(part, out var generated, out _, cancel);
        var program = (CSharpCompilation)generated.AddSyntaxTrees(Rules().Select(id =>
            CSharpSyntaxTree.ParseText(Source(id, Place.All[place], bodyOf(id)), Programs.ParseOptions, id, cancellationToken: cancel)));

        Assert.Empty(program.GetDiagnostics(cancel).Where(static one => one.Severity == DiagnosticSeverity.Error));
        return await Analysis.RunAsync(program, analyzers: [new ReducerAnalyzer()]);
    }

    private static string Source(string id, Place place, string body)
    {
        var isGuard = IsForGuards(id);
        var hasAuthority = id is not (RuleIds.GuardedEdit or RuleIds.RevokedEdit);
        return $$"""
            {{Usings}} using In{{id}};
            namespace In{{id}}
            {
                sealed record Item(int Id);
                sealed partial record Note(
                    AccessControl Access, ImmutableList<Item> Items, ORSet<string> Tags, ORMap<int, ORSet<string>> Map, GCounter Likes,
                    LWWRegister<string> Title, ReplicatedText Text, string Manager, PeerId Holder, DateTimeOffset Deadline, Part Part);
                [GossipAction] sealed partial record Removed(int Id);
                [GossipAction] sealed partial record Acted(
                    int Row, string UserId, Source From, ReplicatedText.Edit Edit, ORSet<string>.Removal Removal, ImmutableArray<int> Rows);

                [GossipStore(typeof(Note), HasAuthority = {{(hasAuthority ? "true" : "false")}})]
                sealed partial class NoteStore
                {
                    [{{(isGuard ? "Guard" : "Reducer")}}]
                    public static RESULT Apply(Note s, {{place.ActionType}} a, ReplayContext c) { {{place.Entry}} }

                    [Guard] public static bool IsOpen(Note s, Acted a) => s.Manager != "";
                    [Reducer] public static Note Remove(Note s, Removed a) => s;
                }

                {{place.Types}}
            }
            """
            .Replace("FOLD", isGuard ? "a.Rows.All(_ => { var state = s; BODY })" : "a.Rows.Aggregate(s, (state, _) => { BODY })")
            .Replace("BODY", body)
            .Replace("OTHER", isGuard ? "return true;" : "return state;")
            .Replace("RESULT", isGuard ? "bool" : "Note");
    }
}
