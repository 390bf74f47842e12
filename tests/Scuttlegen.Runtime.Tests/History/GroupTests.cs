using System.Collections.Concurrent;
using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Tests.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Tests;

/// <summary>Updates of several actions at peers that cannot read them, that were built earlier, or that have admissions.</summary>
public sealed class GroupTests
{
    private static readonly ImmutableArray<string> Kinds = new LedgerTable().Kinds;

    [Fact]
    public void A_peer_that_does_not_know_one_of_the_kinds_applies_none_until_it_is_upgraded()
    {
        var lab = new Lab(1);
        var author = lab.Add(1);
        var old = lab.Add(2, table: new LedgerTable { KindNames = ["Added", "Failed", "Multiplied", "Other"] });
        author.Write(1);
        Dispatch(author.Replica, new Added(10), new Noted("a"), new Added(20));
        author.Write(2);
        lab.Run(5);
        Assert.Equal((34L, 4L), (author.Replica.State.Value, old.Replica.State.Value));
        var (update, cause) = Assert.Single(old.Replica.GetHistory().Unapplied());
        Assert.Equal((null, null, UnappliedReason.UnknownKind, "Noted"), (update.Kind, update.Action, cause.Reason, cause.Kind));
        Assert.Equal("Noted", Assert.Single(old.Events.OfType<UnknownKind>()).Kind);

        // The upgraded peer reads the same bytes again.
        var upgraded = lab.Add(old.Disk.Copy());
        Assert.Equal(34L, upgraded.Replica.State.Value);
        Assert.Empty(upgraded.Replica.GetHistory().Unapplied());
    }

    [Fact]
    public async Task An_admission_is_asked_about_each_action()
    {
        var asked = new ConcurrentQueue<object?>();
        var network = new InMemoryNetwork();
        await using var author = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()));
        await using var reader = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()), new LedgerTable
        {
            Admitting = (update, _, _) =>
            {
                asked.Enqueue(update.Action);
                return new ValueTask<bool>(asked.Count > 1);
            },
        });
        author.Dispatch(new Noted("a"), new Noted("b"));
        author.Dispatch(new Added(10), new Noted("a"), new Added(20));
        await Eventually.Holds(() => reader.State.Value == 31);

        // The first answer was "not yet", so the batch was offered again.
        Assert.Equal([new Added(10), new Added(10), new Added(20)], asked);
    }

    [Fact]
    public void A_group_is_read_as_it_was_written()
    {
        var (table, kinds) = (new LedgerTable(), IndicesOf(Kinds));
        var group = GroupCodec.Read(table, kinds, Write(("Added", [0x81, 0x05]), ("Noted", [0x81, 0x61, 0x61])), out var unknown);
        Assert.Null(unknown);
        Assert.Equal([new Added(5), new Noted("a")], group!);
        Assert.Equal(new KindFacts(0b11, 0b11), group!.Facts);
        Assert.Null(GroupCodec.Read(table, kinds, Write(("Added", [0x81, 0x05]), ("New", [0x80]), ("Newer", [0x80])), out unknown));
        Assert.Equal("New", unknown);
    }

    /// <summary>Every peer ignores such an update, whichever kinds it knows.</summary>
    [Fact]
    public void Other_payloads_are_refused()
    {
        byte[] added = [0x81, 0x05];
        byte[][] refused =
        [
            [],
            [0x80],
            Write(("Added", added)),
            Write(("Added", added), (ActionGroup.Kind, Write(("Added", added), ("Added", added)))),
            Write(("Added", added), ("", added)),
            Write(("Added", added), (new string('x', 256), added)),
            Write(("Added", added), ("Added", [0x81, 0x18, 0x05])),
            Write(("Added", added), ("Added", [0x81, 0x05, 0x05])),
            [.. Write(("Added", added), ("Added", added)), 0x00],
            Write(("Added", added), ("Added", added))[..^1],
        ];
        foreach (var payload in refused)
            Assert.Throws<WireFormatException>(() => GroupCodec.Read(new LedgerTable(), IndicesOf(Kinds), payload, out _));
    }

    private static Dictionary<string, int> IndicesOf(ImmutableArray<string> kinds) =>
        kinds.Select(static (name, kind) => (name, kind)).ToDictionary();

    private static void Dispatch(Replica<Ledger> replica, params IGossipAction[] actions) =>
        replica.Dispatch(LogEntry.GroupKind, new ActionKinds<Ledger>(replica.Table).Join(actions), 0);

    private static byte[] Write(params (string Kind, byte[] Payload)[] parts)
    {
        var writer = new CborWriter(new byte[1024]);
        writer.WriteArrayHeader(parts.Length);
        foreach (var (kind, payload) in parts)
        {
            writer.WriteArrayHeader(2);
            writer.WriteString(kind);
            writer.WriteBytes(payload);
        }

        return writer.Written.ToArray();
    }
}
