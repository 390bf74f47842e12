namespace Scuttlegen.Tool.Logs;

/// <summary>Tells the user what the printed updates leave out. The notes do not go to the output, so that it can be piped.</summary>
internal static class LogNotes
{
    /// <summary>Names the room keys that are missing.</summary>
    public static void OnKeys(Terminal terminal, OrderedLog log, RoomKeys keys)
    {
        foreach (var key in log.Keys.Where(key => !keys.Holds(key)))
            terminal.WriteNote($"Some updates are encrypted with the room key {key}. To read them, name its file with --room-key.");
    }

    /// <summary>Says what only the snapshot has, if the log begins with one.</summary>
    public static void OnSnapshot(Terminal terminal, OrderedLog log)
    {
        var missing = log switch
        {
            { LacksCut: true, Missing: null } => "It is damaged or lost, so earlier updates may be missing here.",
            { LacksCut: true, Missing: 0 } => "It is damaged or lost, but all updates that it covered are here.",
            { LacksCut: true } => $"It is damaged or lost, so {log.Missing} earlier updates are missing here.",
            { Cut: null } => null,
            { Missing: null } => "This log could not decrypt the snapshot, so it may lack earlier updates.",
            { Missing: > 0 } => $"{log.Missing} earlier updates are missing here, because only the snapshot has their effect.",
            { Cut.Updates: 0 } => "Its state is missing here.",
            _ => null,
        };
        if (missing is not null) terminal.WriteNote($"The log begins with a snapshot. {missing}");
    }
}
