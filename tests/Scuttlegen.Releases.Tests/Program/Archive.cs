using Scuttlegen;

namespace ReleaseProgram;

/// <summary>Keeps the last action of each kind, so that a state holds every type that can be written.</summary>
public sealed record Archive(
    Integers? Integers,
    Fractions? Fractions,
    Texts? Texts,
    Times? Times,
    Names? Names,
    Nullables? Nullables,
    Blocks? Blocks,
    Lists? Lists,
    Sorted? Sorted,
    Composed? Composed)
{
    public static Archive Initial { get; } = new(null, null, null, null, null, null, null, null, null, null);
}

public static class ArchiveReducers
{
    [Reducer]
    public static Archive Keep(Archive state, Integers action) => state with { Integers = action };

    [Reducer]
    public static Archive Keep(Archive state, Fractions action) => state with { Fractions = action };

    [Reducer]
    public static Archive Keep(Archive state, Texts action) => state with { Texts = action };

    [Reducer]
    public static Archive Keep(Archive state, Times action) => state with { Times = action };

    [Reducer]
    public static Archive Keep(Archive state, Names action) => state with { Names = action };

    [Reducer]
    public static Archive Keep(Archive state, Nullables action) => state with { Nullables = action };

    [Reducer]
    public static Archive Keep(Archive state, Blocks action) => state with { Blocks = action };

    // A state may hold a default array, but a new action may not.
    [Reducer]
    public static Archive Keep(Archive state, Lists action) => state with { Lists = action with { Missing = default } };

    [Reducer]
    public static Archive Keep(Archive state, Sorted action) => state with { Sorted = action };

    [Reducer]
    public static Archive Keep(Archive state, Composed action) => state with { Composed = action };

    [Reducer]
    public static Archive Keep(Archive state, Members action) =>
        state with { Nullables = new Nullables(action.Number, action.Text, null, null, null, action.Address, null) };
}

[GossipStore(typeof(Archive), Name = "archive", OrdersByClock = false)]
public sealed partial class ArchiveStore;
