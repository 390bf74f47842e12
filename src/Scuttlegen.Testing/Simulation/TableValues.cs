using System.ComponentModel.DataAnnotations;
using System.Reflection;
using Scuttlegen.Tables;
using static Scuttlegen.Testing.RandomValues;

namespace Scuttlegen.Testing;

/// <summary>Makes up tables and patches from random rows, and writes patches as C#.</summary>
internal static class TableValues
{
    public static bool IsTable(Type type) => Is(type, typeof(Table<,>));

    public static bool IsPatch(Type type) => Is(type, typeof(Patch<>));

    public static bool IsEdit(Type type) =>
        Is(type, typeof(RowAdded<>)) || Is(type, typeof(RowPatched<,>)) || Is(type, typeof(RowRemoved<,>));

    public static Maker MakerOf(Type type, Maker? makeRow) => (Maker)Call(IsTable(type) ? nameof(Tables) : nameof(Patches), type, makeRow)!;

    /// <summary>A new row begins with empty CRDTs, and the store refuses it if it sets a member that is not editable.</summary>
    /// <returns><see langword="null"/> if the member may have any value, or if the type is no row.</returns>
    public static Maker? FindInitialValue(Type row, string name)
    {
        if (!row.IsDefined(typeof(RowAttribute)) || row.GetProperty(name) is not { PropertyType: var type } member) return null;
        var isCrdt = type.GetInterfaces().Any(static contract => Is(contract, typeof(Crdt.ICrdt<>)));
        var isFixed = member.GetCustomAttribute<EditableAttribute>() is { AllowEdit: false, AllowInitialValue: false };
        if (!isCrdt && !isFixed) return null;
        var parameter = DataMembers.ConstructorOf(row)?.GetParameters().FirstOrDefault(known => known.Name == name);

        // Reflection passes null as the default of a value type.
        var value = parameter is { HasDefaultValue: true } ? parameter.DefaultValue
            : new NullabilityInfoContext().Create(member).WriteState == NullabilityState.Nullable ? null
            : type.GetProperty("Empty")?.GetValue(null) ?? type.GetField("Empty")?.GetValue(null);
        return (_, _) => value;
    }

    /// <returns><see langword="null"/> if a value has no short expression.</returns>
    public static string? TryWritePatch(object patch) => (string?)Call(nameof(Write), patch.GetType(), patch);

    private static bool Is(Type type, Type definition) => type.IsGenericType && type.GetGenericTypeDefinition() == definition;

    private static object? Call(string method, Type type, object? argument) => typeof(TableValues)
        .GetMethod(method, BindingFlags.Static | BindingFlags.NonPublic)!.MakeGenericMethod(type.GenericTypeArguments)
        .Invoke(null, [argument]);

    private static Maker Tables<TKey, TRow>(Maker? makeRow)
        where TKey : notnull
        where TRow : class, IRow<TRow> => (random, known) => Enumerable.Range(0, makeRow is null ? 0 : random.Next(4))
            .Aggregate(Table<TKey, TRow>.Empty, (table, _) => table.Set((TRow)makeRow!(random, known)!));

    private static Maker Patches<TRow>(Maker? makeRow)
        where TRow : class, IRow<TRow> => (random, known) =>
        {
            string[] members = [.. Patch<TRow>.EditableMembers];
            if (members.Length == 0 || makeRow?.Invoke(random, known) is not { } row) return Patch<TRow>.Empty;
            return random.GetItems(members, 2)
                .Aggregate(Patch<TRow>.Empty, (patch, member) => patch.With(member, typeof(TRow).GetProperty(member)!.GetValue(row)));
        };

    private static string? Write<TRow>(Patch<TRow> patch)
        where TRow : class, IRow<TRow>
    {
        var code = Text.NameOf(patch.GetType()) + ".Empty";
        foreach (var (member, value) in patch.Values)
        {
            if (CSharpLiteral.TryWrite(value) is not { } written) return null;

            // The parameter is an object, so a number or a collection expression needs its type.
            if (value is not (null or string or int or bool or decimal or Enum)) written = $"({Text.NameOf(value.GetType())})({written})";
            code += $".With(\"{member}\", {written})";
        }

        return code;
    }
}
