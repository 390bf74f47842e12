using System.Collections;

namespace Scuttlegen.Analyzers.Libraries.Objects;

/// <summary>The objects that a value may be. Numbers and strings are none.</summary>
internal sealed class ObjectSet : IEnumerable<IlObject>
{
    public static readonly ObjectSet None = new([]);

    private readonly IlObject[] _items;

    private ObjectSet(IlObject[] items) => _items = items;

    public int Count => _items.Length;

    public static ObjectSet Of(IlObject one) => new([one]);

    public static ObjectSet Of(IEnumerable<IlObject> objects) => new([.. objects.Distinct()]);

    /// <summary>The union. It is this very set if the other adds nothing.</summary>
    public ObjectSet Or(ObjectSet other)
    {
        if (other == this || other.Count == 0)
            return this;
        var both = Count == 0 ? other : Of(_items.Concat(other._items));
        return both.Count == Count ? this : both;
    }

    public ObjectSet Map(Func<IlObject, ObjectSet> map) => _items.Aggregate(None, (all, one) => all.Or(map(one)));

    public IEnumerator<IlObject> GetEnumerator() => _items.AsEnumerable().GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
