using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Scuttlegen.Nats.Bridge;

/// <summary>Checks that an object of a request lacks no member, and that reading it loses none.</summary>
/// <inheritdoc cref="RequestReader" path="/param"/>
internal sealed class MemberCheck(bool isStrict, Action<string> warn)
{
    /// <summary>Whether the JSON has changed, and must be read again.</summary>
    public bool HasAddedDefaults { get; private set; }

    public void Check(JsonObject json, JsonTypeInfo type, RequestShape shape, Dictionary<RequestMember, JsonNode?> sent)
    {
        var missing = Array.FindAll(shape.Members, member => !sent.ContainsKey(member));
        foreach (var member in missing) CheckMissing(json, shape, member);
        AddDefaults(json, type, shape, missing);

        object? instance = null;
        foreach (var member in sent.Keys.Where(shape.MayLose))
        {
            instance ??= json.Deserialize(type)!;
            if (IsLost(shape, member, instance, sent[member]))
                throw MalformedValue.At(json, $"would lose '{member.JsonName}', which JSON cannot set. Leave it out");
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
        if (!isExpected && !shape.Requires(member)) return;

        var isAcceptedBelowLevel = isExpected || member.IsNullable;
        if (isStrict || !isAcceptedBelowLevel) throw MalformedValue.At(json, $"lacks the member '{member.JsonName}'");
        warn(isExpected
            ? $"A request lacks {member}, which may become zero or null despite an initializer. "
                + "Make it required or nullable, or a constructor parameter with a default."
            : $"A request lacks {member}, which is read as null. Give the parameter the default null.");
    }

    /// <summary>Gives the missing members of a struct the values that its constructor would give them.</summary>
    private void AddDefaults(JsonObject json, JsonTypeInfo type, RequestShape shape, RequestMember[] missing)
    {
        // A missing parameter without a default stays null.
        missing = Array.FindAll(missing, member => member.IsSettable && !shape.Requires(member));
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
            HasAddedDefaults = true;
        }
    }
}
