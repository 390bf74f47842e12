using System.Net;
using Microsoft.Data.Sqlite;
using Scuttlegen;

namespace SiteCheck.Tests;

/// <summary>What spans sites, on a server of its own.</summary>
public sealed class OfficeTests : IAsyncLifetime
{
    private readonly Company _company = new();

    public ValueTask InitializeAsync() => _company.InitializeAsync();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public async Task Mails_numbers_and_search_survive_a_restart_and_a_restore()
    {
        await using var harbour = await Device.OpenAsync(_company, "inspector", await _company.NewSiteAsync("harbour"));
        await using var mill = await Device.OpenAsync(_company, "inspector", await _company.NewSiteAsync("mill"));
        var (first, rust) = await harbour.StartAsync("Rust on the railing");
        var (second, _) = await mill.StartAsync("Rusty hinge");
        var (third, plank) = await harbour.StartAsync("Loose plank");
        await using var phone = await Device.OpenAsync(_company, "inspector", "harbour");
        await phone.RestartAsync(online: false);
        phone.Store.Dispatch(new FindingAssigned(third, plank, "subcontractor"));

        // With these triggers, the effects store a mail and a number, and then fail. So they run again after the restart.
        await SqlAsync("""
            CREATE TRIGGER HoldMail BEFORE INSERT ON Mails WHEN EXISTS (SELECT 1 FROM Mails) BEGIN SELECT RAISE(FAIL, 'No'); END;
            CREATE TRIGGER LoseMail AFTER INSERT ON Mails BEGIN SELECT RAISE(FAIL, 'The mail is stored'); END;
            CREATE TRIGGER HoldReport BEFORE INSERT ON Reports WHEN EXISTS (SELECT 1 FROM Reports) BEGIN SELECT RAISE(FAIL, 'No'); END;
            CREATE TRIGGER LoseReport AFTER INSERT ON Reports BEGIN SELECT RAISE(FAIL, 'The number is stored'); END;
            """);
        Assert.Null(await harbour.AskAsync(new FindingAssigned(third, plank, "subcontractor")));
        Assert.Null(await mill.AskAsync(new InspectionClosed(second)));
        await Wait.UntilAsync(async () => await SqlAsync("SELECT COUNT(*) FROM Mails, Reports") is 1L, () => "The effects have not run.");
        await _company.StopAsync();
        await SqlAsync("DROP TRIGGER HoldMail; DROP TRIGGER LoseMail; DROP TRIGGER HoldReport; DROP TRIGGER LoseReport;");
        var backup = _company.NewFolder();
        Copy(_company.Data, backup);
        _company.Start();

        // The phone repeats the assignment. Effects run in order, so the last mail shows that no other is on its way.
        await phone.RestartAsync(online: true);
        await phone.SyncAsync();
        Assert.Null(await phone.AskAsync(new FindingAssigned(first, rust, "subcontractor")));
        var mails = await _company.ListAsync<Mail>("subcontractor", "/api/mails", all => all.Contains(new("harbour: Rust on the railing")));
        Assert.Equal(["harbour: Loose plank", "harbour: Rust on the railing"], mails.Select(mail => mail.Subject).Order());

        Assert.Null(await phone.AskAsync(new InspectionClosed(first)));
        await phone.UntilAsync(() => phone.Store.State.Inspections[first].Report is not null);
        Assert.Equal(2, phone.Store.State.Inspections[first].Report);
        Assert.Null(await phone.AskAsync(new FindingAdded(third, Guid.NewGuid(), "After the backup")));

        // No device has had the mill open since the restart.
        var found = await _company.ListAsync<FindingRow>("manager", "/api/findings?text=rust", rows => rows.Length >= 2);
        Assert.Equal(["harbour", "mill"], found.Select(row => row.Room).Order());
        await mill.RestartAsync(online: true);
        await mill.UntilAsync(() => mill.Inspection.Report is not null);
        Assert.Equal(1, mill.Inspection.Report);

        // The backup lacks a mail and a number. The phone returns the updates, and the effects run again.
        await _company.StopAsync();
        Directory.Delete(_company.Data, recursive: true);
        Copy(backup, _company.Data);
        _company.Start();
        await phone.RestartAsync(online: true);
        await _company.ListAsync<FindingRow>("manager", "/api/findings?text=backup", rows => rows.Length == 1);
        Assert.Equal(HttpStatusCode.OK, await _company.SendAsync("manager", HttpMethod.Post, "/api/resume"));
        Assert.Null(await phone.AskAsync(new InspectionClosed(third)));
        await phone.UntilAsync(() => phone.Store.State.Inspections[third].Report is not null);
        Assert.Equal([2, 3], phone.Store.State.Inspections.ByPosition().Select(inspection => inspection.Report));
    }

    [Fact]
    public async Task A_running_server_takes_new_sites()
    {
        var plots = Enumerable.Range(0, 30).Select(number => $"plot-{number}").ToList();
        foreach (var plot in plots) await _company.NewSiteAsync(plot);
        await using var visitor = await Device.OpenAsync(_company, "inspector", plots[0]);
        await visitor.StartAsync();
        await _company.ListAsync<string>("manager", "/api/sites", sites => !plots.Except(sites).Any());
    }

    private static void Copy(string from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (var file in Directory.GetFiles(from)) File.Copy(file, Path.Combine(to, Path.GetFileName(file)));
        foreach (var folder in Directory.GetDirectories(from)) Copy(folder, Path.Combine(to, Path.GetFileName(folder)));
    }

    [System.Diagnostics.CodeAnalysis.SuppressMessage("Security", "CA2100", Justification = "The texts are constants.")]
    private async Task<object?> SqlAsync(string text)
    {
        await using var office = new SqliteConnection($"Data Source={_company.Data}/office.db;Pooling=false");
        await office.OpenAsync(TestContext.Current.CancellationToken);
        await using var command = new SqliteCommand(text, office);
        return await command.ExecuteScalarAsync(TestContext.Current.CancellationToken);
    }

    public sealed record Mail(string Subject);
}
