using System.Collections;

namespace Scuttlegen.Testing;

/// <summary>The simple values in a state, by type, such as the ids of its items. Random actions refer to them.</summary>
internal sealed class StateValues(object? state)
{
    // Enough for the states of small networks. A type whose members contain one another for ever must end, too.
    private const int MaxVisits = 2000;

    private readonly Dictionary<Type, List<object>> _values = [];
    private int _visits;
    private bool _isRead;

    /// <summary>Gives the value for a member that is prepared from a CRDT.</summary>
    public Func<PreparedMember, object> Prepare { get; set; } = static member => member.Neutral();

    public IReadOnlyList<object> Of(Type type)
    {
        if (!_isRead) Read(state);
        _isRead = true;
        return _values.GetValueOrDefault(type) ?? [];
    }

    private void Read(object? value)
    {
        if (value is null || ++_visits > MaxVisits) return;
        var type = value.GetType();
        if (DataMembers.IsScalar(type))
        {
            if (!_values.TryGetValue(type, out var known)) _values[type] = known = [];
            if (!known.Contains(value)) known.Add(value);
            return;
        }

        if (value is IEnumerable items)
        {
            foreach (var item in items) Read(item);
            return;
        }

        // The pairs of dictionaries have no setters.
        if (type.IsGenericType && type.GetGenericTypeDefinition() == typeof(KeyValuePair<,>))
        {
            Read(type.GetProperty(nameof(KeyValuePair<,>.Key))!.GetValue(value));
            Read(type.GetProperty(nameof(KeyValuePair<,>.Value))!.GetValue(value));
            return;
        }

        foreach (var member in DataMembers.Of(type)) Read(member.GetValue(value));
    }
}
