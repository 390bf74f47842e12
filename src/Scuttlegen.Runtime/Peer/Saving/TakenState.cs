namespace Scuttlegen;

/// <summary>A state that can be saved.</summary>
/// <param name="State">The state.</param>
/// <param name="End">The place in the stored log up to which it contains all batches, if that is known.</param>
internal sealed record TakenState<TState>(SavedState<TState> State, long? End)
{
    /// <summary>Takes the present state, if it can be saved. Call this only while no batch is being appended.</summary>
    public static TakenState<TState>? Of(Replica<TState> replica, IBatchLookup? lookup)
    {
        if (!replica.MaySave) return null;
        if (replica.Parts.Timeline.Save(withEarlierStates: lookup is Storage.IIndexedStorage) is not { } state) return null;
        var intake = replica.Parts.Intake;
        return new(state with { UnknownKinds = intake.UnknownKinds }, intake.HoldsAllStored ? lookup?.End : null);
    }
}
