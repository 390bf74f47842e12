using System.Text.Json.Serialization;
using Scuttlegen.Crdt.Json;

namespace Scuttlegen.Crdt;

// Marks have no view for people: without their text, they have no positions.
[JsonConverter(typeof(DefaultCrdtJsonConverter<TextMarks>))]
public sealed partial class TextMarks
{
    [JsonConverter(typeof(CrdtJsonConverter<Edit>))]
    public sealed partial class Edit;
}
