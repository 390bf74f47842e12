using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using Scuttlegen.Streams;

namespace Scuttlegen.Rooms;

/// <summary>The handlers of an event. Each runs in the <see cref="CallbackContext"/> in which it was added.</summary>
internal sealed class EventHandlers
{
    private ImmutableList<(EventHandler Handler, CallbackContext Context)> _all = [];

    public void Add(EventHandler? handlers)
    {
        var context = CallbackContext.Capture();
        foreach (var handler in Delegate.EnumerateInvocationList(handlers))
            ImmutableInterlocked.Update(ref _all, all => all.Add((handler, context)));
    }

    public void Remove(EventHandler? handlers)
    {
        foreach (var handler in Delegate.EnumerateInvocationList(handlers))
        {
            ImmutableInterlocked.Update(
                ref _all, all => all.FindLastIndex(added => added.Handler == handler) is >= 0 and var index ? all.RemoveAt(index) : all);
        }
    }

    public void Raise(object sender, ILogger logger)
    {
        foreach (var (handler, context) in _all)
        {
            try
            {
                context.Run(call => call(sender, EventArgs.Empty), handler);
            }
            catch (Exception failure)
            {
                logger.HandlerThrew(failure);
            }
        }
    }
}
