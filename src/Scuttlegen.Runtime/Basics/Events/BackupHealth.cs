namespace Scuttlegen.Monitoring;

/// <summary>How a store's automatic backups are doing.</summary>
/// <param name="Last">When the last backup began; without one, when the store was opened.</param>
/// <param name="Failure">Why they fail; <see langword="null"/> if they do not.</param>
internal sealed record BackupHealth(Uncompared<DateTimeOffset> Last, string? Failure);
