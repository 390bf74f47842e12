namespace Scuttlegen.Tests;

/// <summary>
/// Says how much a test does. <c>./test.sh</c> without arguments sets <c>SCUTTLEGEN_QUICK=1</c>, which skips or shortens slow tests.
/// </summary>
internal static class QuickRun
{
    public static bool IsOn { get; } = Environment.GetEnvironmentVariable("SCUTTLEGEN_QUICK") == "1";

    /// <summary>Skips the running test in a quick run. <c>test.sh</c> counts these messages by their reasons.</summary>
    /// <param name="reason">Continues "tests that", such as "need Chromium".</param>
    public static void LeaveOut(string reason) => Assert.SkipWhen(IsOn, $"The quick run leaves out tests that {reason}.");

    /// <summary>Whether <c>SCUTTLEGEN_LONG=1</c> asks for all seeds, as before a release.</summary>
    public static bool IsLong { get; } = Environment.GetEnvironmentVariable("SCUTTLEGEN_LONG") == "1";

    /// <summary>A number of seeds or random inputs for a long run. The suite takes a third, and a quick run a tenth, rounded up.</summary>
    public static int Shorten(int count) => IsLong ? count : IsOn ? (count + 9) / 10 : (count + 2) / 3;

    /// <summary>The inputs of a sweep. The suite takes every third one, and a long run takes all.</summary>
    public static IEnumerable<T> Sample<T>(IEnumerable<T> inputs) => inputs.Where(static (_, index) => IsLong || index % 3 == 0);
}
