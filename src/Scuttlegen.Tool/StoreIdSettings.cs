using System.ComponentModel;
using Spectre.Console.Cli;

namespace Scuttlegen.Tool;

/// <summary>Says which store is meant, for commands that connect to nothing.</summary>
internal class StoreIdSettings : CommandSettings
{
    [CommandOption("--store <NAME>")]
    [Description("The name of the store: that of its type, unless [[GossipStore(Name = …)]] gives another one.")]
    public string? Store { get; init; }

    [CommandOption("--room <NAME>")]
    [Description("The room of the store.")]
    public string? Room { get; init; }

    [CommandOption("--genesis <TEXT|FILE>")]
    [Description("The invitation to a store that has an owner.")]
    public string? Genesis { get; init; }

    /// <inheritdoc cref="Logs.StoreSettings.RequireStoreId"/>
    public StoreId RequireStoreId() => new Logs.StoreSettings { Store = Store, Room = Room, Genesis = Genesis }.RequireStoreId();
}
