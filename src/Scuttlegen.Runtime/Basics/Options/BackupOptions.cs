namespace Scuttlegen.Backups;

/// <summary>Says where and how often a store backs up its log by itself.</summary>
public sealed record BackupOptions
{
    /// <summary>The folder for the backups, best on a second local disk. It is created if it is missing, and may be shared.</summary>
    public required string Folder { get; init; }

    /// <summary>The time from one backup to the next. Default one day; at least one hour.</summary>
    public TimeSpan Every { get; init; } = TimeSpan.FromDays(1);

    /// <summary>How many backups stay. The oldest is deleted only after a new one is complete. Default 7; at least 1.</summary>
    public int Keep { get; init; } = 7;

    /// <exception cref="ArgumentException">An option is out of range.</exception>
    internal void Validate()
    {
        Option.Require(!string.IsNullOrWhiteSpace(Folder), nameof(Folder), "the path of a folder for backups", "empty");
        Option.Require(Every >= TimeSpan.FromHours(1), nameof(Every), "at least one hour", Every);
        Option.Require(Keep >= 1, nameof(Keep), "at least 1", Keep);
    }
}
