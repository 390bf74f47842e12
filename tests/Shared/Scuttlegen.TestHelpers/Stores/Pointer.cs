using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Presence;

/// <summary>A value of presence, with the codec that the generator would write.</summary>
internal sealed record Pointer(string Place) : IGossipAction<Pointer>
{
    public static string Kind => "pointer";

    public static int GetMaxSize(Pointer action) => 6 + (3 * action.Place.Length);

    public static void Write(ref CborWriter writer, Pointer action)
    {
        writer.WriteArrayHeader(1);
        writer.WriteString(action.Place);
    }

    public static Pointer Read(ref CborReader reader)
    {
        reader.ReadArrayHeader(1);
        return new Pointer(reader.ReadString());
    }
}
