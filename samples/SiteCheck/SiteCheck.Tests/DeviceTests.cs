using System.Net;
using Scuttlegen;
using Scuttlegen.Sync;

namespace SiteCheck.Tests;

/// <summary>What people do on their devices, online and offline.</summary>
public sealed class DeviceTests(Company company)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Offline_work_survives_a_kill_and_is_counted_until_the_server_has_it()
    {
        var site = await company.NewSiteAsync();
        await using var laptop = await Device.OpenAsync(company, "inspector", site);
        await laptop.StartAsync();
        await using var tablet = await Device.OpenAsync(company, "inspector", site);
        await tablet.DisposeAsync();
        await using (var killed = Terminal(company.Nowhere))
        {
            await killed.SayAsync("tick 1\nfind Loose plank\nassign inspector");
            await killed.SeesAsync("Saved on this device: assign");
            await killed.SeesAsync("Offline, 3 not yet on the server");
        }

        await tablet.RestartAsync(online: false);
        Assert.Equal([(site, 3, 0)], await tablet.Sites.ListAsync(Cancellation));
        await tablet.DisposeAsync();

        await using var online = Terminal(company.Address);
        await online.SeesAsync("UpToDate, 0 not yet on the server");
        await laptop.UntilAsync(() => laptop.Findings is [_, { Title: "Loose plank", Assignee: "inspector" }]);
        Assert.True(laptop.Inspection.Checklist[0].IsDone);
        await online.SayAsync("assign inspector\nclose\ntick 2");
        await online.SeesAsync("Not accepted: assigning \"Loose plank\" to inspector. It was already assigned to inspector.");
        await online.SeesAsync("Not accepted: ticking \"Fire exits\" in \"Weekly round\". The inspection was already closed.");

        SampleProcess Terminal(string server) =>
            SampleProcess.StartProject("SiteCheck/SiteCheck.Terminal", "--server", server, "--site", site, "--folder", tablet.Folder);
    }

    [Fact]
    public async Task Two_offline_devices_of_one_user_have_that_users_name_and_rights()
    {
        var site = await company.NewSiteAsync();
        await using var laptop = await Device.OpenAsync(company, "inspector", site);
        await using var phone = await Device.OpenAsync(company, "inspector", site);
        foreach (var device in new[] { laptop, phone })
        {
            await device.RestartAsync(online: false);
            await device.Store.DispatchAsync(InspectionStarted.Usual("In the cellar"), Cancellation);
            await device.Store.DispatchAsync(new FindingAdded(device.Inspection.Id, Guid.NewGuid(), "Damp"), Cancellation);
        }

        await ReconnectAsync(laptop, phone);
        var findings = phone.Store.State.Findings;
        Assert.Equal(["inspector", "inspector"], findings.Select(finding => finding.Author));
        Assert.NotEqual(laptop.Store.Source.Peer, phone.Store.Source.Peer);
    }

    [Theory]
    [InlineData(Severity.Major, Severity.Critical)]
    [InlineData(Severity.Critical, Severity.Major)]
    public async Task Offline_ticks_and_notes_merge_and_the_higher_severity_wins(Severity first, Severity second)
    {
        var site = await company.NewSiteAsync();
        await using var inspector = await Device.OpenAsync(company, "inspector", site);
        var (inspection, finding) = await inspector.StartAsync();
        await using var manager = await Device.OpenAsync(company, "manager", site);
        foreach (var (device, item, notes, severity) in new[] { (inspector, 0, "North side.", first), (manager, 2, "Paint it.", second) })
        {
            await device.RestartAsync(online: false);
            device.Store.Dispatch(new ItemTicked(inspection, item, IsDone: true));
            device.Store.Dispatch(new NotesEdited(inspection, finding, device.Findings[0].Notes.PrepareInsert(0, notes)));
            device.Store.Dispatch(new FindingRated(inspection, finding, Severity.Minor, severity));
        }

        await ReconnectAsync(inspector, manager);
        Assert.Equal([true, false, true], manager.Inspection.Checklist.Select(check => check.IsDone));
        Assert.Contains(manager.Findings[0].Notes.ToString(), new[] { "North side.Paint it.", "Paint it.North side." });
        Assert.Equal(Severity.Critical, manager.Findings[0].Severity);
    }

    [Fact]
    public async Task Names_appear_and_vanish_as_people_open_and_close_a_site()
    {
        var site = await company.NewSiteAsync();
        await using var inspector = await Device.OpenAsync(company, "inspector", site);
        using var me = inspector.Store.Join(new Viewing());
        using var otherWindow = inspector.Store.Join(new Viewing());
        await using (var manager = await Device.OpenAsync(company, "manager", site))
        {
            var slot = manager.Store.Join(new Viewing());
            await inspector.UntilAsync(() => Viewing.NamesOfOthers(inspector.Store, me).SequenceEqual(["manager"]));
            await manager.UntilAsync(() => slot.Others.Length == 2);
            Assert.Equal(["inspector"], Viewing.NamesOfOthers(manager.Store, slot));
        }

        await inspector.UntilAsync(() => !Viewing.NamesOfOthers(inspector.Store, me).Any());
    }

    [Fact]
    public async Task Undo_takes_back_ones_own_edits_and_keeps_a_colleagues()
    {
        var site = await company.NewSiteAsync();
        await using var inspector = await Device.OpenAsync(company, "inspector", site);
        var (inspection, finding) = await inspector.StartAsync();
        var undo = SiteUndo.For(inspector.Store);
        undo.Dispatch(new ItemTicked(inspection, 0, IsDone: true));
        undo.Dispatch(new FindingRated(inspection, finding, Severity.Minor, Severity.Major));
        var last = undo.Dispatch(new NotesEdited(inspection, finding, inspector.Findings[0].Notes.PrepareInsert(0, "North")));
        await inspector.Store.Sync.WhenConfirmedAsync(last, Cancellation);
        await using var manager = await Device.OpenAsync(company, "manager", site);
        manager.Store.Dispatch(new NotesEdited(inspection, finding, manager.Findings[0].Notes.PrepareInsert(0, "Paint it.")));
        manager.Store.Dispatch(new FindingRated(inspection, finding, Severity.Major, Severity.Critical));
        await inspector.UntilAsync(() => inspector.Findings[0].Severity == Severity.Critical);

        while (undo.CanUndo) Assert.Null(undo.Undo());
        await manager.UntilAsync(() => !manager.Inspection.Checklist[0].IsDone);
        Assert.Equal("Paint it.", manager.Findings[0].Notes.ToString());
        Assert.Equal(Severity.Critical, manager.Findings[0].Severity);

        Assert.Null(await inspector.AskAsync(new InspectionClosed(inspection)));
        Assert.Contains(nameof(SiteRules.IsOpen), undo.Redo()?.DecidedBy, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_subcontractor_gets_only_the_own_site_and_cannot_close_an_inspection()
    {
        var other = await company.NewSiteAsync();
        await using var inspector = await Device.OpenAsync(company, "inspector", await company.NewSiteAsync("harbour"));
        var (inspection, _) = await inspector.StartAsync();
        await using var subcontractor = await Device.OpenAsync(company, "subcontractor", "harbour");

        Assert.Null(await subcontractor.AskAsync(new ItemTicked(inspection, 0, IsDone: true)));
        var rejection = await subcontractor.AskAsync(new InspectionClosed(inspection));
        Assert.Equal("Your role does not allow that.", Rejections.Explain(rejection!));
        await Assert.ThrowsAsync<UnauthorizedAccessException>(() => subcontractor.Sites.OpenAsync(other, Cancellation));
        await company.ListAsync<string>("manager", "/api/sites", sites => sites.Contains(other) && sites.Contains("harbour"));
        Assert.Equal(["harbour"], await company.ListAsync<string>("subcontractor", "/api/sites", _ => true));
        Assert.Equal(HttpStatusCode.Forbidden, await company.SendAsync("subcontractor", HttpMethod.Get, "/api/findings?text=rust"));
    }

    [Fact]
    public async Task A_closed_inspection_is_final_and_the_author_of_a_late_edit_is_told()
    {
        var site = await company.NewSiteAsync();
        await using var inspector = await Device.OpenAsync(company, "inspector", site);
        var (inspection, _) = await inspector.StartAsync();
        await using var late = await Device.OpenAsync(company, "manager", site);
        await late.RestartAsync(online: false);
        var edit = new ItemTicked(inspection, 0, IsDone: true);
        late.Store.Dispatch(edit);
        Assert.Null(await inspector.AskAsync(new InspectionClosed(inspection)));

        await ReconnectAsync(late);
        Assert.Equal(edit, Assert.Single(late.Status.Rejected).Update.Action);
        Assert.True(late.Inspection is { IsClosed: true, Checklist: [{ IsDone: false }, ..] });
    }

    [Fact]
    public async Task A_lost_phone_neither_reads_nor_writes_and_the_laptop_goes_on()
    {
        var site = await company.NewSiteAsync();
        await using var inspector = await Device.OpenAsync(company, "inspector", site);
        var (inspection, _) = await inspector.StartAsync();
        await using var laptop = await Device.OpenAsync(company, "manager", site);
        await using var phone = await Device.OpenAsync(company, "manager", site);

        Assert.Equal(HttpStatusCode.OK, await company.SendAsync("manager", HttpMethod.Delete, $"/api/devices/{phone.Store.Source.Peer}"));
        var removedAt = DateTimeOffset.UtcNow;
        await phone.UntilAsync(() => phone.Status.Phase == SyncPhase.LockedOut);
        phone.Store.Dispatch(new FindingAdded(inspection, Guid.NewGuid(), "By the thief"));
        Assert.Null(await laptop.AskAsync(new FindingAdded(inspection, Guid.NewGuid(), "After the loss")));
        await phone.RestartAsync(online: true);
        await phone.UntilAsync(() => phone.Status.Phase == SyncPhase.LockedOut);

        await laptop.SyncAsync();
        Assert.Equal(["Rust on the railing", "After the loss"], laptop.Findings.Select(finding => finding.Title));
        Assert.DoesNotContain(phone.Findings, finding => finding.Title == "After the loss");

        // A new device needs a sign-in after the removal, and the time of a sign-in has whole seconds.
        await laptop.UntilAsync(() => DateTimeOffset.UtcNow.ToUnixTimeSeconds() > removedAt.ToUnixTimeSeconds());
        await using var newPhone = await Device.OpenAsync(company, "manager", site);
        Assert.Equal(2, newPhone.Findings.Count);
    }

    /// <summary>One after the other, so the last one has all changes.</summary>
    private static async Task ReconnectAsync(params Device[] devices)
    {
        foreach (var device in devices)
        {
            await device.RestartAsync(online: true);
            await device.SyncAsync();
        }
    }
}
