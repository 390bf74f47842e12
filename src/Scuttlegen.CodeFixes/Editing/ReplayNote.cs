namespace Scuttlegen.CodeFixes;

/// <summary>The ends of the titles of fixes that change a replay.</summary>
internal static class ReplayNote
{
    public const string OfReducer = "(changes how old logs replay, unless this is a new reducer with 'Since')";

    public const string OfInitial = "(changes how old logs replay; to avoid that, use a reducer with 'Since')";
}
