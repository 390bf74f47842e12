using System.Text;
using System.Text.Json;
using Scuttlegen.Inspector;
using Scuttlegen.Runtime;
using Scuttlegen.Tool.Values;
using Scuttlegen.Wire;

namespace Scuttlegen.Tool.Logs;

/// <summary>
/// Reads the actions in JSON Lines, as <see cref="UpdatePrinter.ToJson"/> writes them. It checks all limits of an update, so that a store
/// accepts each action that this class returns.
/// </summary>
/// <param name="contract">The layouts of the kinds.</param>
internal sealed class ActionLines(WireContract contract)
{
    /// <summary>How many characters a line may have: room for a long name before each byte of the largest action.</summary>
    public const int MaxLineLength = 4 * 1024 * 1024;

    /// <summary>How many kinds one store can have.</summary>
    public const int MaxKinds = LogEntry.GroupKind;

    // Holds each kind once, because a million lines usually have only a few kinds.
    private readonly HashSet<string> _kinds = new(StringComparer.Ordinal);

    /// <summary>Reads a whole file or pipe. All members other than those of the action are ignored.</summary>
    /// <param name="path">The file.</param>
    /// <param name="report">Gets the share that was read.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="UsageException">The file or a line cannot be read. The message names the line.</exception>
    public List<(string Kind, byte[] Payload)> Read(string path, Action<double> report, CancellationToken cancellationToken)
    {
        var actions = new List<(string, byte[])>();
        foreach (var (number, line) in TextFile.ReadLines(path, "The input", report))
        {
            cancellationToken.ThrowIfCancellationRequested();
            try
            {
                CheckShape(line);
                using var json = JsonDocument.Parse(line, Payload.JsonOptions);
                actions.Add(ReadAction(json.RootElement, inExport: false));
            }
            catch (Exception wrong) when (wrong is JsonException or FormatException or InvalidOperationException)
            {
                throw new UsageException(
                    $"{path}, line {number}: {JsonErrors.ReasonOf(wrong)} Correct the line. Nothing was imported.", wrong);
            }
        }

        return actions;
    }

    private static void CheckShape(ReadOnlySpan<char> line)
    {
        const string Wanted = "but the input must be JSON Lines, with one whole action on each line. Convert the file with";
        if (line.Length > MaxLineLength)
            throw new FormatException(FormattableString.Invariant($"This line is longer than {MaxLineLength:N0} characters."));
        if (line is ['[', ..]) throw new FormatException($"This begins a JSON array, {Wanted} jq -c '.[]'.");
        if (line is ['{', ..] and [.., '{' or '[' or ','] and not [.., '}', ','])
            throw new FormatException($"This object goes on in the next line, {Wanted} jq -c '.'.");
    }

    private (string Kind, byte[] Payload) ReadAction(JsonElement json, bool inExport)
    {
        if (json.ValueKind != JsonValueKind.Object) throw new FormatException("An action must be an object.");
        if (json.TryGetProperty("roomKey", out _))
            throw new FormatException("This update was exported without --room-key, so its action is missing.");
        var kind = ReadKind(json);
        if (json.TryGetProperty("decided", out _))
        {
            throw new FormatException(
                "This file is from a store with an authority, so it also holds rejected updates, and not in their confirmed order. "
                + "Import only the items of 'decided' that have a kind, for example with jq -c '.decided[]? | select(.kind)'.");
        }

        var payload = ReadPayload(kind, json, inExport || json.TryGetProperty("stamp", out _));
        return payload.Length <= WireLimits.MaxPayloadBytes
            ? (kind, payload)
            : throw new FormatException(
                $"The action '{kind}' has {payload.Length} bytes, but an update holds at most {WireLimits.MaxPayloadBytes}.");
    }

    private string ReadKind(JsonElement json)
    {
        if (!json.TryGetProperty("kind", out var name)) throw new FormatException("The member 'kind' is missing.");
        var kind = name.ValueKind == JsonValueKind.String ? name.GetString()! : "";
        if (_kinds.TryGetValue(kind, out var known)) return known;
        if (Encoding.UTF8.GetByteCount(kind) is 0 or > WireLimits.MaxKindBytes)
            throw new FormatException($"The member 'kind' must be a text of 1 to {WireLimits.MaxKindBytes} bytes.");
        if (_kinds.Count == MaxKinds)
            throw new FormatException($"An import has at most {MaxKinds} different kinds, and this is one more.");
        _kinds.Add(kind);
        return kind;
    }

    private byte[] ReadPayload(string kind, JsonElement json, bool isExported)
    {
        var hasAction = json.TryGetProperty("action", out var action);
        var hasActions = json.TryGetProperty("actions", out var actions);
        var hasCbor = json.TryGetProperty("cbor", out var cbor);
        return (hasAction, hasActions, hasCbor) switch
        {
            (true, false, false) => ActionJson.Read(isExported ? FindLayout(kind).ForExported : FindLayout(kind), action),
            (false, true, false) => JoinAll(kind, actions, isExported),
            (false, false, true) => Payload.ReadRaw(cbor, "cbor"),
            (false, false, false) => throw new FormatException("The member 'action' is missing."),
            _ => throw new FormatException("A line may have only one of the members 'action', 'actions' and 'cbor'."),
        };
    }

    private Layout FindLayout(string kind) => contract.Find(kind) ?? throw new FormatException(
        $"The kind '{kind}' is not in the wire contract. Check its spelling, and name the contract of the application with --contract.");

    /// <summary>Joins actions that were dispatched as one.</summary>
    private byte[] JoinAll(string kind, JsonElement actions, bool isExported)
    {
        if (kind != ActionGroup.Kind) throw new FormatException($"A line with 'actions' has the kind '{ActionGroup.Kind}', not '{kind}'.");
        if (actions.ValueKind != JsonValueKind.Array || actions.GetArrayLength() < 2)
            throw new FormatException("The member 'actions' must be an array of at least two actions.");
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(actions.GetArrayLength());
        foreach (var (part, payload) in actions.EnumerateArray().Select(action => ReadAction(action, isExported)).ToList())
        {
            if (part[0] == '$') throw new FormatException($"The member 'actions' cannot hold an action of the kind '{part}'.");
            writer.WriteArrayHeader(2);
            writer.WriteString(part);
            writer.WriteBytes(payload);
        }

        return writer.Written.ToArray();
    }
}
