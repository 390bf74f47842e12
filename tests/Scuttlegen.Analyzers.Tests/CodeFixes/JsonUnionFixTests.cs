using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.CodeFixes;
using Scuttlegen.Generators;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

public sealed class JsonUnionFixTests
{
    private const string Usings = "using System.Collections.Immutable;\nusing System.Text.Json.Serialization;\n";
    private const string Listed = "[JsonDerivedType(typeof(A)), JsonDerivedType(typeof(B))] public ";
    private const string Plain = Listed + "abstract record U; public record A(int N) : U; public sealed record B : U;";
    private const string Action = "[Scuttlegen.GossipAction] public sealed partial record Done";
    private const string Holder = Action + "(U Value);";
    private const string State = "public sealed record S(U? Value) { public static S Initial { get; } = new(Value: null); }";

    private const string Store = Action + """
        ; [Scuttlegen.GossipStore(typeof(S))]
        public sealed partial class Desk { [Scuttlegen.Reducer] public static S Apply(S s, Done action) => s; }
        """;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public Task The_union_is_written_once_beside_the_attributes_for_json() => Fixing.BecomesAsync(
        new UnionFix(),
        """
        using System.Text.Json.Serialization;
        using Scuttlegen;

        [GossipAction] public sealed partial record Changed(Delivery {|SCUT3001:From|}, Delivery {|SCUT3001:To|});

        // How goods arrive.
        [JsonDerivedType(typeof(Pickup), "pickup"), JsonDerivedType(typeof(Parcel), "parcel")]
        public abstract record Delivery;
        public sealed record Parcel(string Street) : Delivery;
        public record Pickup(int Counter) : Delivery
        {
            // In minutes.
            protected virtual int Wait() => 5;
        }
        """,
        """
        using System.Text.Json.Serialization;
        using Scuttlegen;

        [GossipAction] public sealed partial record Changed(Delivery From, Delivery To);

        // How goods arrive.
        [GossipUnion(typeof(Pickup), typeof(Parcel))]
        [JsonDerivedType(typeof(Pickup), "pickup"), JsonDerivedType(typeof(Parcel), "parcel")]
        public abstract record Delivery;
        public sealed record Parcel(string Street) : Delivery;
        public sealed record Pickup(int Counter) : Delivery
        {
            // In minutes.
            private int Wait() => 5;
        }
        """);

    [Theory]
    [InlineData(Plain, Action + "(ImmutableDictionary<int, (int, U?[])> Values);")]
    [InlineData(Plain + State, Store)]
    [InlineData(Plain + "public sealed record Box<T>(T Item, U Other);", Action + " { public required Box<int> Box { get; init; } }")]
    [InlineData(Plain + "public abstract record Below { public U? Value { get; init; } }", Action + " : Below;")]
    [InlineData(Plain, "[Scuttlegen.Tables.Row] public sealed partial record Line(int Id, U Value);")]
    [InlineData(Listed + "interface U; public record struct A : U; public class B : U { public virtual int N { get; init; } }", Holder)]
    [InlineData(Listed + "abstract record U { public record A(U Next) : U; public record B : U; }", Holder)]
    [InlineData(
        Listed + "interface U; public record A : U; [JsonDerivedType(typeof(C))] public interface B : U; public record C : B;", Holder)]
    [InlineData(Plain + "[JsonDerivedType(typeof(N.A))] public interface V; namespace N { public record A(U U) : V; }", Action + "(V V);")]
    public async Task The_result_builds_in_one_project_and_in_two(string domain, string application)
    {
        Assert.NotNull(await FixAsync("", domain + application));
        Assert.NotNull(await FixAsync(domain, application));
    }

    [Fact]
    public async Task A_closed_type_keeps_its_indices() => Assert.Contains(
        "GossipUnion(typeof(B), typeof(A))",
        await FixAsync(Listed + "abstract record U { private U() { } public sealed record B : U; public sealed record A : U; }", Holder),
        StringComparison.Ordinal);

    [Theory]
    [InlineData(Plain, Action + "(object Value);")]
    [InlineData(Plain, Holder + "public record C() : A(1);")]
    [InlineData(Plain + "public record C() : A(1);", Holder)]
    [InlineData(Listed + "interface U<T>; public record A : U<int>; public record B : U<int>;", Action + "(U<int> Value);")]
    [InlineData(Listed + "record U; public record A : U; public record B : U;", Action + "((U, object) Value);")]
    public async Task Nothing_is_offered_that_would_not_help(string domain, string application) =>
        Assert.Null(await FixAsync(domain, application));

    [Fact]
    public async Task Nothing_is_offered_for_a_project_without_the_runtime() => Assert.Null(await FixAsync(Plain, Holder, false));

    /// <returns>The domain's code after the fix, with which both projects build; <see langword="null"/> if there is no fix.</returns>
    private static async Task<string?> FixAsync(string domain, string application, bool hasRuntime = true)
    {
        using var workspace = new AdhocWorkspace();
        var library = Add(workspace.CurrentSolution, "Domain", domain, hasRuntime ? Programs.References : SdkReferences.All);
        var project = Add(library.Solution, "Application", application, Programs.References).AddProjectReference(new(library.Id));

        var (fix, offers) = (new UnionFix(), new List<CodeAction>());
        var refusal = (await BuildAsync(project)).First(found => fix.FixableDiagnosticIds.Contains(found.Id));
        await fix.RegisterCodeFixesAsync(new(project.Documents.Single(), refusal, (offer, _) => offers.Add(offer), Cancellation));
        if (offers.Count == 0) return null;

        var solution = ((ApplyChangesOperation)(await Assert.Single(offers).GetOperationsAsync(Cancellation))[0]).ChangedSolution;
        foreach (var changed in solution.Projects) Assert.Empty(await BuildAsync(changed));
        return (await solution.GetProject(library.Id)!.Documents.Single().GetTextAsync(Cancellation)).ToString();
    }

    private static Project Add(Solution solution, string name, string source, IEnumerable<MetadataReference> references) => solution
        .AddProject(name, name, LanguageNames.CSharp).WithParseOptions(Programs.ParseOptions)
        .WithCompilationOptions(Programs.Compile().Options).WithMetadataReferences(references)
        .AddDocument(name + ".cs", Usings + source, filePath: name + ".cs").Project;

    private static async Task<List<Diagnostic>> BuildAsync(Project project)
    {
        CSharpGeneratorDriver.Create([new GossipGenerator().AsSourceGenerator()], parseOptions: Programs.ParseOptions)
            .RunGeneratorsAndUpdateCompilation((await project.GetCompilationAsync(Cancellation))!, out var whole, out _, Cancellation);
        var all = await whole.WithAnalyzers([new GossipAnalyzer()]).GetAllDiagnosticsAsync(Cancellation);
        return [.. all.Where(static found => found.Severity >= DiagnosticSeverity.Warning || found.Id == "SCUT4001")];
    }
}
