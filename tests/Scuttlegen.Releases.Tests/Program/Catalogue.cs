using Scuttlegen.Crdt;
using Scuttlegen.Wire;

namespace ReleaseProgram;

/// <summary>One value of every CRDT, so that a snapshot can hold them all.</summary>
public sealed record Catalogue(
    GCounter GCounter,
    PNCounter PNCounter,
    ResettableCounter ResettableCounter,
    BoundedCounter BoundedCounter,
    LWWRegister<string> LWWRegister,
    MVRegister<string> MVRegister,
    MaxRegister<int> MaxRegister,
    MinRegister<decimal> MinRegister,
    OneWayFlag OneWayFlag,
    EWFlag EWFlag,
    DWFlag DWFlag,
    GSet<string> GSet,
    TwoPhaseSet<int> TwoPhaseSet,
    ORSet<string> ORSet,
    RWSet<int> RWSet,
    LWWMap<string, int> LWWMap,
    ORMap<string, ORSet<string>> ORMap,
    ORMultiMap<string, int> ORMultiMap,
    PNCounterMap<string> PNCounterMap,
    ReplicatedText Text,
    ReplicatedList<string> List,
    ReplicatedTree<string> Tree,
    Document Document)
{
    /// <summary>The values of <see cref="CrdtSamples"/>. Where a type can remove something, most of them have done so.</summary>
    public static Catalogue Create() => new(
        Read<GCounter>("GCounter"),
        Read<PNCounter>("PNCounter"),
        Read<ResettableCounter>("ResettableCounter.Reset"),
        Read<BoundedCounter>("BoundedCounter"),
        Read<LWWRegister<string>>("LWWRegister"),
        Read<MVRegister<string>>("MVRegister"),
        Read<MaxRegister<int>>("MaxRegister"),
        Read<MinRegister<decimal>>("MinRegister"),
        Read<OneWayFlag>("OneWayFlag"),
        Read<EWFlag>("EWFlag"),
        Read<DWFlag>("DWFlag.Enabled"),
        Read<GSet<string>>("GSet"),
        Read<TwoPhaseSet<int>>("TwoPhaseSet"),
        Read<ORSet<string>>("ORSet.Removed"),
        Read<RWSet<int>>("RWSet"),
        Read<LWWMap<string, int>>("LWWMap"),
        Read<ORMap<string, ORSet<string>>>("ORMap"),
        Read<ORMultiMap<string, int>>("ORMultiMap"),
        Read<PNCounterMap<string>>("PNCounterMap.Removed"),
        Read<ReplicatedText>("ReplicatedText.Replaced"),
        Read<ReplicatedList<string>>("ReplicatedList.Inserted"),
        Read<ReplicatedTree<string>>("ReplicatedTree.Removed"),
        Read<Document>("CrdtState"));

    private static T Read<T>(string name)
        where T : ICborCodec<T> =>
        Scuttlegen.Testing.CodecLaws.Decode<T>(Convert.FromHexString(CrdtSamples.All.Single(sample => sample.Name == name).Text));
}
