using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Reach;

/// <summary>The rules of one store.</summary>
/// <param name="Store">The store's type in generated code.</param>
/// <param name="Hash">Of the code that its first state, reducers, guards, verifiers and declared codecs reach.</param>
/// <param name="HasUnseen">Whether another generator writes part of that code.</param>
/// <param name="PeerSpecificUses">How often that code names a clock, a random generator or the like.</param>
internal sealed record StoreRules(
    DeclarationModel Declaration, string Store, string TableClass, string Hash, bool HasUnseen, int PeerSpecificUses);
