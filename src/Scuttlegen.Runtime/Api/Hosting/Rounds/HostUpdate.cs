using System.Security.Cryptography;
using System.Text;
using Scuttlegen.Attachments;
using Scuttlegen.Runtime;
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

    public IReadOnlyList<object?> Actions => pending.Entry.Action is ActionGroup group ? group : [pending.Entry.Action];

    public Update ToUpdate<TState>(Stamp stamp, ReplayTable<TState> table)
    {
        var entry = pending.Entry;
        return new(stamp, entry.Sequence, DateTimeOffset.FromUnixTimeMilliseconds(entry.WallClock), Kind, ActionCopy.Of(table, in entry));
    }

    public HashSet<Attachment> FindFiles()
    {
        var found = new HashSet<Attachment>();
        Attachment.FindAll(pending.Payload, found);
        return found;
    }

    public HostUpdate WithKey(string key) => new(pending) { Key = key };

    /// <summary>The same update and bytes, with equal actions for guards and reducers.</summary>
    public HostUpdate WithActions(Func<IGossipAction, IGossipAction> replace)
    {
        var entry = pending.Entry;
        var action = entry.Action switch
        {
            ActionGroup group => new ActionGroup([.. group.Parts.Select(part => part with { Action = replace(part.Action) })], group.Facts),
            IGossipAction single => replace(single),
            var other => other,
        };
        entry = new LogEntry(action, entry.Kind, entry.Time, entry.Sequence, entry.WallClock, entry.Source);
        return new(pending with { Entry = entry }) { Key = Key };
    }

    public HostUpdate AsAnswer() => new(pending with { IsAnswer = true });

    /// <summary>The same update, which a trial rejects without running its guards.</summary>
    public HostUpdate Rejected(UnappliedCause cause, IReason? reason = null) =>
        new(pending with { Rejection = reason is null ? cause : cause with { GivenReason = EncodedReason.Of(reason) } }) { Key = Key };
}
