namespace Scuttlegen.Generators.Tests.Values;

/// <summary>A random immutable type, and the code that makes a different value of it for each number <c>n</c>.</summary>
internal sealed record RandomValue(string Type, string Make, string Declarations = "")
{
    private static readonly RandomValue[] Leaves =
    [
        new("int", "n - 2"),
        new("int?", "(int?)(n - 2)"),
        new("string", "new string('é', n)"),
        new("decimal", "n / 4m"),
        new("DayOfWeek", "(DayOfWeek)n"),
        new("DateTime", "new DateTime(2020, 1, 1 + n)"),
        new("Version", "new Version(1, n)"),
        new("System.Numerics.BigInteger", "-System.Numerics.BigInteger.Pow(2, 70 + n)"),
    ];

    // '#' stands for the name of the new type, '$' for the inner type, and '@' for the inner value.
    private static readonly RandomValue[] Wrappers =
    [
        new("#", "new #(@, null)", "public sealed record #($ A, string? B);"),
        new("#", "new #(1) { A = @ }", "public record #(int B) { public required $ A { get; init; } public int Twice => 2 * B; }"),
        new("#", "new #(@)", "public readonly record struct #($ Value);"),
        new("#", "new #(@)", "public readonly struct #($ a) { public $ A { get; } = a; public readonly int B = 7; }"),
        new("#", "new #(@)", "public sealed class # { public #($ a) { A = a; } public $ A { get; } }"),
        new("#", "new #(@, new(@, null))", "public sealed record #($ A, #? Next);"),
        new("#<$>", "new #<$>(@)", "public sealed record #<T>(T A);"),
        new("#", "n == 0 ? (#)new #None() : new #Some(@)",
            "[GossipUnion(typeof(#None), typeof(#Some))] public abstract record #; "
            + "public sealed record #None : #; public sealed record #Some($ A) : #;"),
        new("($ First, bool Second)", "(@, true)"),
        new("ImmutableArray<$>", "ImmutableArray.Create<$>(@, @)"),
        new("ImmutableList<$>", "ImmutableList<$>.Empty.Add(@)"),
        new("ImmutableHashSet<$>", "ImmutableHashSet<$>.Empty.Add(@)"),
        new("ImmutableDictionary<string, $>", "ImmutableDictionary<string, $>.Empty.Add(\"b\", @).Add(\"aa\", @)"),
        new("GSet<$>", "GSet<$>.Empty.Add(@).Value"),
    ];

    public static RandomValue Next(Random random, string name)
    {
        var value = Leaves[random.Next(Leaves.Length)];
        for (var depth = random.Next(4); depth > 0; depth--) value = Wrappers[random.Next(Wrappers.Length)].Around(value, name + depth);
        return value;
    }

    private RandomValue Around(RandomValue inner, string name)
    {
        return new(Fill(Type), Fill(Make), inner.Declarations + "\n" + Fill(Declarations));

        string Fill(string text) => text.Replace("#", name, StringComparison.Ordinal)
            .Replace("$", inner.Type, StringComparison.Ordinal).Replace("@", $"({inner.Make})", StringComparison.Ordinal);
    }
}
