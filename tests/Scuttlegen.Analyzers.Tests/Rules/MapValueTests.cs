using System.Reflection;
using System.Text.Json;
using Scuttlegen.Crdt;
using Scuttlegen.Symbols;
using Scuttlegen.Testing;
using Scuttlegen.Wire;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>Puts every CRDT of the library into a map, and into a map of maps.</summary>
public sealed class MapValueTests
{
    private static readonly JsonSerializerOptions WholeJson = new() { Converters = { new CrdtJsonConverterFactory() } };

    private const int Seeds = 20, Steps = 12;

    public static TheoryData<Type> Values => [.. CrdtJoinTests.Types.Union(CrdtJoinTests.Types.Select(CrdtJoinTests.MapOf))];

    [Theory]
    [MemberData(nameof(Values))]
    public void The_build_refuses_exactly_the_removals_that_would_throw(Type value)
    {
        var map = CrdtJoinTests.MapOf(value);
        Assert.Equal(CrdtOperation.CanRemove(map), !MapTypes.RefusesRemovals(CrdtJoinTests.SymbolOf(map)));
    }

    [Theory]
    [MemberData(nameof(Values))]
    public void A_map_obeys_the_laws_and_survives_its_bytes_and_JSON(Type value) => Run(nameof(CheckLaws), value);

    [Theory]
    [MemberData(nameof(Values))]
    public void A_value_in_a_map_is_as_it_would_be_alone(Type value) => Run(nameof(CompareWithValueAlone), value);

    private static void Run(string check, Type value)
    {
        var delta = value.GetInterface(typeof(IDeltaCrdt<,>).Name)!.GenericTypeArguments[1];
        var method = typeof(MapValueTests).GetMethod(check, BindingFlags.NonPublic | BindingFlags.Static)!.MakeGenericMethod(value, delta);
        for (var seed = 0; seed < Seeds; seed++)
            method.Invoke(null, BindingFlags.DoNotWrapExceptions, null, [seed], null);
    }

    private static void CheckLaws<T, TDelta>(int seed)
        where T : IDeltaCrdt<T, TDelta>, ICborCodec<T>
        where TDelta : ICrdt<TDelta>
    {
        var random = new Random(seed);
        var authors = new CrdtAuthors(random);
        ORMap<string, T>[] maps = [ORMap<string, T>.Empty, ORMap<string, T>.Empty, ORMap<string, T>.Empty];
        List<ORMap<string, T>.Delta> deltas = [];
        for (var step = 0; step < Steps; step++)
        {
            var author = random.Next(maps.Length);
            var before = maps[author].Merge(maps[random.Next(maps.Length)]);
            var made = (Mutation<ORMap<string, T>, ORMap<string, T>.Delta>)authors.MutateAtRandom(author, before);
            CrdtLaws.CheckMutation(before, made);
            Assert.Equal(made.Value, JsonSerializer.Deserialize<ORMap<string, T>>(JsonSerializer.Serialize(made.Value, WholeJson)));
            maps[author] = made.Value;
            deltas.Add(made.Delta);
        }

        Assert.All(maps, CodecLaws.CheckValue);
        Assert.All(deltas, CodecLaws.CheckValue);
        CodecLaws.CheckDamaged(maps[0], rounds: 20, seed);
        CrdtLaws.CheckValues(maps);
        CrdtLaws.CheckDeltas(ORMap<string, T>.Empty, deltas, seed);
    }

    private static void CompareWithValueAlone<T, TDelta>(int seed)
        where T : IDeltaCrdt<T, TDelta>, ICborCodec<T>
        where TDelta : ICrdt<TDelta>
    {
        var random = new Random(seed);
        var authors = new CrdtAuthors(random);
        var (map, alone) = (ORMap<string, T>.Empty, T.Empty);
        for (var step = 0; step < Steps; step++)
        {
            var made = (Mutation<T, TDelta>)authors.MutateAtRandom(random.Next(3), alone);
            (map, alone) = (map.Update("a", _ => made), made.Value);
            Assert.Equal(alone, map["a"]);
        }
    }
}
