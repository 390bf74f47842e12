using System.Diagnostics;

namespace Scuttlegen;

/// <summary>
/// Traces the operations of a store that take time: opening, dispatching, cutting and long replays. Updates of other peers get no traces,
/// because there may be any number of them.
/// </summary>
internal static class StoreTracing
{
    private static readonly ActivitySource Source = new(StoreTelemetry.ActivitySourceName, StoreTelemetry.Version);

    /// <summary>Whether anybody listens. If not, callers can run an operation without <see cref="RunAsync"/>, which is cheaper.</summary>
    public static bool IsOn => Source.HasListeners();

    /// <summary>Traces an operation from its beginning to its end.</summary>
    /// <param name="operation">What the store does, as a verb.</param>
    /// <param name="store">The name of the store.</param>
    /// <param name="run">
    /// The operation. Gets the activity, to which it can add attributes; <see langword="null"/> if nobody listens.
    /// </param>
    public static async ValueTask<T> RunAsync<T>(string operation, string store, Func<Activity?, ValueTask<T>> run)
    {
        using var activity = Source.StartActivity($"{operation} {store}");
        activity?.SetTag(StoreTelemetry.StoreName, store);
        try
        {
            return await run(activity).ConfigureAwait(false);
        }
        catch (Exception exception)
        {
            NoteFailure(activity, exception.GetType(), exception.Message);
            throw;
        }
    }

    public static void NoteFailure(Activity? activity, Type error, string message)
    {
        activity?.SetTag(StoreTelemetry.ErrorType, error.FullName);
        activity?.SetStatus(ActivityStatusCode.Error, message);
    }

    /// <summary>Traces a replay that has ended.</summary>
    public static void Replayed(string store, DateTimeOffset began, DateTimeOffset ended, long updates)
    {
        using var activity = Source.StartActivity($"replay {store}", ActivityKind.Internal, parentContext: default, startTime: began);
        activity?.SetTag(StoreTelemetry.StoreName, store);
        activity?.SetTag("scuttlegen.update.replayed", updates);
        activity?.SetEndTime(ended.UtcDateTime);
    }
}
