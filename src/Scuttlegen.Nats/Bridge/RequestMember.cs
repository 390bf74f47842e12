using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Scuttlegen.Nats.Bridge;

/// <summary>A property or field of a type in a request.</summary>
internal sealed class RequestMember(JsonTypeInfo owner, JsonPropertyInfo property)
{
    private readonly Lazy<JsonTypeInfo?> _type = new(() => FindType(owner, property));

    public string JsonName => property.Name;

    public string Name { get; } = (property.AttributeProvider as MemberInfo)?.Name ?? property.Name;

    /// <summary>Reads and writes the member's values. A context may lack the type of an ignored member.</summary>
    public JsonTypeInfo? Type => _type.Value;

    public NullabilityInfo? Nullability { get; } = property.AttributeProvider switch
    {
        PropertyInfo declared => new NullabilityInfoContext().Create(declared),
        FieldInfo declared => new NullabilityInfoContext().Create(declared),
        _ => null,
    };

    public bool IsNullable => property.IsGetNullable;

    public bool IsIgnored { get; } = property is { Get: null, Set: null } || IsIgnoredWhenReading(property);

    public bool IsSettable => !IsIgnored && (property.Set is not null || property.AssociatedParameter is not null);

    public bool IsRead => IsSettable || IsPopulated;

    /// <summary>Whether the property has a setter, even a private one.</summary>
    public bool HasSetter => property.AttributeProvider is PropertyInfo { CanWrite: true };

    public bool IsParameter => property.AssociatedParameter is { IsMemberInitializer: false };

    public bool IsInit { get; } = property.AssociatedParameter?.IsMemberInitializer ?? HasInitAccessor(property);

    /// <summary>Whether JSON is asked to fill the object or collection that the member already holds.</summary>
    public bool IsPopulated =>
        !IsIgnored && Creation == JsonObjectCreationHandling.Populate && Type is { Kind: not JsonTypeInfoKind.None };

    /// <summary>Whether the declaration shows that the member stores its value.</summary>
    public bool HasStorage { get; } = property.AttributeProvider switch
    {
        PropertyInfo { CanWrite: false, GetMethod: { } getter } => getter.IsDefined(typeof(CompilerGeneratedAttribute)),
        PropertyInfo or FieldInfo => true,
        _ => false,
    };

    private JsonObjectCreationHandling Creation =>
        property.ObjectCreationHandling ?? owner.PreferredPropertyObjectCreationHandling ?? owner.Options.PreferredObjectCreationHandling;

    public bool Matches(ParameterInfo parameter) =>
        parameter.ParameterType == property.PropertyType && Name.Equals(parameter.Name, StringComparison.OrdinalIgnoreCase);

    public object? GetValue(object instance) => property switch
    {
        { Get: { } get } => get(instance),
        { AttributeProvider: PropertyInfo { CanRead: true } declared } => declared.GetValue(instance),
        { AttributeProvider: FieldInfo declared } => declared.GetValue(instance),
        _ => null,
    };

    /// <summary>Whether the member has the value that was sent.</summary>
    public bool Holds(object instance, JsonNode? sent)
    {
        var value = GetValue(instance);
        if (value is null || Type is null) return sent is null;
        var held = JsonSerializer.SerializeToNode(value, Type);
        if (JsonNode.DeepEquals(held, sent)) return true;

        // Some languages send an empty list as null.
        if (sent is null) return held is JsonArray { Count: 0 };

        // One value can have several spellings, such as 5 and "5".
        return JsonNode.DeepEquals(held, JsonSerializer.SerializeToNode(sent.Deserialize(Type), Type));
    }

    public override string ToString() => $"{owner.Type.Name}.{Name}";

    private static bool IsIgnoredWhenReading(JsonPropertyInfo property) =>
        property.AttributeProvider is MemberInfo declared
        && declared.GetCustomAttribute<JsonIgnoreAttribute>() is { Condition: JsonIgnoreCondition.WhenReading };

    private static bool HasInitAccessor(JsonPropertyInfo property) =>
        property.AttributeProvider is PropertyInfo { SetMethod: { } setter }
        && setter.ReturnParameter.GetRequiredCustomModifiers().Any(static modifier => modifier.Name == nameof(IsExternalInit));

    private static JsonTypeInfo? FindType(JsonTypeInfo owner, JsonPropertyInfo property)
    {
        var options = owner.Options;
        var numbers = property.NumberHandling ?? owner.NumberHandling ?? options.NumberHandling;
        if (property.CustomConverter is not null || (numbers != options.NumberHandling && IsOfScalars(property.PropertyType)))
        {
            options = new JsonSerializerOptions(options) { NumberHandling = numbers };
            if (property.CustomConverter is { } converter) options.Converters.Insert(0, converter);
            options.MakeReadOnly();
        }

        return options.TryGetTypeInfo(property.PropertyType, out var found) ? found : null;

        // An attribute for numbers does not reach into nested objects.
        bool IsOfScalars(Type type) =>
            owner.Options.TryGetTypeInfo(type, out var info)
            && owner.Options.GetTypeInfo(info.ElementType ?? type).Kind == JsonTypeInfoKind.None;
    }
}
