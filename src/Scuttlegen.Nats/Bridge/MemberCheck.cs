using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Scuttlegen.Nats.Bridge;

/// <summary>Checks that an object of a request lacks no member, and that reading it loses none.</summary>
internal sealed class MemberCheck
{
    /// <summary>Whether the JSON has changed, and must be read again.</summary>
    public bool HasAddedDefaults { get; private set; }

    public void Check(JsonObject json, JsonTypeInfo type, RequestShape shape, Dictionary<RequestMember, JsonNode?> sent)
    {
        var missing = Array.FindAll(shape.Members, member => !sent.ContainsKey(member));
        if (Array.Find(missing, member => shape.Expects(member) || shape.Requires(member)) is { } needed)
            throw MalformedValue.At(json, $"lacks the member '{needed.JsonName}'");
        AddDefaults(json, type, shape, missing);

        object? instance = null;
        foreach (var member in sent.Keys.Where(shape.MayLose))
        {
            instance ??= json.Deserialize(type)!;
            if (!member.Holds(instance, sent[member]))
                throw MalformedValue.At(json, $"would lose '{member.JsonName}', which JSON cannot set. Leave it out");
        }
    }

    /// <summary>Gives the missing members of a struct the values that its constructor would give them.</summary>
    private void AddDefaults(JsonObject json, JsonTypeInfo type, RequestShape shape, RequestMember[] missing)
    {
        missing = Array.FindAll(missing, static member => member.IsSettable);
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
