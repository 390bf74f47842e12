using System.Text.Json;
using System.Text.Json.Serialization;

namespace Scuttlegen.Testing;

/// <summary>The file of a replay test. Users commit it, so its format and its hashes must stay readable.</summary>
/// <param name="Format">The version of this format.</param>
/// <param name="StateVersion">That of the recording build.</param>
/// <param name="Cut">The hash of the compaction with which the log began; 0 if there was none.</param>
/// <param name="Members">The members of all types in the states. The first is the state itself.</param>
/// <param name="Types">The types that have members.</param>
/// <param name="States">The states, in the order of the log.</param>
internal sealed record Recording(
    int Format, int StateVersion, ulong Cut, List<RecordedMember> Members, List<RecordedType> Types, List<RecordedState> States)
{
    private const int CurrentFormat = 1;

    /// <summary>The kinds in the log that the recording build did not know, or had retired; <see langword="null"/> if none.</summary>
    public List<string>? UnknownKinds { get; set; }

    public static Recording Begin(int stateVersion, ulong cut) => new(CurrentFormat, stateVersion, cut, [new("State", "", [])], [], []);

    public static Recording Read(string path)
    {
        try
        {
            using var json = JsonDocument.Parse(File.ReadAllText(path));
            if (json.Deserialize(RecordingJson.Default.RecordingHeader) is { Format: > CurrentFormat })
                throw new InvalidOperationException($"The recording '{path}' has a newer format. Update Scuttlegen.Testing.");
            var recording = json.Deserialize(RecordingJson.Default.Recording);
            return recording?.IsComplete() == true ? recording : throw new JsonException("A state, type or member is missing.");
        }
        catch (JsonException damage)
        {
            throw new InvalidOperationException(
                $"The recording '{path}' is damaged. Restore it, or delete it and run the test with the released code.", damage);
        }
    }

    public void Write(string path) => File.WriteAllText(path, JsonSerializer.Serialize(this, RecordingJson.Default.Recording) + "\n");

    private bool IsComplete()
    {
        var parts = Members.SelectMany(static member => new[] { member.Keys ?? 0, member.Items ?? 0 });
        var members = Types.SelectMany(static type => type.Members).Concat(parts).Append(0);
        return States is [{ Updates: 0 }, ..]
            && States.Zip(States.Skip(1)).All(static pair => pair.First.Updates < pair.Second.Updates)
            && members.All(index => (uint)index < Members.Count)
            && Members.SelectMany(static member => member.Types).All(index => (uint)index < Types.Count);
    }
}

/// <summary>What all formats have in common.</summary>
internal sealed record RecordingHeader(int Format);

/// <summary>A member of a type, or the keys or items of a collection. Numbers are indices in the recording's lists.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Sort">A renamed member keeps this sort of type.</param>
/// <param name="Types">The types of its values.</param>
internal sealed record RecordedMember(string Name, string Sort, List<int> Types)
{
    public int? Keys { get; set; }

    public int? Items { get; set; }

    /// <summary>The number of each name, if the member is an enum.</summary>
    public Dictionary<string, string>? Enum { get; set; }
}

/// <summary>A type with its members. <paramref name="Case"/> is its position among the types with the same base.</summary>
internal sealed record RecordedType(string Name, int Case, List<int> Members);

/// <summary>The state after some updates.</summary>
/// <param name="Updates">Their number, without those that were compacted.</param>
/// <param name="Last">The hash of the last update's stamp.</param>
/// <param name="Stamps">The hash of all stamps since the state before.</param>
/// <param name="Hashes">A <see cref="MemberHash"/> for each member.</param>
internal sealed record RecordedState(int Updates, ulong Last, ulong Stamps, byte[] Hashes);

[JsonSourceGenerationOptions(
    WriteIndented = true,
    NewLine = "\n",
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(Recording))]
[JsonSerializable(typeof(RecordingHeader))]
internal sealed partial class RecordingJson : JsonSerializerContext;
