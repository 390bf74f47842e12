using System.Text.Json.Serialization.Metadata;

namespace Scuttlegen.Nats.Bridge;

/// <summary>Names the members that hold data and that JSON cannot set, in a type and in all types within it.</summary>
internal sealed class UnsettableMembers
{
    private readonly HashSet<Type> _seen = [];
    private readonly Queue<JsonTypeInfo> _waiting = [];
    private readonly List<string> _names = [];

    public static List<string> Of(JsonTypeInfo root)
    {
        var search = new UnsettableMembers();
        search.Enqueue(root);
        while (search._waiting.TryDequeue(out var type)) search.Visit(type);
        return search._names;
    }

    private void Enqueue(JsonTypeInfo? type)
    {
        if (type is not { Kind: not JsonTypeInfoKind.None }) return;
        if (_seen.Add(type.Type)) _waiting.Enqueue(type);
    }

    private void Visit(JsonTypeInfo type)
    {
        var cases = type.PolymorphismOptions?.DerivedTypes ?? [];
        foreach (var each in cases) Enqueue(type.Options.GetTypeInfo(each.DerivedType));

        var element = Nullable.GetUnderlyingType(type.Type) ?? type.ElementType;
        if (element is not null)
        {
            Enqueue(type.Options.GetTypeInfo(element));
            return;
        }

        if (type.Type.IsAbstract) return;
        var shape = RequestShape.Of(type);
        _names.AddRange(shape.ListUnsettable());
        foreach (var member in shape.Members.Where(static each => each.IsRead)) Enqueue(member.Type);
    }
}
