using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Crdt;
using Scuttlegen.Tables;
using Scuttlegen.Testing;

namespace SiteCheck.Tests;

public sealed class UpgradeTests
{
    [Fact]
    public void A_new_rule_spares_the_offline_work_of_a_device_with_the_old_version()
    {
        var network = new SimulatedNetwork<NextStore, NextSite>(peers: 1);
        var (server, phone) = (0, network.AddPeer<SiteStore, Site>());
        var started = InspectionStarted.Usual("Round");
        network.Dispatch(server, started);
        network.Run(TimeSpan.FromSeconds(5));

        network.Disconnect(phone);
        network.Dispatch(phone, new FindingAdded(started.Inspection, Guid.NewGuid(), "?"));
        network.Run(TimeSpan.FromSeconds(1));
        network.Upgrade(phone);
        network.Dispatch(phone, new FindingAdded(started.Inspection, Guid.NewGuid(), "!"));
        network.Settle();

        Assert.Equal("?", Assert.Single(network.ConfirmedStateOf(phone).Defects).Title);
    }

    [Fact]
    public void A_snapshot_with_lists_becomes_the_tables_that_a_replay_gives()
    {
        var started = new InspectionStarted(Guid.NewGuid(), "Round", []);
        var added = new FindingAdded(started.Inspection, Guid.NewGuid(), "Rust");
        var replayed = new SimulatedNetwork<SiteStore, Site>(peers: 1);
        replayed.Dispatch(0, started, added);

        var migrated = new SimulatedNetwork<SiteStore, Site>(peers: 0);
        migrated.Dispatch(migrated.AddPeer<ListStore, ListSite>(keeps: (_, _) => true), added);
        migrated.Run(TimeSpan.FromSeconds(5));
        migrated.Cut(0);
        migrated.Run(TimeSpan.FromSeconds(5));
        migrated.Upgrade(0);
        Assert.Equal(replayed[0], migrated[0]);
    }
}

/// <summary>A next version of <see cref="Site"/>, which has renamed its tables.</summary>
public sealed record NextSite(AccessControl Access, Table<Guid, Inspection> Visits, Table<Guid, Finding> Defects);

/// <summary>The next version has a new rule. Of the old reducers, it repeats only those that the test needs.</summary>
[GossipStore(typeof(NextSite), Name = "site", Version = 2, StateVersion = 2, HasAuthority = true)]
public sealed partial class NextStore
{
    [Guard]
    public static bool IsOpen(NextSite site, FindingAdded action) => site.Visits.Find(action.Inspection) is { IsClosed: false };

    [Guard(Since = 2)]
    public static bool HasTitle(NextSite site, FindingAdded action) => action.Title.Length >= 3;

    [Reducer]
    public static NextSite Apply(NextSite site, InspectionStarted action) =>
        site with { Visits = SiteReducers.Apply(new Site(site.Access, site.Visits, site.Defects), action).Inspections };

    [Reducer]
    public static NextSite Apply(NextSite site, FindingAdded action, ReplayContext context) =>
        site with { Defects = SiteReducers.Apply(new Site(site.Access, site.Visits, site.Defects), action, context).Findings };
}

/// <summary>The layout of version 1.</summary>
public sealed record ListSite(AccessControl Access, ImmutableList<ListInspection> Inspections);

public sealed record ListInspection(
    Guid Id, string Title, ImmutableList<Check> Checklist, ImmutableList<ListFinding> Findings, bool IsClosed = false, int? Report = null);

public sealed record ListFinding(
    Guid Id, string Title, string Author, ReplicatedText Notes, Severity Severity = Severity.Minor, string? Assignee = null)
{
    public ImmutableList<Photo> Photos { get; init; } = [];
}

[GossipStore(typeof(ListSite), Name = "site", StateVersion = 1, HasAuthority = true)]
public sealed partial class ListStore
{
    [Reducer]
    public static ListSite Apply(ListSite site, FindingAdded action) =>
        site with { Inspections = [new(action.Inspection, "Round", [], [new(action.Finding, action.Title, "", ReplicatedText.Empty)])] };
}
