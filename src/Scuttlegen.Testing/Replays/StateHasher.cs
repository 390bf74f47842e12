using System.Collections;
using System.Runtime.CompilerServices;

namespace Scuttlegen.Testing;

/// <summary>
/// Hashes states member by member. The titles of all cards share one hash, so a recording does not grow with the state. Only recorded
/// members are read, so an added one changes no hash.
/// </summary>
internal sealed class StateHasher(PairedLayout layout)
{
    private readonly List<MemberHash> _sums = [];
    private readonly List<Dictionary<Type, Reader>> _readers = [];

    /// <summary>Hashes a value. <paramref name="keys"/> is the hash of the keys of all maps around it.</summary>
    private delegate MemberHash Reader(object value, ulong keys);

    /// <summary>How many values were read so far.</summary>
    public long Values { get; private set; }

    /// <returns>A <see cref="MemberHash"/> for each member.</returns>
    public byte[] Hash(object? state)
    {
        _sums.Clear();
        Add(0, state, keys: 0);
        var hashes = new byte[_sums.Count * MemberHash.Size];
        foreach (var (member, sum) in _sums.Index()) sum.Write(hashes, member);
        return hashes;
    }

    private ulong Add(int member, object? value, ulong keys)
    {
        Values++;
        var hash = Read(member, value, keys);
        while (_sums.Count <= member) _sums.Add(default);
        var sum = _sums[member];
        _sums[member] = new MemberHash(sum.Own + ReplayHash.Add(keys, hash.Own), sum.Whole + ReplayHash.Add(keys, hash.Whole));
        return hash.Whole;
    }

    private MemberHash Read(int member, object? value, ulong keys)
    {
        if (value is null) return default;
        if (!RuntimeHelpers.TryEnsureSufficientExecutionStack()) throw CannotCompare(member, "contains itself, or is nested too deeply");
        while (_readers.Count <= member) _readers.Add([]);
        var type = value.GetType();
        if (!_readers[member].TryGetValue(type, out var reader))
        {
            reader = CreateReader(member, type);
            _readers[member].Add(type, reader);
        }

        return reader(value, keys);
    }

    private Reader CreateReader(int member, Type type)
    {
        if (TypeParts.ContentOf(type) is { } content) return (value, keys) => Read(member, content(value), keys);
        var scalar = type.IsEnum ? ScalarHashes.ForEnum(type, layout[member]) : ScalarHashes.For(type);
        if (scalar is not null) return (value, _) => new MemberHash(scalar(value));

        var members = TypeParts.HasMembers(type) ? ForMembers(member, type) : null;
        if (!typeof(IEnumerable).IsAssignableFrom(type)) return members ?? throw CannotCompare(member, $"is a {Text.NameOf(type)}");
        var items = ForItems(member, type);
        if (members is null) return items;
        return (value, keys) =>
        {
            var hash = items(value, keys);
            return hash with { Whole = ReplayHash.Add(hash.Whole, members(value, keys).Whole) };
        };
    }

    private Reader ForMembers(int member, Type type)
    {
        var (index, getters) = layout.Pair(member, type);
        var own = ReplayHash.Add(ReplayHash.Of("type"), (ulong)index);
        return (value, keys) =>
        {
            var whole = own;
            foreach (var getter in getters) whole = ReplayHash.Add(whole, Add(getter.Member, getter.Get(value), keys));
            return new MemberHash(own, whole);
        };
    }

    private Reader ForItems(int member, Type type)
    {
        var isOrdered = TypeParts.IsOrdered(type);
        var unset = TypeParts.UnsetValueOf(type);
        var addItem = ForItem(member, type);
        var seed = ReplayHash.Of("count");
        return (value, keys) =>
        {
            if (Equals(unset, value)) return default;
            var count = 0UL;
            var all = 0UL;
            foreach (var item in (IEnumerable)value)
            {
                all += ReplayHash.Add(isOrdered ? count : 0, addItem(item, keys));
                count++;
            }

            var own = ReplayHash.Add(seed, count);
            return new MemberHash(own, ReplayHash.Add(own, all));
        };
    }

    private Func<object?, ulong, ulong> ForItem(int member, Type collection)
    {
        var items = layout.ItemsOf(member);
        if (TypeParts.EntryOf(collection) is not { } entryType) return (item, keys) => Add(items, item, keys);
        var keysOfMap = layout.KeysOf(member);
        var keyProperty = entryType.GetProperty("Key")!;
        var valueProperty = entryType.GetProperty("Value")!;
        return (entry, keys) =>
        {
            var key = Add(keysOfMap, keyProperty.GetValue(entry), keys);
            return ReplayHash.Add(key, Add(items, valueProperty.GetValue(entry), ReplayHash.Add(keys, key)));
        };
    }

    private InvalidOperationException CannotCompare(int member, string reason) => new(
        $"The state cannot be compared, because its member '{layout.PresentNameOf(member)}' {reason}. "
        + "Keep plain data there, or leave the member out with [field: NonSerialized].");
}
