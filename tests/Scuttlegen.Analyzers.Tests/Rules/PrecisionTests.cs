using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Identity;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.Extensions.Logging;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>Harmless code beside similar code that diverges. Each line is the body of a method of its own.</summary>
public sealed class PrecisionTests
{
    private const string Helpers = """
        global using System.Collections.Frozen;
        global using System.Collections.Immutable;
        global using System.Diagnostics;
        global using Microsoft.AspNetCore.Http;
        global using Microsoft.AspNetCore.Identity;
        global using Microsoft.Extensions.Logging;
        global using Microsoft.Extensions.Logging.Abstractions;
        public sealed class Counter { public int Last; public int Next() => ++Last; }
        public static partial class Cases
        {
            public static ILogger Log = null!;
            public static readonly Random Dice = new(1);
            public static int Sides = 6;
            static T Any<T>() => default!;
            static int Step(ref int count) => count++;
            static double Share(double value) => Math.Clamp(value, 0, 1);
            static double Loop(double value) => Loop(value);
        }
        """;

    private const string Parameters =
        "ImmutableHashSet<string> set, ImmutableDictionary<string, int> map, ImmutableArray<string> names, double d, decimal m, int n";

    [Fact]
    public Task A_selector_over_a_set_must_not_see_its_earlier_runs() => CheckAsync("""
        set.ToImmutableDictionary(x => x, x => n++); // SCUT1008
        map.ToFrozenDictionary(x => x.Key, x => n += x.Value); // SCUT1008
        set.ToList().ToDictionary(x => ++n); // SCUT1008
        set.ToDictionary(x => x, x => { n++; return n; }); // SCUT1008
        set.ToDictionary(x => x, x => { var old = n; n = n + 1; return old; }); // SCUT1008
        set.ToDictionary(x => x, x => Step(ref n)); // SCUT1008
        int Next() => n++; set.ToDictionary(x => x, x => Next()); // SCUT1008
        var i = 0; int Next(string x) => i++; set.ToDictionary(x => x, Next); // SCUT1008
        Func<string, int> next = x => n++; set.ToDictionary(x => x, next); // SCUT1008
        var c = new Counter(); set.ToDictionary(x => x, x => c.Next()); // SCUT1008
        var c = new Counter(); set.ToDictionary(x => x, x => c.Last++); // SCUT1008
        var c = new int[1]; set.ToDictionary(x => x, x => c[0]++); // SCUT1008
        var free = new Queue<string>(names); set.ToDictionary(x => x, x => free.Dequeue()); // SCUT1008
        var seen = new HashSet<string>(); set.ToDictionary(x => x, x => { seen.Add(x); return seen.Count; }); // SCUT1008
        void Seat(IEnumerable<string> all) { var i = 0; all.ToDictionary(x => i++); } Seat(set.ToList()); // SCUT1008
        set.ToDictionary(x => x, x => 1 + n++); // SCUT1008
        names.ToDictionary(x => x, x => n++);
        set.Order(StringComparer.Ordinal).ToDictionary(x => x, x => n++);
        set.ToDictionary(x => x, x => { n++; n += x.Length; return 0; });
        set.ToDictionary(x => x, x => { if (x.Length > n) n = x.Length; return 0; });
        set.ToDictionary(x => x, x => { var i = 0; return names.Select(y => i++).ToList(); });
        set.ToDictionary(x => x, x => { var c = new Counter(); return c.Next(); });
        var seen = new HashSet<string>(); set.Count(x => seen.Add(x));
        var text = new System.Text.StringBuilder(); set.ToDictionary(x => text.Clear().Append(x).ToString());
        """);

    [Fact]
    public Task Searches_and_copies_of_texts_need_a_comparer() => CheckAsync("""
        names.BinarySearch("a"); // SCUT1006
        names.AsSpan().BinarySearch("a"); // SCUT1006
        names.AsSpan().SequenceCompareTo(names.AsSpan()); // SCUT1006
        Any<ImmutableSortedSet<string>>().ToImmutableSortedSet(); // SCUT1006
        System.Collections.StructuralComparisons.StructuralComparer.Compare(names, names); // SCUT1006
        Nullable.Compare<(string, int)>(("a", 1), ("b", 1)); // SCUT1006
        int Find<T>(ImmutableArray<T> all, T one) => all.BinarySearch(one); Find(names, "a"); // SCUT1006
        new int[2].AsSpan().Sort(new string[2].AsSpan()); // SCUT1009
        names.BinarySearch("a", StringComparer.Ordinal);
        names.AsSpan().BinarySearch("a", StringComparer.Ordinal);
        "a".AsSpan().SequenceCompareTo("b");
        ImmutableArray.Create(1).BinarySearch(n);
        ImmutableSortedSet.CreateBuilder<string>(StringComparer.Ordinal).ToImmutableSortedSet();
        """);

    [Fact]
    public Task A_filter_by_unique_keys_keeps_the_same_entries_in_any_order() => CheckAsync("""
        map.ExceptBy(names, x => x.Key).ToImmutableDictionary();
        map.Where(x => x.Value > 0).IntersectBy(set, x => x.Key, StringComparer.Ordinal).ToImmutableDictionary();
        map.UnionBy(map, x => x.Key).ToImmutableDictionary();
        map.Keys.ExceptBy(names, x => x).ToHashSet();
        names.ExceptBy(map.Keys, x => x.Trim()).First();
        names.Except(set).First();
        map.ExceptBy(names, x => x.Key).First(); // SCUT1008
        map.ExceptBy([1], x => x.Value).ToImmutableDictionary(); // SCUT1008
        map.ExceptBy(names, x => x.Key, StringComparer.OrdinalIgnoreCase).ToImmutableDictionary(); // SCUT1008
        map.Select(x => KeyValuePair.Create(x.Value, x.Key)).DistinctBy(x => x.Key).ToImmutableDictionary(); // SCUT1008
        """);

    [Fact]
    public Task Numbers_that_fit_or_are_whole_convert_alike_on_every_runtime() => CheckAsync("""
        var share = n <= 0 ? 0.0 : Math.Clamp(d / n, 0, 1); _ = (byte)(share * 255);
        d = Math.Clamp(d, 0, 1); _ = (byte)((1 - d) * 255 + 0.5);
        _ = (byte)Math.Min(255, Math.Max(0, d));
        _ = (byte)(d < 0 ? 0 : d > 255 ? 255 : d);
        _ = (byte)Math.Round(Share(d) * 255);
        _ = (byte)(Math.Clamp(n, 0, 100) * 2.55f);
        _ = (byte)(Any<byte>() * 0.5);
        double whole = n; _ = (decimal)whole + new decimal(whole) + Convert.ToDecimal(whole * 2); Math.Round(whole, 2);
        _ = (decimal)Math.Floor(d); _ = (double)Math.Round(m);
        _ = (byte)(Share(d) * 256); // SCUT1020
        _ = (byte)Math.Min(255, d); // SCUT1020
        _ = (byte)(1 / Share(d)); // SCUT1020
        _ = (byte)Loop(d); // SCUT1020
        _ = (byte)(d > 0 || d < 255 ? d : 0); // SCUT1020
        var share = Share(d); share += d; _ = (byte)share; // SCUT1020
        if (n > 0) d = Share(d); _ = (byte)d; // SCUT1020
        _ = (decimal)Share(d); // SCUT1020
        _ = (decimal)(float)n; // SCUT1020
        _ = (decimal)(Math.Floor(d) / 10); // SCUT1020
        """);

    [Fact]
    public Task Plain_data_in_a_namespace_for_input_and_output_is_pure() => CheckAsync("""
        _ = Any<IdentityUser>().Id + Any<IdentityRole>().Name + new PathString("/a").Value;
        _ = new PasswordOptions { RequiredLength = n }.RequireDigit;
        _ = new IdentityUser { Id = "a" };
        ILogger log = NullLogger.Instance; log.LogInformation("a"); NullLogger<Counter>.Instance.LogError("b");
        _ = new IdentityUser(); // SCUT1002
        Any<ILogger>().LogInformation("a"); // SCUT1003
        _ = Any<HttpContext>().User; // SCUT1003
        Any<UserManager<IdentityUser>>().FindByIdAsync("a"); // SCUT1003
        _ = new System.Net.Sockets.TcpClient(); // SCUT1003
        """);

    [Fact]
    public Task A_build_gives_one_warning_for_one_cause() => CheckAsync("""
        Log.LogInformation("a"); // SCUT1003
        Log?.LogInformation("a"); // SCUT1003
        DateTimeOffset now = DateTime.Now; // SCUT1001
        DateTime.Now.ToUniversalTime(); // SCUT1001
        var watch = Stopwatch.StartNew(); watch.Stop(); _ = watch.Elapsed; // SCUT1001
        var task = Task.Run(() => 1); task.Wait(); // SCUT1011
        Activator.CreateInstance(Type.GetType("a")!); // SCUT1014
        var i = 0; set.Select(x => (x, i++)).First(); // SCUT1008
        set.Select(x => n += x.Length).First(); // SCUT1008
        Dice.Next(Sides); // SCUT1002 // SCUT2004
        DateTime.UtcNow.ToLocalTime(); // SCUT1001 // SCUT1004
        """);

    [Fact]
    public async Task A_suppressed_cause_hides_no_other_finding()
    {
        var found = await Analysis.BuildAsync(Compile("Log.LogError(\"a\");", "#pragma warning disable SCUT1003\n"));
        Assert.Equal(RuleIds.StaticRead, Assert.Single(found).Id);
    }

    private static async Task CheckAsync(string lines)
    {
        var found = await Analysis.BuildAsync(Compile(lines));
        Analysis.AssertMarked(lines, [.. found.Where(static one => one.Severity >= DiagnosticSeverity.Warning)]);
    }

    private static CSharpCompilation Compile(string lines, string head = "")
    {
        var methods = lines.Split('\n')
            .Select(static (line, index) => $"[Deterministic] static void Line{index + 1}({Parameters}) {{ {line.Split("//")[0]} }}");
        Type[] used = [typeof(IdentityUser), typeof(PasswordOptions), typeof(PathString), typeof(ILogger)];
        return Programs.Compile(("Helpers.cs", Helpers), ("Test.cs", $"{head}partial class Cases {{ {string.Join('\n', methods)} }}"))
            .AddReferences(used.Select(static type => MetadataReference.CreateFromFile(type.Assembly.Location)));
    }
}
