namespace Scuttlegen.Tool;

/// <summary>Words the errors of the JSON parser for people who have written a file, not a program.</summary>
internal static class JsonErrors
{
    // What follows these is for programmers: the place, counted from 0, and advice on options of the parser.
    private static readonly string[] Endings =
        [" LineNumber: ", " which is not supported in this mode", " Expected the input to start with", " encountered during"];

    private const int MaxLength = 1000;

    /// <summary>What is wrong, as a sentence. The parser may quote all the rest of a line, so long messages are cut.</summary>
    public static string ReasonOf(Exception wrong)
    {
        var reason = wrong.Message.Split(Endings, 2, StringSplitOptions.None)[0].TrimEnd('.');
        return reason.Length <= MaxLength ? $"{reason}." : $"{reason[..(MaxLength / 2)]} … {reason[^(MaxLength / 2)..]}.";
    }
}
