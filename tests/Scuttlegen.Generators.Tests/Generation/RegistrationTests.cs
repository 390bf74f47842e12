using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Generation;

/// <summary><c>Add…Store</c> takes the lambda of <c>OpenAsync</c>, or one that also gets the services.</summary>
public sealed class RegistrationTests
{
    private const string Store = """
        global using System;
        global using Microsoft.Extensions.DependencyInjection;
        global using Scuttlegen;

        namespace Shop;

        public sealed record Hall(int Seats = 0);
        [GossipStore(typeof(Hall))] public sealed partial class HallStore;
        """;

    private static readonly string[] Namespaces = ["", "Shop", "Shop.Web", "Other", "Microsoft.Extensions.DependencyInjection"];

    private static readonly (string Name, string Parameter, string Argument)[] Methods =
        [("AddHallStore", "", ""), ("AddKeyedHallStore", "object key, ", "1, ")];

    [Theory]
    [InlineData("o => o with { Room = \"a\" }", 1)]
    [InlineData("(services, o) => o", 2)]
    [InlineData("configure: (services, o) => o", 2)]
    public void Only_a_function_of_one_parameter_chooses_the_short_form(string argument, int parameters)
    {
        var calls = Methods.Select(method => $"services.{method.Name}({method.Argument}{argument})").ToList();
        var bound = Bind(Generate([Store, .. Namespaces.Select(space => Caller(space, calls))]));

        Assert.Equal(Namespaces.Length * Methods.Length * 2, bound.Count);
        Assert.All(bound, method => Assert.Equal(parameters + 1, ((INamedTypeSymbol)method.Parameters[^1].Type).Arity));
    }

    [Fact]
    public void A_helper_of_another_shape_can_use_the_short_form() =>
        Assert.Single(Bind(Generate([Store + "class C { void AddHallStore(IServiceCollection all) => all.AddHallStore(o => o); }"])));

    private static string In(string space, string code) => space == "" ? code : $"namespace {space} {{ {code} }}";

    private static string Caller(string space, List<string> calls)
    {
        var body = string.Concat(calls.Select(static call => call + ";"));
        var methods = $"void A(IServiceCollection services) {{ {body} }} void B(ServiceCollection services) {{ {body} }}";
        return "using Shop;" + In(space, $"class Caller {{ {methods} }}");
    }

    private static Compilation Generate(string[] files)
    {
        var sources = files.Select(static (text, i) => ($"{i}.cs", text));
        return GeneratorRun.Run(GeneratorRun.Compile(sources, language: LanguageVersion.CSharp12)).Output;
    }

    private static List<IMethodSymbol> Bind(Compilation program)
    {
        var cancel = TestContext.Current.CancellationToken;
        Assert.Empty(program.GetDiagnostics(cancel).Where(static found => found.DefaultSeverity == DiagnosticSeverity.Error));
        return
        [
            .. from file in program.SyntaxTrees
               where !GossipGenerator.IsGenerated(file)
               from call in file.GetRoot(cancel).DescendantNodes().OfType<InvocationExpressionSyntax>()
               select (IMethodSymbol)program.GetSemanticModel(file).GetSymbolInfo(call, cancel).Symbol!,
        ];
    }
}
