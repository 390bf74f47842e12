using Microsoft.EntityFrameworkCore;
using Scuttlegen.Rooms;

namespace SiteCheck.Server;

/// <summary>What the server does because of accepted actions. After a crash, a call may come again with the same key.</summary>
internal static class Effects
{
    /// <summary>The sample puts its mails into a table. A mail service would get the key as its idempotency key.</summary>
    public static Task MailAsync(Confirmed<FindingAssigned, Site> assigned)
    {
        var (_, finding, assignee) = assigned.Action;
        var subject = $"{assigned.Room}: {assigned.State.Findings[finding].Title}";
        return assigned.Services.GetRequiredService<Office>().Database.ExecuteSqlAsync(
            $"INSERT OR IGNORE INTO Mails (Id, Recipient, Subject) VALUES ({assigned.Key}, {assignee}, {subject})",
            assigned.CancellationToken);
    }

    /// <summary>One statement takes the next number and stores it under the key. So no number is skipped or given twice.</summary>
    public static async Task NumberAsync(Confirmed<InspectionClosed, Site> closed)
    {
        var office = closed.Services.GetRequiredService<Office>();
        await office.Database.ExecuteSqlAsync(
            $"INSERT OR IGNORE INTO Reports (Id, Number) SELECT {closed.Key}, COUNT(*) + 1 FROM Reports", closed.CancellationToken);
        var report = await office.Reports.SingleAsync(report => report.Id == closed.Key, closed.CancellationToken);
        await closed.DispatchAsync(new ReportNumbered(closed.Action.Inspection, report.Number));
    }
}

public sealed record Mail(string Id, string Recipient, string Subject);

public sealed record Report(string Id, int Number);
