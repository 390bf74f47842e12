using System.Collections.Immutable;
using System.Text;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Simulation;

/// <summary>The replay table of the <see cref="Desk"/>. It has the kinds and the encoding of the board's actions.</summary>
/// <param name="version">The version of the application. One with a mistake gives every update another effect.</param>
/// <param name="servers">The peers that may own the store.</param>
/// <param name="hasAuthority">Whether the application has switched the authority on.</param>
internal class DeskTable(BoardVersion version, IReadOnlyList<PeerId> servers, bool hasAuthority = true) : BoardTable(version)
{
    public override bool HasAuthority => hasAuthority;

    public bool UsesClock { get; init; }

    public override bool OrdersByClock => UsesClock;

    public override string Contract => $"desk: {Version}, {hasAuthority}";

    public override ImmutableArray<string> LocalKinds => ["Viewed"];

    public override ImmutableArray<KindFacts> Facts => field.IsDefault
        ? field = [.. Enumerable.Repeat(KindFacts.Unknown, Kinds.Length + LocalKinds.Length + VersionedKinds.Length)]
        : field;

    public override PeerId? OwnerIn(Board state) => servers[state.Desk.Owner];

    public override byte[]? GetPlaces(int kind, object action) =>
        action is BoardAction { Kind: BoardKind.Typed } typed ? Encoding.ASCII.GetBytes(":" + typed.Text) : null;

    public override string? FindRefusingGuard(in LogEntry entry, Board state, ReplayContext context) =>
        entry.Action is BoardAction action && !IsConfirmed(context) && !state.Desk.Allows(action, Version) ? "Desk.Allows" : null;

    public override void Replay(ReadOnlySpan<LogEntry> entries, ref int position, ref Board state, ReplayContext context)
    {
        for (; position < entries.Length; position++)
        {
            ref readonly var entry = ref entries[position];
            if (entry.Kind == LogEntry.NoKind || FindRefusingGuard(in entry, state, context) is not null) continue;
            context.Enter(in entry, "Desk.Reduce");
            var (desk, id) = (state.Desk, new ActionId(context.Source, context.Sequence, context.Part));
            var time = Version.HasMistake ? 0 : context.Stamp.Time;
            state = state with
            {
                Desk = entry.Action switch
                {
                    BoardAction { Kind: BoardKind.Failed } => throw new InvalidOperationException("This reducer always throws."),
                    BoardAction action when hasAuthority && !IsConfirmed(context) && desk.IsExhaustedBy(action) =>
                        throw new InsufficientExecutionStackException(),
                    BoardAction action => desk.Reduce(action, id, time, VersionOf(in entry), FindAnchor),
                    _ => desk with { Views = desk.Views + 1 },
                },
            };
        }
    }

    public override void ReplaySlices(
        ReadOnlySpan<LogEntry> entries, ref int position, ref Board state, ReplayContext context, ulong slices) =>
        Replay(entries, ref position, ref state, context);

    public override Board Combine(Board kept, Board replayed, ulong slices) => slices == 0 ? kept : replayed;

    public override bool AreIdentical(Board x, Board y, ulong slices) =>
        slices == 0 || (x.Desk.Matches(y.Desk) && x.Desk.Views == y.Desk.Views);

    public override void WriteState(Board state, ref CborWriter writer)
    {
        var desk = state.Desk;
        writer.WriteArrayHeader(4 + (2 * desk.Letters.Count));
        writer.WriteUInt64(desk.Trail);
        writer.WriteInt32(desk.Stock);
        writer.WriteInt32(desk.Orphans);
        writer.WriteInt32(desk.Owner);
        foreach (var (id, isVisible) in desk.Letters)
        {
            writer.WriteString(id);
            writer.WriteInt32(isVisible ? 1 : 0);
        }
    }

    public override Board ReadState(ref CborReader reader)
    {
        var (count, letters) = ((reader.ReadArrayHeader() - 4) / 2, Desk.Initial.Letters.ToBuilder());
        var (trail, stock, orphans, owner) = (reader.ReadUInt64(), reader.ReadInt32(), reader.ReadInt32(), reader.ReadInt32());
        for (; count > 0; count--) letters.Add(reader.ReadString(), reader.ReadInt32() == 1);
        return Board.Initial with { Desk = new Desk(trail, stock, letters.ToImmutable(), orphans, owner, Views: 0) };
    }

    private static string? FindAnchor(string letter)
    {
        var id = ActionId.Parse(letter);
        return RejectedEdits.Find(id.Source, id.Sequence, id.Part) is { IsEmpty: false } bytes
            ? Encoding.ASCII.GetString(bytes.Span[1..])
            : null;
    }
}

/// <summary>A <see cref="KeeperTable"/> for a simulated peer: it knows no action, and skips the states of snapshots.</summary>
internal sealed class DeskKeeperTable() : DeskTable(new BoardVersion(Number: 1), servers: [], hasAuthority: false)
{
    public override ImmutableArray<string> Kinds => [];

    public override string Contract => "keeper";

    internal override bool IsKeeper => true;

    public override PeerId? OwnerIn(Board state) => null;

    public override Board ReadSnapshot(int version, ref CborReader reader)
    {
        reader.SkipRest();
        return Board.Initial;
    }
}
