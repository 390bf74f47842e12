namespace Scuttlegen.Tests;

/// <summary>
/// What <c>./test.sh</c> without arguments leaves out or shortens. It sets <c>SCUTTLEGEN_QUICK=1</c>. Without that, all tests run in full.
/// </summary>
internal static class QuickRun
{
    public static bool IsOn { get; } = Environment.GetEnvironmentVariable("SCUTTLEGEN_QUICK") == "1";

    /// <summary>Skips the running test in a quick run. <c>test.sh</c> counts these messages by their reasons.</summary>
    /// <param name="reason">Continues "tests that", such as "need Chromium".</param>
    public static void LeaveOut(string reason) => Assert.SkipWhen(IsOn, $"The quick run leaves out tests that {reason}.");

    /// <summary>A number of seeds or random inputs. A quick run takes a tenth, rounded up.</summary>
    public static int Shorten(int count) => IsOn ? (count + 9) / 10 : count;
}
