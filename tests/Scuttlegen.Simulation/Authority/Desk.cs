using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen.Simulation;

/// <summary>The state of the application that has an authority, with its guards and reducers.</summary>
/// <param name="Trail">A hash of all applied actions in their order, with their ids, stamps and versions.</param>
/// <param name="Stock">What is left to sell. While it is odd, the text is locked.</param>
/// <param name="Letters">The ids of the text's letters, and whether each is visible. A rejected letter may be there as a tombstone.</param>
/// <param name="Orphans">How many letters were inserted beside a letter that is not in the text.</param>
/// <param name="Owner">The number of the server that owns the store.</param>
/// <param name="Views">How many local actions this peer has dispatched.</param>
internal sealed record Desk(ulong Trail, int Stock, ImmutableSortedDictionary<string, bool> Letters, int Orphans, int Owner, int Views)
{
    public static Desk Initial { get; } = new(0, 10, ImmutableSortedDictionary.Create<string, bool>(StringComparer.Ordinal), 0, 0, 0);

    /// <summary>Whether the guards accept an action. The newest version has a stricter guard.</summary>
    public bool Allows(BoardAction action, BoardVersion version) => action.Kind switch
    {
        BoardKind.Sold => Stock >= action.Amount && (version != BoardVersion.Newest || action.Amount != 3),
        BoardKind.Typed => Stock % 2 == 0,
        _ => true,
    };

    /// <summary>Whether the reducer runs out of stack. Its author's state may have allowed the action.</summary>
    public bool IsExhaustedBy(BoardAction action) => action.Kind == BoardKind.Added && Stock % 3 == 0;

    /// <summary>Reduces an action of any kind but <see cref="BoardKind.Failed"/>.</summary>
    /// <param name="action">The action.</param>
    /// <param name="id">Its id.</param>
    /// <param name="time">Its logical time.</param>
    /// <param name="version">The version of the rules for it.</param>
    /// <param name="findAnchor">Finds the letter beside which a rejected letter was inserted.</param>
    public Desk Reduce(BoardAction action, ActionId id, ulong time, int version, Func<string, string?> findAnchor)
    {
        var trail = Trail;
        ReadOnlySpan<ulong> values =
            [(ulong)action.Number, id.Source.Incarnation, id.Sequence, time, action.Kind == BoardKind.Added ? (uint)version : 0];
        foreach (var value in values) trail = unchecked((trail ^ value) * 0x100000001B3) ^ (trail >> 29);
        var next = this with { Trail = trail };
        return action.Kind switch
        {
            BoardKind.Stocked => next with { Stock = Stock + action.Amount },
            BoardKind.Sold => next with { Stock = Stock - action.Amount },
            BoardKind.Transferred => next with { Owner = action.Amount },
            BoardKind.Typed => next.Insert(id.ToString(), action.Text, findAnchor),
            _ => next,
        };
    }

    /// <summary>Whether two states are equal, apart from their local slices.</summary>
    public bool Matches(Desk other) =>
        (Trail, Stock, Orphans, Owner) == (other.Trail, other.Stock, other.Orphans, other.Owner)
        && (Letters == other.Letters || Letters.SequenceEqual(other.Letters));

    public override string ToString() =>
        FormattableString.Invariant($"{{ trail {Trail:x}, stock {Stock}, {Letters.Count} letters, {Orphans} orphans, owner {Owner} }}");

    private Desk Insert(string id, string anchor, Func<string, string?> findAnchor)
    {
        var tombstones = new HashSet<string>();
        for (var at = anchor; at.Length > 0 && !Letters.ContainsKey(at);)
        {
            if (!tombstones.Add(at) || findAnchor(at) is not { } before) return this with { Orphans = Orphans + 1 };
            at = before;
        }

        return this with { Letters = Letters.AddRange(tombstones.Select(static at => KeyValuePair.Create(at, false))).SetItem(id, true) };
    }
}

/// <summary>Identifies an action: its update, and its number in that update.</summary>
internal readonly record struct ActionId(Source Source, ulong Sequence, int Part)
{
    public static ActionId Parse(string text)
    {
        var reader = new CborReader(Convert.FromBase64String(text));
        return new ActionId(reader.ReadSource(), reader.ReadUInt64(), reader.ReadInt32());
    }

    public override string ToString()
    {
        var writer = new CborWriter(stackalloc byte[128]);
        writer.WriteSource(Source);
        writer.WriteUInt64(Sequence);
        writer.WriteInt32(Part);
        return Convert.ToBase64String(writer.Written);
    }
}
