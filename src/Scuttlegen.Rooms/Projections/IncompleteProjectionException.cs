namespace Scuttlegen.Rooms;

/// <summary>
/// A projection has written all that it can of a state, and names the rest. That is reported and tried again like a failure, but newer
/// states are written without a pause.
/// </summary>
/// <param name="message">Names the rest. The health check shows it.</param>
/// <param name="cause">What the database has said.</param>
internal sealed class IncompleteProjectionException(string message, Exception? cause) : Exception(message, cause);
