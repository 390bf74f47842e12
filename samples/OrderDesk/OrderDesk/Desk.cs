using System.Text.Json.Serialization;
using Scuttlegen.Rooms;

namespace OrderDesk;

/// <summary>A user's rooms on one device.</summary>
public sealed record Desk(RoomSet<CustomerStore> Customers, RoomSet<CatalogueStore> Catalogues, RoomSummaries<Overview> Overviews)
{
    public static Desk Of(RoomSet<CustomerStore> set)
    {
        set.ForgetsLostRooms = true;
        set.FetchesWithoutOpening = true;
        return new(set, set.AddKind(Catalogue.Room, CatalogueStore.OpenAsync), set.Summarize(Overview.Of, DeskJson.Default.Overview));
    }
}

[JsonSerializable(typeof(Overview))]
internal sealed partial class DeskJson : JsonSerializerContext;
