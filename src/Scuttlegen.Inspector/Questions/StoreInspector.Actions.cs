using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using Scuttlegen.Generators.Contract;
using Scuttlegen.Runtime;

namespace Scuttlegen.Inspector;

/// <content>Dispatches actions that a person has filled in.</content>
internal sealed partial class StoreInspector
{
    /// <summary>Describes the fields of a kind. They may begin with the values of an earlier update.</summary>
    private void DescribeForm(JsonElement question, Utf8JsonWriter json)
    {
        var (kind, layout) = FindKind(question);
        var template = FindTemplate(question);
        var former = template is null ? [] : CborValue.Read(template, layout).Parts.ToList();
        json.WriteStartArray("fields");
        foreach (var (index, member) in ((RecordNode)layout.Root).Members.Index())
        {
            var scalar = Scalar.Find(layout.Resolve(member.Type));
            var names = FindEnum(kind, member.Name!);
            json.WriteStartObject();
            json.WriteString("name", member.Name);
            json.WriteString("type", names?.Name ?? TypeHints.NameOf(member.Type));
            json.WriteBoolean("optional", member.Type is NullableNode);
            if (scalar is not null) json.WriteString("form", ValueJson.NameOf(scalar.Form));
            else json.WriteString("example", TypeHints.ExampleOf(layout, member.Type));
            if (names is not null) DescribeEnum(names, json);
            var text = index >= former.Count ? FindDefault(kind, member.Name!)
                : former[index].Value.Form == ValueForm.Null ? ""
                : scalar is not null ? former[index].Value.Text
                : PayloadJson.TryWrite(layout, member.Type, Payload.SplitArray(template!.Bytes)[index]);
            if (text is not null) json.WriteString("text", text);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private static void DescribeEnum(Type type, Utf8JsonWriter json)
    {
        json.WriteStartArray("names");
        foreach (var name in Enum.GetNames(type)) json.WriteStringValue(name);
        json.WriteEndArray();
        json.WriteBoolean("several", type.IsDefined(typeof(FlagsAttribute), inherit: false));
    }

    private async ValueTask DispatchAsync(JsonElement question, Utf8JsonWriter json, CancellationToken cancellationToken)
    {
        var actions = new List<(int Kind, ReadOnlyMemory<byte> Payload)>();
        foreach (var action in question.GetProperty("actions").EnumerateArray())
        {
            var (kind, layout) = FindKind(action);
            actions.Add((kind, Payload.Write(layout, ReadFields(kind, action), FindTemplate(action))));
        }

        var stamp = await _store.DispatchAsync(actions, cancellationToken).ConfigureAwait(false);
        json.WriteString("stamp", stamp.ToString());
        var history = _store.GetHistory();
        if (FindPlace(history, stamp) is not { } place) return;
        json.WriteNumber("place", place);
        if (history.Judge(place, 1)[0] is { } cause) json.WriteString("cause", Explain(cause));
    }

    /// <summary>The texts of the fields by their names. The names of an enum's values become numbers.</summary>
    private Dictionary<string, string> ReadFields(int kind, JsonElement action)
    {
        var fields = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var field in action.GetProperty("fields").EnumerateObject())
        {
            var text = field.Value.GetString()!;
            if (text.Length > 0 && FindEnum(kind, field.Name) is { } type)
            {
                // The parser joins several names or numbers, also for an enum whose values are no flags.
                var isOneValue = type.IsDefined(typeof(FlagsAttribute), inherit: false) || !text.Contains(',', StringComparison.Ordinal);
                text = isOneValue && Enum.TryParse(type, text, out var value)
                    ? ((Enum)value).ToString("D")
                    : throw new FormatException($"{field.Name}: '{text}' is none of {string.Join(", ", Enum.GetNames(type))}.");
            }

            fields.Add(field.Name, text);
        }

        return fields;
    }

    private (int Kind, Layout Layout) FindKind(JsonElement action)
    {
        var name = action.FindString("kind") ?? "";
        return _store.Kinds.IndexOf(name) is var kind && kind >= 0 && _layouts.OfKind(name) is { Root: RecordNode } layout
            ? (kind, layout)
            : throw new FormatException($"Actions of the kind '{name}' cannot be dispatched here.");
    }

    /// <summary>The type of a member if it is an enum, whose names the contract does not tell.</summary>
    [UnconditionalSuppressMessage("Trimming", "IL2075", Justification = "If the property was trimmed away, people type the number.")]
    private Type? FindEnum(int kind, string member)
    {
        var type = kind < _store.ActionTypes.Length ? _store.ActionTypes[kind].GetProperty(member)?.PropertyType : null;
        return type is not null && (Nullable.GetUnderlyingType(type) ?? type) is { IsEnum: true } found ? found : null;
    }

    /// <summary>The default that the action's constructor declares for a member, as the text of a field.</summary>
    [UnconditionalSuppressMessage("Trimming", "IL2075", Justification = "If the constructor was trimmed away, the field begins empty.")]
    private string? FindDefault(int kind, string member)
    {
        var constructors = kind < _store.ActionTypes.Length ? _store.ActionTypes[kind].GetConstructors() : [];
        var parameter = constructors.SelectMany(static constructor => constructor.GetParameters())
            .FirstOrDefault(parameter => parameter.Name == member && parameter.HasDefaultValue);
        return parameter?.DefaultValue switch
        {
            bool flag => flag ? "true" : "false",
            IFormattable value => Scalar.Print(value),
            var other => other as string,
        };
    }

    /// <summary>The action with which the form was filled; <see langword="null"/> if the form began empty.</summary>
    private EncodedValue? FindTemplate(JsonElement action)
    {
        if (action.FindString("template") is not { } stamp) return null;
        var history = _store.GetHistory();
        if (FindPlace(history, Stamp.Parse(stamp, null)) is not { } place) return null;
        var actions = history.EncodeActions(place);
        return actions.IsEmpty ? null : actions[action.GetNumber("part", 0, actions.Length - 1)].Value;
    }
}
