using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Scuttlegen.Nats.Bridge;

/// <summary>Reads one request, and compares its JSON with its types. It throws if the result would differ from the request.</summary>
internal sealed class RequestReader
{
    private readonly MemberCheck _members = new();

    /// <exception cref="JsonException">The request is malformed.</exception>
    public object Read(byte[] body, JsonTypeInfo type)
    {
        // The checks write members, to compare them with what was sent.
        using var scope = new CrdtJsonScope(CrdtJsonForm.Whole);
        object request;
        try
        {
            request = JsonSerializer.Deserialize(body, type) ?? throw new JsonException("The request is null.");
        }
        catch (NotSupportedException)
        {
            // The check finds a union without its $type. All other causes are the application's.
            Check(Parse(body, type.Options), type, nullability: null);
            throw;
        }

        var json = Parse(body, type.Options);
        Check(json, type, nullability: null);
        return _members.HasAddedDefaults ? json.Deserialize(type)! : request;
    }

    private static JsonNode? Parse(byte[] body, JsonSerializerOptions options) => JsonNode.Parse(body, documentOptions: new()
    {
        AllowDuplicateProperties = false,
        AllowTrailingCommas = options.AllowTrailingCommas,
        CommentHandling = options.ReadCommentHandling,
        MaxDepth = options.MaxDepth,
    });

    private static JsonTypeInfo ChooseCase(JsonObject json, JsonTypeInfo type)
    {
        if (type.PolymorphismOptions is not { } union) return type;
        var cases = union.DerivedTypes.Where(static each => each.TypeDiscriminator is not null).ToList();
        var sent = json[union.TypeDiscriminatorPropertyName]?.ToString();
        foreach (var each in cases)
        {
            if (FormattableString.Invariant($"{each.TypeDiscriminator}") == sent) return type.Options.GetTypeInfo(each.DerivedType);
        }

        if (!type.Type.IsAbstract || cases.Count == 0) return type;
        var names = string.Join(", ", cases.Select(static each => each.TypeDiscriminator));
        throw MalformedValue.At(json, $"needs the member '{union.TypeDiscriminatorPropertyName}', with one of: {names}");
    }

    private static NullabilityInfo? FindNullability(Type element, NullabilityInfo? ofCollection)
    {
        if (ofCollection is null) return null;
        var found = ofCollection.ElementType ?? ofCollection.GenericTypeArguments.LastOrDefault();
        return found?.Type == element ? found : null;
    }

    private void Check(JsonNode? json, JsonTypeInfo? type, NullabilityInfo? nullability)
    {
        if (json is null || type is null) return;
        var plain = Nullable.GetUnderlyingType(type.Type) ?? type.Type;
        if (type.Kind == JsonTypeInfoKind.None)
        {
            ScalarCheck.Check(json, type, plain);
            return;
        }

        type = type.Options.GetTypeInfo(plain);
        var hasReferences = type.Options.ReferenceHandler is not null;
        switch (json)
        {
            case JsonObject reference when hasReferences && reference.ContainsKey("$ref"):
                break;
            case JsonObject members when type.Kind == JsonTypeInfoKind.Object:
                CheckObject(members, type);
                break;
            case JsonObject entries when type.Kind == JsonTypeInfoKind.Dictionary:
                ScalarCheck.CheckKeys(entries, type);
                var values = entries.Where(entry => !hasReferences || entry.Key != "$id").Select(static entry => entry.Value);
                CheckElements(json, values, type, nullability);
                break;
            case JsonObject wrapped:
                Check(wrapped["$values"], type, nullability);
                break;
            case JsonArray elements when type.Kind == JsonTypeInfoKind.Enumerable:
                CheckElements(json, elements, type, nullability);
                break;
        }
    }

    private void CheckElements(JsonNode json, IEnumerable<JsonNode?> elements, JsonTypeInfo type, NullabilityInfo? ofCollection)
    {
        var ofElements = type.Options.GetTypeInfo(type.ElementType!);
        var nullability = FindNullability(ofElements.Type, ofCollection);
        var forbidsNull = nullability?.ReadState == NullabilityState.NotNull;

        // Dictionary<string, object> stands for any JSON, including null.
        if (ofElements.Type == typeof(object)) return;
        foreach (var element in elements)
        {
            // A converter may turn null into a value.
            var isWronglyNull = forbidsNull && element is null;
            if (isWronglyNull && element.Deserialize(ofElements) is null) throw MalformedValue.At(json, "must not contain null");
            Check(element, ofElements, nullability);
        }
    }

    private void CheckObject(JsonObject json, JsonTypeInfo type)
    {
        var shape = RequestShape.Of(ChooseCase(json, type));
        var sent = new Dictionary<RequestMember, JsonNode?>();
        foreach (var (name, value) in json)
        {
            if (shape.Find(name) is not { } member) continue;
            sent[member] = value;
            if (member.IsRead) Check(value, member.Type, member.Nullability);
        }

        _members.Check(json, type, shape, sent);
    }
}
