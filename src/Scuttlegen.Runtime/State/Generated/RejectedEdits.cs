using System.ComponentModel;
using Scuttlegen.Wire;

namespace Scuttlegen.Runtime;

/// <summary>
/// Connects a store to texts and lists, which the runtime does not know. It collects the places of a rejected insertion, and offers them
/// to later reducers. All peers get the same answers, because only confirmed rejections from before the running update count, and the
/// places in the state. Only generated code and <c>Scuttlegen.Crdt</c> use this class.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class RejectedEdits
{
    [ThreadStatic]
    private static ReplayContext? _running;

    [ThreadStatic]
    private static List<byte[]>? _collected;

    [ThreadStatic]
    private static ReplayContext? _folding;

    /// <summary>Whether a store runs a guard or a reducer on this thread, with or without an authority.</summary>
    public static bool IsReducing => _folding is not null;

    /// <summary>The context of the guard or reducer that a store runs on this thread.</summary>
    internal static ReplayContext? Folding => _folding;

    /// <summary>Whether <see cref="GetPlaces"/> is writing an action on this thread. Edits then call <see cref="Collect"/>.</summary>
    public static bool IsCollecting => _collected is not null;

    /// <summary>Whether <see cref="Find"/> can find anything on this thread.</summary>
    public static bool AreOffered => _running is not null || _folding?.RefusedPlaces is not null;

    /// <summary>
    /// Gets the places of the edit in an action. It writes the action, and the edit reports its places as it is written. So the edit is
    /// found at any depth, also in private members, in unions and below the user's own codecs.
    /// </summary>
    /// <param name="getAction">Returns the action as reducers get it, after all upcasts.</param>
    /// <returns>The places; <see langword="null"/> if no edit inserts anything, or if several edits have different places.</returns>
    public static byte[]? GetPlaces<TAction>(Func<TAction> getAction)
        where TAction : IGossipAction<TAction>
    {
        ArgumentNullException.ThrowIfNull(getAction);
        try
        {
            var action = getAction();
            var writer = new CborWriter(new byte[TAction.GetMaxSize(action)]);
            _collected = [];
            TAction.Write(ref writer, action);
            return _collected is [var places] ? places : null;
        }
        catch (Exception exception) when (!Exhaustion.IsCauseOf(exception))
        {
            // An upcast that throws may be the very reason for the rejection, which reports it. No peer has applied that action's edit.
            return null;
        }
        finally
        {
            _collected = null;
        }
    }

    /// <summary>Takes the places of an edit that is being written. Does nothing unless <see cref="IsCollecting"/>.</summary>
    public static void Collect(byte[] places)
    {
        ArgumentNullException.ThrowIfNull(places);

        // A codec may write a value twice, for example to measure it.
        if (_collected is { } all && !all.Exists(other => other.AsSpan().SequenceEqual(places))) all.Add(places);
    }

    /// <summary>Finds the places that an action left when it was rejected.</summary>
    /// <param name="source">The source of the action's update.</param>
    /// <param name="sequence">The sequence of the update.</param>
    /// <param name="part">The number of the action in the update.</param>
    /// <returns>The result of <see cref="ReplayTable{TState}.GetPlaces"/>; empty if there is none, or no reducer is running.</returns>
    public static ReadOnlyMemory<byte> Find(Source source, ulong sequence, int part)
    {
        foreach (var edit in _running?.FindPlaces(source, sequence) ?? [])
        {
            if (edit.Part == part) return edit.Bytes;
        }

        return _folding?.RefusedPlaces?.Find(source, sequence, part) ?? default;
    }

    /// <summary>Offers the places of a context on this thread, until the result is disposed.</summary>
    internal static Offered Offer(ReplayContext context)
    {
        var outer = _folding;
        _folding = context;
        if (context.Places is not { IsEmpty: false } || _running == context) return new Offered(outer, isOn: false);
        _running = context;
        return new Offered(outer, isOn: true);
    }

    /// <summary>Ends an offer.</summary>
    internal readonly struct Offered(ReplayContext? outer, bool isOn) : IDisposable
    {
        public void Dispose()
        {
            _folding = outer;
            if (isOn) _running = null;
        }
    }
}
