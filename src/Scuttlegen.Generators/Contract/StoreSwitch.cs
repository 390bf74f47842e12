using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Contract;

/// <summary>A property of <c>[GossipStore]</c> that must stay on once it was released.</summary>
/// <param name="Name">The name of the property, which is also its word in a contract file.</param>
/// <param name="IsOn">Whether a store has it.</param>
/// <param name="Consequence">The harm of turning the switch off.</param>
internal sealed record StoreSwitch(string Name, Func<StoreModel, bool> IsOn, string Consequence)
{
    public static StoreSwitch Clock { get; } = new(
        "OrdersByClock", static store => store.OrdersByClock, "this build would not accept the logical times of the released peers");

    public static IReadOnlyList<StoreSwitch> All { get; } =
    [
        new(
            "HasAuthority",
            static store => store.HasAuthority,
            "this build would ignore the order and the verdicts that the authority has confirmed"),
        Clock,
    ];
}
