using System.Security.Cryptography;
using System.Text;
using Scuttlegen.Sync;

namespace Scuttlegen.Hosting;

/// <summary>An update without a verdict, as the host sees it.</summary>
internal sealed class HostUpdate(PendingUpdate pending)
{
    /// <summary>Only the runtime may use it.</summary>
    public PendingUpdate Pending => pending;

    /// <summary>Identifies the update in the application's database and in reports, as 32 hexadecimal digits.</summary>
    public string Key
    {
        get => field ??= Convert.ToHexStringLower(
            SHA256.HashData(Encoding.ASCII.GetBytes($"{pending.Key.Source} {pending.Key.Batch:x16} {pending.Key.Sequence:x16}")), 0, 16);
        private init;
    }

    public string? Kind => pending.Kind;

    public Update ToUpdate(Stamp stamp) =>
        new(stamp, pending.Entry.Sequence, DateTimeOffset.FromUnixTimeMilliseconds(pending.Entry.WallClock), Kind, pending.Entry.Action);

    public HostUpdate WithKey(string key) => new(pending) { Key = key };

    public HostUpdate AsAnswer() => new(pending with { IsAnswer = true });

    /// <summary>The same update, which a trial rejects without running its guards.</summary>
    public HostUpdate Rejected(UnappliedCause cause, IReason? reason = null) =>
        new(pending with { Rejection = reason is null ? cause : cause with { GivenReason = EncodedReason.Of(reason) } }) { Key = Key };
}
