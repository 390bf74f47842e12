namespace ReleaseProgram;

/// <summary>
/// A clock that runs years late. All periods of keeping have ended when its files are first opened, so tests do not change with age.
/// </summary>
public sealed class PastClock : TimeProvider
{
    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() - TimeSpan.FromDays(1000);
}
