using Scuttlegen.Generators.Reuse;

namespace Scuttlegen.Generators.Reach;

/// <summary>What one type or member adds to the hash of a store's rules. It holds no symbols, so it outlives its compilation.</summary>
/// <param name="Parts">The texts that are hashed: its tokens, and what it calls in other assemblies.</param>
/// <param name="Reached">The keys of the pieces that it leads to.</param>
/// <param name="HasUnseen">Whether it uses code that another generator writes, which this one does not see.</param>
/// <param name="Mentions">The names that occur in it, and those of the types around it, sorted.</param>
/// <param name="Searched">The names for which the whole compilation was searched, sorted.</param>
/// <param name="Members">The <see cref="TreeFacts.Members"/> that it was read from, sorted.</param>
/// <param name="IsUntracked">Whether it was read from code outside of types, whose edits are not recorded.</param>
internal sealed record CodePiece(
    string[] Parts, string[] Reached, bool HasUnseen, ulong[] Mentions, ulong[] Searched, ulong[] Members, bool IsUntracked)
{
    /// <summary>How often it names a clock, a random generator or the like.</summary>
    public int PeerSpecificUses { get; init; }

    /// <summary>Whether reading it again would give the same.</summary>
    public bool Survives(Changes changes) =>
        !IsUntracked && !changes.ConcernMembers(Members) && !changes.Concern(Mentions) && !changes.ConcernSearchFor(Searched);
}
