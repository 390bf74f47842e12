namespace Scuttlegen.Analyzers.Effects;

/// <summary>Limits a search of the whole project, such as the one for the code that sets a member.</summary>
internal static class ProjectSearch
{
    /// <summary>The most places that one search may bind.</summary>
    public const int MaxPlaces = 2_000;

    /// <summary>
    /// The places that the syntax alone selects; <see langword="null"/> if there are too many to bind. The caller then assumes the worst.
    /// </summary>
    public static List<T>? Limit<T>(IEnumerable<T> places) =>
        places.Take(MaxPlaces + 1).ToList() is { Count: <= MaxPlaces } few ? few : null;
}
