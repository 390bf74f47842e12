using System.Collections.Immutable;
using Scuttlegen.Analyzers.Libraries.Metadata;

namespace Scuttlegen.Analyzers.Libraries.Objects;

/// <summary>The objects of one call, and what their fields hold at the current instruction. Variables are fields, too.</summary>
internal sealed class Heap
{
    private const int MaxPath = 7;

    private readonly Dictionary<(ObjectKind, IlObject?, object), IlObject> _objects = [];

    /// <summary>The values that the call has written, by address.</summary>
    public ImmutableDictionary<IlObject, ObjectSet> Written { get; set; } = ImmutableDictionary<IlObject, ObjectSet>.Empty;

    /// <summary>The work so far.</summary>
    public long Steps { get; set; }

    public IlObject Get(ObjectKind kind, IlObject? parent, object key, IlType? type = null)
    {
        Steps++;
        if (!_objects.TryGetValue((kind, parent, key), out var known))
            _objects[(kind, parent, key)] = known = new IlObject(_objects.Count, kind, parent, key) { Type = type ?? IlType.Unknown };
        return known;
    }

    public ObjectSet Create(IlObject site, object key, IlType? type = null) => ObjectSet.Of(Get(ObjectKind.Created, site, key, type));

    public ObjectSet AddressOf(ObjectSet holders, object field, IlType? type = null) =>
        ObjectSet.Of(holders.Select(holder => Get(ObjectKind.Address, holder, field, type)));

    public ObjectSet Read(ObjectSet holders, object field, IlType? type = null) => Load(AddressOf(holders, field, type));

    public void Write(ObjectSet holders, object field, ObjectSet value) => Store(AddressOf(holders, field), value);

    /// <summary>The values behind addresses. Other objects stand for themselves.</summary>
    public ObjectSet Load(ObjectSet addresses) =>
        addresses.Map(one => one.Kind == ObjectKind.Address ? Load(one, Written, null) : ObjectSet.Of(one));

    public void Store(ObjectSet addresses, ObjectSet value, bool replaces = false)
    {
        foreach (var address in addresses.Where(static one => one.Kind == ObjectKind.Address))
        {
            if (address.Parent!.Kind == ObjectKind.Address)
            {
                Write(CopyStructAt(address.Parent), address.Key, value);
                continue;
            }

            var before = Load(address, Written, null);
            var after = replaces || (addresses.Count == 1 && address.IsSingle) ? value : before.Or(value);
            if (before.Count + after.Count > 0)
                Written = Written.SetItem(address, after);
        }
    }

    /// <summary>The values after either of two paths. Returns <paramref name="known"/> itself if this path adds nothing.</summary>
    public ImmutableDictionary<IlObject, ObjectSet> JoinedTo(ImmutableDictionary<IlObject, ObjectSet>? known)
    {
        if (known is null || known == Written)
            return Written;
        var joined = known;
        foreach (var address in Written.Keys.Concat(known.Keys.Where(one => !Written.ContainsKey(one))))
        {
            var before = Load(address, known, null);
            var after = before.Or(Load(address, Written, null));
            if (after != before || !known.ContainsKey(address))
                joined = joined.SetItem(address, after);
        }

        return joined;
    }

    /// <summary>The objects, and all that the call has stored in them.</summary>
    public List<IlObject> Reach(IEnumerable<IlObject> start)
    {
        Steps += Written.Count;
        var held = Written.ToLookup(static pair => pair.Key.Parent!, static pair => pair.Value);
        var seen = new HashSet<IlObject>();
        var found = start.Where(seen.Add).ToList();
        for (var next = 0; next < found.Count; next++)
            found.AddRange(held[found[next]].SelectMany(static value => value).Where(seen.Add));
        return found;
    }

    private ObjectSet Load(IlObject address, ImmutableDictionary<IlObject, ObjectSet> written, HashSet<IlObject>? copies)
    {
        Steps++;
        if (written.TryGetValue(address, out var value))
        {
            Steps += value.Count / 2;
            return value;
        }

        var holder = address.Parent!;
        if (holder.Kind == ObjectKind.Address)
            return Read(StructsAt(holder, written), address.Key, address.Type);
        if (holder.IsCallers)
            return ObjectSet.Of(HeldAt(address));
        if (!written.TryGetValue(Get(ObjectKind.Address, holder, IlField.Original), out var originals) || !(copies ??= []).Add(holder))
            return ObjectSet.None;
        return AddressOf(originals, address.Key, address.Type).Map(one => Load(one, written, copies));
    }

    private ObjectSet StructsAt(IlObject address, ImmutableDictionary<IlObject, ObjectSet> written) =>
        ObjectSet.Of(Load(address, written, null).Where(static one => one.Kind != ObjectKind.Address));

    private IlObject HeldAt(IlObject address)
    {
        var holder = address.Parent!;
        if (holder.Kind == ObjectKind.Inside)
            return holder;
        if (holder.Kind == ObjectKind.Place)
            return Get(ObjectKind.Input, null, holder.Key);

        // A field that comes up again leads through a list or a tree.
        for (var above = holder; above is not null && !address.Key.Equals(IlField.Elements); above = above.Parent)
        {
            if (above.Key.Equals(address.Key))
                return Get(ObjectKind.Inside, above, "");
        }

        return holder.Depth < MaxPath ? Get(ObjectKind.Held, holder, address.Key, address.Type) : Get(ObjectKind.Inside, holder, "");
    }

    /// <summary>A write to a field of a struct must not reach the struct that it was copied from.</summary>
    private ObjectSet CopyStructAt(IlObject address)
    {
        var copy = Create(address, "struct");
        var originals = ObjectSet.Of(StructsAt(address, Written).Except(copy));
        if (originals.Count > 0)
            Write(copy, IlField.Original, originals);
        Store(ObjectSet.Of(address), copy);
        return copy;
    }
}
