using System.Collections;
using System.Globalization;
using System.Reflection;
using Scuttlegen.Values;

namespace Scuttlegen.Testing;

/// <summary>An action, a state or a part of one, read by reflection. It can be compared with another version of its type.</summary>
/// <param name="value">The object.</param>
/// <param name="skipped">Is called with each member that is not compared, because only one version has it.</param>
/// <param name="depth">How many values lie around this one.</param>
internal sealed class ReflectedValue(object? value, Action<string>? skipped = null, int depth = 0) : Value
{
    // Objects may contain one another for ever. From this depth on, they are compared by Equals.
    private const int MaxDepth = 12;

    private readonly object? _value = value;

    public static ValuePrinter Printer { get; } = new(maxLength: 2000, static text => CSharpLiteral.TryWrite(text)!, isCSharp: true);

    public override ValueForm Form => _value switch
    {
        null => ValueForm.Null,
        string => ValueForm.Text,
        _ when DataMembers.IsScalar(_value.GetType()) => ValueForm.Plain,
        IDictionary => ValueForm.Map,
        IEnumerable => ValueForm.List,
        _ => DataMembers.Shown(_value.GetType()).Length > 0 ? ValueForm.Record : ValueForm.Plain,
    };

    public override string Type => _value is null ? "" : Testing.Text.NameOf(_value.GetType());

    public override string Text => _value switch
    {
        null => "null",
        char => CSharpLiteral.TryWrite(_value)!,
        DateOnly date => date.ToString("O", CultureInfo.InvariantCulture),
        DateTime or DateTimeOffset => ((IFormattable)_value).ToString("yyyy-MM-dd HH:mm:ss.FFFFFFFK", CultureInfo.InvariantCulture),
        IFormattable scalar => scalar.ToString(null, CultureInfo.InvariantCulture),

        // The stamp explains which write has won, and how two registers with one value differ.
        _ when StampOfRegister(_value) is { Time: > 0 } stamp => $"{_value} at {stamp:S}",

        // Anchors say what they hold only to the debugger.
        _ when DataMembers.IsOfLibrary(_value.GetType())
            && _value.GetType().GetProperty("DebuggerDisplay", BindingFlags.NonPublic | BindingFlags.Instance) is { } display =>
            $"{display.GetValue(_value)}",
        _ => $"{_value}",
    };

    public override IEnumerable<Part> Parts => _value switch
    {
        _ when !HasParts => [],
        IDictionary map => map.Keys.Cast<object>().Select((key, index) => ToEntry(index, key, map[key])),
        IEnumerable items => items.Cast<object?>().Select(ToItem),
        _ => DataMembers.Shown(_value!.GetType()).Select(member => ToMember(member.Name, member.GetValue(_value))),
    };

    /// <summary>Prints an object with everything in it. Records themselves print their collections only as types.</summary>
    public static string Print(object? value) => Printer.Print(new ReflectedValue(value));

    public override bool IsSameAs(Value other)
    {
        var old = ((ReflectedValue)other)._value;
        return ReferenceEquals(old, _value) || (!HasPartsLike(old) && TypeVersions.AreEqual(old, _value));
    }

    public override (IEnumerable<Part> Before, IEnumerable<Part> After)? Align(Value before)
    {
        var old = ((ReflectedValue)before)._value;
        if (!HasPartsLike(old)) return null;
        if (old is IDictionary oldMap && _value is IDictionary map) return AlignEntries(oldMap, map);
        if (old is IEnumerable oldItems && _value is IEnumerable items) return (InOrder(oldItems), InOrder(items));
        var members = MemberPairs.Of(old!.GetType(), _value!.GetType());
        foreach (var member in members.Unpaired) skipped?.Invoke(member);
        return (
            members.Pairs.Select(pair => ToMember(pair.Name, pair.Old.GetValue(old))),
            members.Pairs.Select(pair => ToMember(pair.Name, pair.New.GetValue(_value))));
    }

    private static Stamp? StampOfRegister(object value) =>
        value.GetType() is { IsGenericType: true } type && type.GetGenericTypeDefinition() == typeof(Crdt.LWWRegister<>)
            ? (Stamp?)type.GetProperty(nameof(Stamp))!.GetValue(value)
            : null;

    /// <summary>Whether this value and an earlier one are compared part by part.</summary>
    private bool HasPartsLike(object? old)
    {
        if (old is null || _value is null || depth == MaxDepth) return false;
        var (oldType, type) = (old.GetType(), _value.GetType());
        if (DataMembers.IsScalar(oldType) || DataMembers.IsScalar(type)) return false;
        if (old is IEnumerable && _value is IEnumerable) return true;
        if (TypeVersions.AreDifferentCases(oldType, type)) return false;
        var areCopies = oldType != type && !DataMembers.IsOfLibrary(oldType) && !DataMembers.IsOfLibrary(type);
        return areCopies || MemberPairs.Of(oldType, type).Pairs.Count > 0;
    }

    /// <summary>Gives entries with equal keys the same number. A key may have another type in the other version.</summary>
    private (IEnumerable<Part> Before, IEnumerable<Part> After) AlignEntries(IDictionary old, IDictionary map)
    {
        var (before, after, added) = (new List<Part>(), new List<Part>(), map.Keys.Cast<object>().ToList());
        foreach (var (index, key) in old.Keys.Cast<object>().Index())
        {
            before.Add(ToEntry(index, key, old[key]));
            var partner = added is [var first, ..] && first.GetType() == key.GetType()
                ? map.Contains(key) ? key : null
                : added.Find(other => !Change.Between(Inner(key), Inner(other)).Any());
            if (partner is null) continue;
            after.Add(ToEntry(index, key, map[partner]));
            added.Remove(partner);
        }

        return (before, after.Concat(added.Select((key, index) => ToEntry(old.Count + index, key, map[key]))));
    }

    // Equal hash sets may enumerate their items in different orders.
    private IEnumerable<Part> InOrder(IEnumerable items)
    {
        var isSet = items.GetType().GetInterfaces()
            .Any(static type => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ISet<>));
        var all = items.Cast<object?>();
        return (isSet ? all.OrderBy(Print, StringComparer.Ordinal) : all).Select(ToItem);
    }

    private ReflectedValue Inner(object? part) => new(part, skipped, depth + 1);

    private Part ToMember(string name, object? member) => new(name, Inner(member));

    private Part ToItem(object? item, int index) => ToMember(index.ToString(CultureInfo.InvariantCulture), item);

    private Part ToEntry(int number, object key, object? entry) => ToItem(entry, number) with { MapKey = Inner(key) };
}
