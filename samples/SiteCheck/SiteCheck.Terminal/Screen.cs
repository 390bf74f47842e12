using Scuttlegen;
using Scuttlegen.Sync;

namespace SiteCheck.Terminal;

/// <summary>Reads commands, and prints the site and its sync status whenever they change.</summary>
internal static class Screen
{
    private const string Help = """
        start TITLE    begins an inspection. The other commands change the newest one
        tick NUMBER    ticks an item of the checklist
        undo, redo     takes your last tick back, or makes it again
        find TITLE     adds a finding
        assign USER    assigns the newest finding
        close          closes the inspection
        dismiss        forgets the rejected changes
        quit
        """;

    public static async Task RunAsync(SiteStore store)
    {
        Console.WriteLine(Help);
        var print = PrintChanges<Site>(site => site.Inspections.ByPosition().SelectMany(inspection => Describe(site, inspection)));
        using var content = store.Subscribe(_ => print(store.State));
        print(store.State);
        using var status = store.Sync.Subscribe(PrintChanges<SyncStatus>(sync => Describe(store.State, sync)));
        using var me = store.Join(new Viewing());
        var printViewers = PrintChanges<IEnumerable<string>>(names => [$"Also here: {string.Join(", ", names.DefaultIfEmpty("nobody"))}"]);
        me.SubscribeToOthers(_ => printViewers(Viewing.NamesOfOthers(store, me)));
        var undo = SiteUndo.For(store);
        while (await Console.In.ReadLineAsync() is { } line and not "quit")
        {
            if (line == "dismiss")
            {
                foreach (var rejected in store.Sync.Status.Rejected) await rejected.DismissAsync();
            }
            else if (line is "undo" or "redo")
            {
                if ((line == "undo" ? undo.Undo() : undo.Redo()) is { } refusal) Console.WriteLine(Rejections.Explain(refusal));
            }
            else if (Parse(line, store.State) is not { } action)
            {
                Console.WriteLine(Help);
            }
            else if (action is ItemTicked)
            {
                undo.Dispatch(action);
            }
            else
            {
                await store.DispatchAsync([action]);
                Console.WriteLine($"Saved on this device: {line}");
            }
        }
    }

    private static IGossipAction? Parse(string line, Site site) => (line.Split(' ', 2), site.Inspections.ByPosition()) switch
    {
        (["start", var title], _) => InspectionStarted.Usual(title),
        (["tick", var item], [.., var newest]) when int.TryParse(item, out var number) => new ItemTicked(newest.Id, number - 1, true),
        (["find", var title], [.., var newest]) => new FindingAdded(newest.Id, Guid.NewGuid(), title),
        (["assign", var user], [.., var newest]) when site.Findings.ByInspection(newest.Id) is [.., var finding] =>
            new FindingAssigned(newest.Id, finding.Id, user),
        (["close"], [.., var newest]) => new InspectionClosed(newest.Id),
        _ => null,
    };

    private static IEnumerable<string> Describe(Site site, Inspection inspection) =>
    [
        inspection.Title + (inspection.IsClosed ? $" (closed, report {(object?)inspection.Report ?? "to come"})" : ""),
        .. inspection.Checklist.Select((check, index) => $"  {index + 1} [{(check.IsDone ? 'x' : ' ')}] {check.Text}"),
        .. site.Findings.ByInspection(inspection.Id)
            .Select(found => $"  {found.Severity}: {found.Title}, for {found.Assignee ?? "nobody"}. {found.Notes}"),
    ];

    private static IEnumerable<string> Describe(Site site, SyncStatus status) =>
    [
        $"{status.Phase}, {status.PendingCount} not yet on the server",
        .. status.Rejected.Select(rejected => Rejections.Describe(site, rejected)),
    ];

    private static Action<T> PrintChanges<T>(Func<T, IEnumerable<string>> describe)
    {
        var printed = "";
        return value =>
        {
            // Other people wrote these texts, and a terminal obeys control characters.
            var text = string.Join('\n', describe(value).Select(line => string.Concat(line.Select(c => char.IsControl(c) ? ' ' : c))));
            if (Interlocked.Exchange(ref printed, text) != text) Console.WriteLine(text);
        };
    }
}
