using System.Collections;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Scuttlegen.Nats.Bridge;

/// <summary>Reads one request, and compares its JSON with its types. It throws if the result would differ from the request.</summary>
/// <param name="isStrict">Whether the store has the check level 0.7.</param>
/// <param name="warn">Gets the faults that only this level refuses. Their texts contain nothing from the request.</param>
internal sealed class RequestReader(bool isStrict, Action<string> warn)
{
    private bool _hasAddedDefaults;

    /// <exception cref="JsonException">The request is malformed.</exception>
    public object Read(byte[] body, JsonTypeInfo type)
    {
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
        return _hasAddedDefaults ? json.Deserialize(type)! : request;
    }

    private static JsonNode? Parse(byte[] body, JsonSerializerOptions options) => JsonNode.Parse(body, documentOptions: new()
    {
        AllowDuplicateProperties = false,
        AllowTrailingCommas = options.AllowTrailingCommas,
        CommentHandling = options.ReadCommentHandling,
        MaxDepth = options.MaxDepth,
    });

    private static JsonException Malformed(JsonNode json, string fault) => new($"The value at {json.GetPath()} {fault}.");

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
        throw Malformed(json, $"needs the member '{union.TypeDiscriminatorPropertyName}', with one of: {names}");
    }

    private void Check(JsonNode? json, JsonTypeInfo? type, NullabilityInfo? nullability)
    {
        if (json is null || type is null) return;
        var plain = Nullable.GetUnderlyingType(type.Type) ?? type.Type;
        if (type.Kind == JsonTypeInfoKind.None)
        {
            CheckScalar(json, type, plain);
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
                CheckKeys(entries, type);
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

    private void CheckScalar(JsonNode json, JsonTypeInfo type, Type plain)
    {
        if (plain == typeof(DateTimeOffset)) CheckOffset(json, json.ToString(), type);
        if (!RequestScalars.CanBeInvalid(plain)) return;
        if (RequestScalars.FindFault(json.Deserialize(type), json.ToString(), type) is { } fault) throw Malformed(json, fault);
    }

    private void CheckOffset(JsonNode json, string text, JsonTypeInfo type)
    {
        if (!RequestScalars.LacksOffset(text, type)) return;
        if (isStrict) throw Malformed(json, "has a time without an offset. Append Z, or an offset such as +02:00");
        warn("A request has a DateTimeOffset without an offset, and is read in this machine's time zone. Let the client send the offset.");
    }

    private void CheckKeys(JsonObject json, JsonTypeInfo type)
    {
        var ofKeys = type.Options.GetTypeInfo(type.KeyType!);
        if (ofKeys.Type == typeof(DateTimeOffset))
        {
            foreach (var entry in json) CheckOffset(json, entry.Key, ofKeys);
        }

        if (!RequestScalars.CanBeInvalid(ofKeys.Type) || json.Deserialize(type) is not IDictionary entries) return;
        var texts = string.Concat(json.Select(static entry => entry.Key));
        foreach (var key in entries.Keys)
        {
            if (RequestScalars.FindFault(key, texts, ofKeys) is { } fault) throw Malformed(json, $"has a key that {fault}");
        }
    }

    private void CheckElements(JsonNode json, IEnumerable<JsonNode?> elements, JsonTypeInfo type, NullabilityInfo? ofCollection)
    {
        var ofElements = type.Options.GetTypeInfo(type.ElementType!);
        var nullability = ofCollection?.ElementType ?? ofCollection?.GenericTypeArguments.LastOrDefault();
        if (nullability?.Type != ofElements.Type) nullability = null;

        // Dictionary<string, object> stands for any JSON, including null.
        if (ofElements.Type == typeof(object)) return;
        foreach (var element in elements)
        {
            // A converter may turn null into a value.
            var isWronglyNull = element is null && nullability?.ReadState == NullabilityState.NotNull;
            if (isWronglyNull && element.Deserialize(ofElements) is null) throw Malformed(json, "must not contain null");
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
            if (RequestShape.IsRead(member)) Check(value, member.Type, member.Nullability);
        }

        var missing = Array.FindAll(shape.Members, member => !sent.ContainsKey(member));
        foreach (var member in missing) CheckMissing(json, shape, member);
        AddDefaults(json, type, shape, Array.FindAll(missing, static member => member.IsSettable));

        object? instance = null;
        foreach (var member in sent.Keys.Where(shape.MayLose))
        {
            instance ??= json.Deserialize(type)!;
            if (IsLost(shape, member, instance, sent[member]))
                throw Malformed(json, $"would lose '{member.JsonName}', which JSON cannot set. Leave it out");
        }
    }

    /// <summary>Whether a sent value is lost. Below the level, a member that may be computed is only logged.</summary>
    private bool IsLost(RequestShape shape, RequestMember member, object instance, JsonNode? sent)
    {
        if (isStrict || shape.IsData(member)) return !member.Holds(instance, sent);
        const string advice = "Give the member a public setter, or mark it with [JsonIgnore] if it is computed.";
        try
        {
            if (member.Holds(instance, sent)) return false;
            if (shape.KeepsList(member, instance)) return true;
            warn($"A request has another value for {member}, which is ignored. {advice}");
        }
        catch (Exception failure)
        {
            // Only this comparison needs the getter and the sent value, so their failure must not fail the command.
            warn($"A request has a value for {member}, which is ignored. Comparing it threw {failure.GetType().Name}. {advice}");
        }

        return false;
    }

    private void CheckMissing(JsonObject json, RequestShape shape, RequestMember member)
    {
        var isExpected = shape.Expects(member);
        if (shape.Requires(member) || (isExpected && isStrict)) throw Malformed(json, $"lacks the member '{member.JsonName}'");
        if (!isExpected) return;
        warn($"A request lacks {member}, which may become zero or null despite an initializer. "
            + "Make it required or nullable, or a constructor parameter with a default.");
    }

    /// <summary>Gives the missing members of a struct the values that its constructor would give them.</summary>
    private void AddDefaults(JsonObject json, JsonTypeInfo type, RequestShape shape, RequestMember[] missing)
    {
        if (missing.Length == 0 || shape.SkippedConstructor is not { } constructor) return;
        var read = json.Deserialize(type)!;
        var arguments = constructor.GetParameters()
            .Select(parameter => shape.Find(parameter)!)
            .Select(member => missing.Contains(member) ? Type.Missing : member.GetValue(read));
        var constructed = constructor.Invoke([.. arguments]);
        foreach (var member in missing)
        {
            var value = member.GetValue(constructed);
            if (Equals(value, member.GetValue(read))) continue;
            json[member.JsonName] = JsonSerializer.SerializeToNode(value, member.Type!);
            _hasAddedDefaults = true;
        }
    }
}
