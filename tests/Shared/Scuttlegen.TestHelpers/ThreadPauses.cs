using System.Diagnostics.Tracing;

namespace Scuttlegen.Tests;

/// <summary>
/// Pauses single threads at random, as a busy machine does. The task library calls a listener on the thread that starts, awaits or resumes
/// a task. So any of these places can be a pause, and the code under test needs no hooks.
/// </summary>
internal sealed class ThreadPauses : EventListener
{
    private const EventKeywords TaskEvents = (EventKeywords)0b11;
    private const int EventsPerPause = 100;

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == "System.Threading.Tasks.TplEventSource") EnableEvents(eventSource, EventLevel.Informational, TaskEvents);
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        // A pause takes 1, 2, 4 … or 64 ms.
        if (Random.Shared.Next(EventsPerPause) == 0) Thread.Sleep(1 << Random.Shared.Next(7));
    }
}
