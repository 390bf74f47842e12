using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ServerPeer;

/// <summary>Answers a health check with the findings, not only with one word.</summary>
internal static class HealthAnswer
{
    public static Task WriteAsync(HttpContext context, HealthReport report) =>
        context.Response.WriteAsJsonAsync(report.Entries.ToDictionary(
            entry => entry.Key, entry => new { Status = entry.Value.Status.ToString(), Description = Describe(entry.Value) }));

    public static string Describe(HealthReportEntry entry) => entry.Exception?.GetBaseException().Message is { } cause
        && entry.Description?.Contains(cause, StringComparison.Ordinal) != true
            ? $"{entry.Description} {cause}"
            : $"{entry.Description}";
}
