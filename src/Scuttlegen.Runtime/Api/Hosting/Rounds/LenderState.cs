namespace Scuttlegen.Hosting;

/// <summary>The reasons for which a room holds its decisions back.</summary>
[Flags]
internal enum DecisionHolds
{
    None = 0,

    /// <summary>The database may hold a decision that the log lacks. Other updates wait too.</summary>
    Doubt = 1,

    /// <summary>An edit has changed mirrored rows. Its handler may have moved rows out of the room, which only a refresh shows.</summary>
    DueRefresh = 2,

    /// <summary>A mirror is reading. Its older rows could overwrite the result of a decision.</summary>
    MirrorRead = 4,
}

/// <summary>Says whether a room may decide.</summary>
/// <param name="Holds">Why decisions wait.</param>
/// <param name="Allowed">The one update that may be decided before the refresh, because its rows were checked.</param>
internal sealed record LenderState(DecisionHolds Holds, HostUpdate? Allowed = null)
{
    public bool Has(DecisionHolds hold) => (Holds & hold) != 0;

    public LenderState With(DecisionHolds hold, bool applies) => this with { Holds = applies ? Holds | hold : Holds & ~hold };
}
