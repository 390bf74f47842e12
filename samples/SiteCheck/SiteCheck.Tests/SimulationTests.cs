using Scuttlegen.Testing;

namespace SiteCheck.Tests;

/// <summary>Several devices change a site at once, while messages are lost and devices crash.</summary>
public sealed class SimulationTests
{
    [Fact]
    public void A_closed_inspection_only_gets_its_number() =>
        Simulate.Store<SiteStore, Site>(actions: DoSomething, transition: IsFinal, seeds: 100);

    private static bool IsFinal(Site before, Site after) => before.Inspections.Where(old => old.IsClosed).All(old =>
        after.Inspections.Find(old.Id) is { IsClosed: true } now && (old.Report ?? now.Report) == now.Report
        && now.Checklist.SequenceEqual(old.Checklist) && after.Findings.ByInspection(old.Id).Equals(before.Findings.ByInspection(old.Id)));

    private static object DoSomething(Random random, Site site, int peer)
    {
        // Peer 0 is the server. Here only it may start and close inspections.
        if (site.Inspections.IsEmpty || random.Next(8) == 0) return new InspectionStarted(random.NextGuid(), "Round", ["Wiring"]);
        var inspection = site.Inspections.Rows[random.Next(site.Inspections.Count)];
        if (peer == 0 && inspection.IsClosed) return new ReportNumbered(inspection.Id, random.Next(100));
        return (random.Next(5), site.Findings.ByInspection(inspection.Id)) switch
        {
            (0, _) => new InspectionClosed(inspection.Id),
            (1, _) => new ItemTicked(inspection.Id, random.Next(-1, 2), random.Next(2) == 0),
            (2, [.., var finding]) => new NotesEdited(inspection.Id, finding.Id, finding.Notes.PrepareInsert(0, "x")),
            (3, [.., var finding]) => new FindingRated(inspection.Id, finding.Id, finding.Severity, (Severity)random.Next(3)),
            _ => new FindingAdded(inspection.Id, random.NextGuid(), "Rust"),
        };
    }
}
