using Microsoft.Extensions.Logging;
using Scuttlegen.Storage;

namespace Scuttlegen;

/// <content>Starts the schedule.</content>
internal sealed partial record AutomaticCuts
{
    public CutSchedule<TState> Start<TState>(
        StoreDriver<TState> driver, Replica<TState> replica, IKeyValueStorage storage, ILogger logger) =>
        new(driver, replica, Options, storage, logger);
}
