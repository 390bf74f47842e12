using System.Collections;
using System.Reflection;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Generators.Tests.Projects;

/// <summary>An action or a state, written and read as a store does that.</summary>
/// <param name="Written">What the public members of the value show.</param>
/// <param name="Read">What those of its copy show.</param>
/// <param name="Bytes">Its bytes.</param>
/// <param name="Loss">The loss that the runtime has found.</param>
internal sealed record RoundTrip(string Written, string Read, string Bytes, string? Loss)
{
    private const BindingFlags Shown = BindingFlags.Public | BindingFlags.Instance;

    public bool IsWhole => Written == Read;

    public static RoundTrip Of(TwoProjects build, string space = "", string method = "Make")
    {
        var store = build.Application.GetType(space + "TheStore", throwOnError: true)!;
        return (RoundTrip)typeof(RoundTrip).GetMethod(nameof(Run), BindingFlags.NonPublic | BindingFlags.Static)!
            .MakeGenericMethod(store, store.BaseType!.GenericTypeArguments[0])
            .Invoke(null, [build.Call<object>(method, space + "Program")])!;
    }

    private static RoundTrip Run<TStore, TState>(object value)
        where TStore : ITableSource<TState>
    {
        var (table, written) = (TStore.CreateTable(), Show(value));
        if (value is TState state)
        {
            var writer = new CborWriter(new byte[4096]) { IsCompact = true };
            table.WriteState(state, ref writer);
            var saved = new CborReader(writer.Written) { IsCompact = true };
            new SavedState<TState>(state, new(default, [], [], 0, 0)).ToBytes(table, default, out var loss);
            return new(written, Show(table.ReadState(ref saved)), Convert.ToHexString(writer.Written), loss);
        }

        var kind = table.KindOf((IGossipAction)value);
        var (payload, lost) = Encode(table, kind, value);
        var reader = new CborReader(payload);
        var read = Show(table.Read(kind, ref reader));
        Assert.False(read != written && table.RoundTripsExactly(kind), $"The author reduces {written}, and others {read}.");
        return new(written, read, Convert.ToHexString(payload), lost);
    }

    /// <summary>The bytes of an action, also if a store refuses to log them.</summary>
    private static (byte[] Payload, string? Loss) Encode<TState>(ReplayTable<TState> table, int kind, object action)
    {
        var encoder = new ActionEncoder<TState>(table);
        try
        {
            return (encoder.EncodeNew(kind, action).ToArray(), null);
        }
        catch (ActionRefusedException refused) when (refused.Message.Contains("would lose data", StringComparison.Ordinal))
        {
            return (encoder.Encode(kind, action).ToArray(), refused.Message);
        }
    }

    public static string Show(object? value) => value switch
    {
        null or string or IFormattable => $"{value}",
        IEnumerable items => $"[{string.Join(", ", items.Cast<object?>().Select(Show))}]",
        _ => Show(value.GetType().GetProperties(Shown).Select(property => $"{property.Name} = {Show(property.GetValue(value))}")
            .Concat(value.GetType().GetFields(Shown).Select(field => $"{field.Name} = {Show(field.GetValue(value))}"))),
    };
}
