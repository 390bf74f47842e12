namespace Scuttlegen.CodeFixes;

/// <summary>The ends of the titles of fixes that change a replay.</summary>
internal static class ReplayNote
{
    public const string OfReducer = "(changes how old logs replay, unless this is a new reducer with 'Since')";

    public const string OfRuntime = "(keeps old logs of .NET 10, but changes how those of .NET 11 replay)";

    // Codecs write fields before properties if 'AllMembers' is set, or if another project serializes the type.
    public const string OfField = "(a field becomes a property, which can change the format of saved data)";

    public const string OfInitial = "(changes how old logs replay; to avoid that, use a reducer with 'Since')";
}
