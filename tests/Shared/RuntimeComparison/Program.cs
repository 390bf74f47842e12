// RuntimeComparison [--seed N] [--only PATTERN] [--reuse] PLATFORM...
// Calls what the analyzers allow on each platform of eng/run-on.sh, and compares the results with those of .NET 11.
// The platform net11 is compared with .NET 10, on which stored logs were written.
// Fails if a difference gets no warning and is not in exceptions.txt. Start it in the root of the repository.
// --reuse judges the results of the last run again, after a change of exceptions.txt.
using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using RuntimeComparison;
using RuntimeComparison.Harness;

var platforms = args.ToList();
var seed = ulong.Parse(TakeOption("--seed") ?? "1", CultureInfo.InvariantCulture);
var reuses = platforms.Remove("--reuse");
var only = new Regex(TakeOption("--only") ?? "");
var allowed = BaseLibrary.AllowedMembers.Where(member => only.IsMatch(member.ToDisplayString())).ToList();
var probes = allowed.SelectMany(MemberProbes.For).Concat(LanguageProbes.All.Where(probe => only.IsMatch(probe.Name)))
    .DistinctBy(static probe => probe.Name).ToList();
if (platforms.Count == 0 || probes.Count == 0 || !File.Exists("eng/run-on.sh"))
{
    await Console.Error.WriteLineAsync("In the root of the repository: RuntimeComparison [--seed N] [--only PATTERN] PLATFORM...");
    return 2;
}

var folder = Directory.CreateDirectory("artifacts/runtime-comparison").FullName;
ProbeCompiler.Emit(probes, seed, Path.Combine(folder, "Probes.dll"));
var installed = await RunAsync("net11");
var reached = probes
    .Where((_, i) => installed[i].Split('\t').Skip(1).Any(static one => !one.Contains(Recorder.Throws, StringComparison.Ordinal)))
    .Select(static probe => probe.Member).ToHashSet(SymbolEqualityComparer.Default);
var missed = allowed.FindAll(member => !reached.Contains(member));
await File.WriteAllLinesAsync(Path.Combine(folder, "not-reached.txt"), missed.Select(static member => member.ToDisplayString()));
Console.WriteLine($"{allowed.Count - missed.Count} of {allowed.Count} allowed members returned a result. "
    + $"{probes.Count} probes ran {installed.Sum(static line => line.AsSpan().Count('\t'))} cases.");

var differences = new List<Difference>();
foreach (var platform in platforms)
{
    var (expected, actual) = platform == "net11" ? (await RunAsync("net10"), installed) : (installed, await RunAsync(platform));
    differences.AddRange(probes.SelectMany((probe, i) => Difference.Between(probe, platform, expected[i], actual[i])));
}

const string Unexplained = "UNEXPLAINED";
var warnings = await ProbeCompiler.AnalyzeAsync([.. differences.Select(static difference => difference.Probe).Distinct()]);
var exceptions = (await File.ReadAllLinesAsync("tests/Shared/RuntimeComparison/exceptions.txt"))
    .Where(static line => line is [not '#', ..]).Select(static line => line.Split(": ", 2))
    .Select(static parts => (Reason: parts[0], Pattern: new Regex(parts[1]))).ToList();
var explained = differences.Select(difference => (Reason: Explain(difference), Case: difference))
    .DistinctBy(static one => (one.Reason, one.Case.Platform, one.Case.Probe.Name))
    .ToLookup(static one => one.Reason, static one => one.Case);
await File.WriteAllLinesAsync(
    Path.Combine(folder, "differences.txt"), explained.SelectMany(static group => group.Select(one => $"{group.Key} | {one}")));
foreach (var difference in explained[Unexplained]) Console.WriteLine(difference);
foreach (var group in explained)
{
    var counts = group.CountBy(static one => one.Platform).Select(static count => $"{count.Value} on {count.Key}");
    Console.WriteLine($"{group.Key}: {string.Join(", ", counts)}");
}

Console.WriteLine($"The results are in {folder}.");
return explained.Contains(Unexplained) ? 1 : 0;

string Explain(Difference difference) => warnings[difference.Probe.Name].Max(StringComparer.Ordinal)
    ?? exceptions.Find(exception => exception.Pattern.IsMatch(difference.ToString())).Reason ?? Unexplained;

string? TakeOption(string name)
{
    if (platforms.IndexOf(name) is not (>= 0 and var index) || platforms.ElementAtOrDefault(index + 1) is not { } value) return null;
    platforms.RemoveRange(index, 2);
    return value;
}

async Task<string[]> RunAsync(string platform)
{
    string[] arguments = ["-c", "\"$0\" \"$1\" Probes.dll >\"$1.txt\"", Path.GetFullPath("eng/run-on.sh"), platform];
    if (reuses) return await File.ReadAllLinesAsync(Path.Combine(folder, $"{platform}.txt"));
    using var process = Process.Start(new ProcessStartInfo("bash", arguments) { WorkingDirectory = folder })!;
    await process.WaitForExitAsync();
    var lines = await File.ReadAllLinesAsync(Path.Combine(folder, $"{platform}.txt"));
    return process.ExitCode == 0 && lines.Length == probes.Count ? lines : throw new InvalidOperationException(
        $"On {platform}, the probes ended with the code {process.ExitCode} at {probes.ElementAtOrDefault(lines.Length)?.Name}.");
}
