using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Analyzers.Tests.Libraries;
using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Tests;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>SCUT0055 for calls that bind to an instance member of Scuttlegen, although an extension accepts them too.</summary>
public sealed class HiddenExtensionTests
{
    private const string Parameters =
        "GSet<string> set, LWWRegister<string> title, ReplicatedText text, PNCounter count, Store<Tally> store, ReplayContext context";

    private const string OwnAdd = "public static GSet<string> Add(this GSet<string> set, string tag) => set;";

    private const string OwnUpdate =
        "public static int Update(this ORMap<int, PNCounter> map, int key, Func<PNCounter, PNCounter> change) => 1;";

    [Theory, AllCases]
    [InlineData("set.Add(\"a\")", OwnAdd)]
    [InlineData("set?.Add(\"a\")", OwnAdd)]
    [InlineData("(Func<string, object>)(tag => set.Add(element: tag))", "public static int Add<T>(this GSet<T> set, T element) => 0;")]
    [InlineData("(Func<string, bool>)set.Contains", "public static bool Contains(this GSet<string> set, string tag) => true;")]
    [InlineData("set.Contains(\"a\")", "public static bool Contains<T>(this T set, string tag) where T : ICrdt<T> => true;")]
    [InlineData("set.Contains(\"a\")", "extension<T>(GSet<T> set) { public bool Contains(T tag) => true; }")]
    [InlineData("set.Count", "extension<T>(GSet<T> set) { public int Count => 0; }")]
    [InlineData("set is { Count: 1 }", "extension<T>(GSet<T> set) { public int Count => 0; }")]
    [InlineData("count.Increment(context.Source)", "public static int Increment(this PNCounter count, Source source) => 0;")]
    public async Task An_extension_of_the_type_with_the_same_parameters_is_reported(string use, string extension)
    {
        var found = Assert.Single(await FindAsync(Compile(use, extension)));
        Assert.Equal((RuleIds.CapturedCall, DiagnosticSeverity.Error), (found.Id, found.Severity));
        Assert.Contains("in place of 'Own.", found.GetMessage(null), StringComparison.Ordinal);
    }

    [Theory, AllCases]
    [InlineData("set.Contains(\"a\")", "")]
    [InlineData("set.Contains(\"a\")", "public static bool Contains<T>(this IEnumerable<T> items, T item) => true;")]
    [InlineData("set.Add(\"a\")", "public static int Add<T>(this IEnumerable<T> items, T item) => 0;")]
    [InlineData("set.Count", "extension<T>(IEnumerable<T> items) { public int Count => 0; }")]
    [InlineData("set.Count()", "extension<T>(GSet<T> set) { public int Count => 0; }")]
    [InlineData("text.ToString()", "public static string ToString(this object any, string format = \"\") => format;")]
    [InlineData("set.Merge(set)", "public static T Merge<T>(this T one, T other) => one;")]
    [InlineData("title.GetValueOrDefault(\"\")", "public static T GetValueOrDefault<T>(this object any, T other) => other;")]
    [InlineData("store.State", "extension(object any) { public object State => any; }")]
    public async Task An_extension_of_many_types_is_not_reported(string use, string extension) =>
        Assert.Empty(await FindAsync(Compile(use, extension)));

    [Theory, AllCases]
    [InlineData("public static object Add(this GSet<string> set, params string[] tags) => set.Add(tags[0]);")]
    [InlineData("public static object Add(this GSet<string> set, object tag) => set.Add($\"{tag}\");")]
    [InlineData("public static object Add(this GSet<string> set, string tag, bool trims = false) => set.Add(trims ? tag.Trim() : tag);")]
    [InlineData("public static object Add(this GSet<string> set, string tag, string other) => set.Add(tag + other);")]
    [InlineData("public static object Add(this GSet<int> set, string tag) => set.Add(tag.Length);")]
    public async Task An_overload_that_calls_the_member_is_not_reported(string extension) =>
        Assert.Empty(await FindAsync(Compile("set.Add(\"a\")", extension)));

    [Theory, AllCases]
    [InlineData("map.Set(1, 1, context)", "public static int Set(this LWWMap<int, int> map, int key, int value, ReplayContext c) => 1;", 1)]
    [InlineData("title.Set(\"\", context)", "public static int Set(this LWWRegister<string> r, object v, object c, int n = 0) => 1;", 1)]
    [InlineData("map.Set(1, 1, context)", "public static int Set<T>(this T map, params object[] all) => 1;", 1)]
    [InlineData("map.Set(1, 1, context.Stamp)", "public static int Set<T>(this T map, params object[] all) => 1;", 0)]
    [InlineData("map.Set(1, 1, context)", "public static int Set(this LWWMap<int, int> map, string key, int v, ReplayContext c) => 1;", 0)]
    [InlineData("map.GetValueOrDefault(1)", "public static T GetValueOrDefault<T>(this object all, T key) => key;", 1)]
    [InlineData("map.Keys", "extension(object any) { public int Keys => 1; }", 1)]
    [InlineData("counts.Update(1, one => one.Increment(context))", OwnUpdate, 1)]
    public async Task Beside_a_shorthand_each_extension_that_accepts_the_call_is_reported(string use, string extension, int findings)
    {
        var program = Compile(use, extension, $"LWWMap<int, int> map, ORMap<int, PNCounter> counts, {Parameters}");
        Assert.Equal(findings, (await FindAsync(program)).Count);
    }

    [Theory, AllCases]
    [InlineData("", 1)]
    [InlineData("[System.CodeDom.Compiler.GeneratedCode(\"Other\", \"1\")]", 1)]
    [InlineData("[System.CodeDom.Compiler.GeneratedCode(\"Scuttlegen.Generators\", \"0.1\")]", 0)]
    public async Task Beside_a_member_of_a_store_each_extension_is_reported_unless_we_generated_it(string mark, int findings)
    {
        string[] names = ["Dispatch", "CanDispatch", "TryDispatch", "TryDispatchAsync", "Save", "SaveIfUnchanged", "Join", "WatchAsync"];
        var members = names.Select(static name => $"public int {name}(int action) => 0;");
        var extensions = names.Select(static name => $"public static int {name}(this object store, long action) => 1;");
        var stores = Package("Scuttlegen.Sample", $"namespace Sample; public class Store {{ {string.Concat(members)} }}");
        var helpers = Package("Helpers", $"{mark} public static class Helpers {{ {string.Concat(extensions)} }}");

        var program = Compile(string.Join(" + ", names.Select(static name => $"store.{name}(1)")), "", "Sample.Store store");
        Assert.Equal(findings * names.Length, (await FindAsync(program.AddReferences(stores, helpers))).Count);
    }

    [Theory, AllCases]
    [InlineData("Helpers", 1)]
    [InlineData("System.Helpers", 0)]
    [InlineData("Scuttlegen.Helpers", 0)]
    public async Task An_extension_of_a_library_is_reported_unless_it_is_of_DotNet_or_Scuttlegen(string assembly, int findings)
    {
        var library = Package(assembly, $"using Scuttlegen.Crdt; public static class Tags {{ {OwnAdd} }}");
        Assert.Equal(findings, (await FindAsync(Compile("set.Add(\"a\")", "").AddReferences(library))).Count);
    }

    [Theory, AllCases]
    [InlineData("set.Contains(\"A\")", "public static bool Contains(this GSet<string> set, string tag) => true;", "Contains", "True")]
    [InlineData("set.Contains(\"A\")", "extension(GSet<string> set) { public bool Contains(string tag) => true; }", "Contains", "True")]
    [InlineData("set.Count", "extension(GSet<string> set) { public int Count => 7; }", "get_Count", "7")]
    public async Task The_fix_calls_the_extension(string use, string extension, string method, string result)
    {
        var program = new Application([("App.cs", $$"""
            using System.Threading.Tasks;
            using Scuttlegen.Crdt;
            static class Own { {{extension}} }
            static class Run
            {
                static object Ask(GSet<string> set) => {{use}};
                public static Task<string> Go() => Task.FromResult($"{Ask(GSet<string>.Empty)}");
            }
            """)]);

        Assert.Equal($"Call 'Own.{method}'", Assert.Single(await program.OffersAsync(RuleIds.CapturedCall)).Title);
        await program.AssertFixGivesAsync(RuleIds.CapturedCall, result);
    }

    private static PortableExecutableReference Package(string name, string source) =>
        MetadataReference.CreateFromImage(LibraryFolder.Emit(LibraryFolder.Library(name, source), isReferenceAssembly: true));

    private static CSharpCompilation Compile(string use, string extension, string parameters = Parameters) =>
        Programs.Compile(("App.cs", $$"""
            using Scuttlegen.Crdt;
            static class Own { {{extension}} }
            static class User { static object? Use({{parameters}}) => {{use}}; }
            """));

    private static async Task<List<Diagnostic>> FindAsync(CSharpCompilation program)
    {
        Assert.Empty(Analysis.OfCompiledProgram(program.GetDiagnostics(TestContext.Current.CancellationToken)));
        return [.. await Analysis.RunAsync(program, analyzers: [new Usage.CapturedCallRule()])];
    }
}
