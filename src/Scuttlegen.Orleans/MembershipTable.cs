using System.Data.Common;
using System.Globalization;
using Orleans;
using Orleans.Runtime;

namespace Scuttlegen.Rooms;

/// <summary>
/// Keeps the membership of Orleans in the host's schema. Orleans' own provider for PostgreSQL needs scripts that its package does not hold.
/// Each change raises the version of the table, so that version also serves as the tag of each row.
/// </summary>
/// <remarks>The column <c>host_name</c> ends with a space and the cluster's id. A row without one is of another cluster.</remarks>
internal sealed class MembershipTable(Database database, string cluster) : IMembershipTable
{
    private const string Raise = "UPDATE membership SET version = @0 WHERE version = @1";
    private const string Exists = "EXISTS (SELECT FROM silo WHERE address = @2)";
    private const string ClusterOfRow = "coalesce(substring(host_name FROM ' (.*)'), '')";

    /// <summary>The host has created the tables. Two clusters would take rooms from each other, and miss each other's removals.</summary>
    public async Task InitializeMembershipTableAsync(bool tryInitTableVersion, CancellationToken cancellationToken)
    {
        var others = await database.QueryAsync(
            $"SELECT {ClusterOfRow} FROM silo WHERE {ClusterOfRow} <> @0 AND status <> @1 AND alive_at > now() - interval '2 minutes'",
            static row => row.GetString(0),
            cluster,
            (int)SiloStatus.Dead).WaitAsync(cancellationToken).ConfigureAwait(false);
        if (others is not [var other, ..]) return;
        throw new InvalidOperationException(
            $"Instances with the ClusterId '{other}' have served these rooms in the last two minutes, but this one has '{cluster}'. "
            + "Give it their ClusterId or another schema, or stop them first.");
    }

    public Task DeleteMembershipTableEntriesAsync(string clusterId, CancellationToken cancellationToken) =>
        database.ExecuteAsync($"DELETE FROM silo WHERE {ClusterOfRow} = @0", clusterId).WaitAsync(cancellationToken);

    public Task CleanupDefunctSiloEntriesAsync(DateTimeOffset beforeDate, CancellationToken cancellationToken) => database.ExecuteAsync(
        "DELETE FROM silo WHERE status = @0 AND greatest(started_at, alive_at) < @1 AND @1 > ALL (suspected_at)",
        (int)SiloStatus.Dead,
        beforeDate.UtcDateTime).WaitAsync(cancellationToken);

    public Task<MembershipTableData> ReadRowAsync(SiloAddress key, CancellationToken cancellationToken) =>
        ReadAsync("address = @1", key.ToParsableString()).WaitAsync(cancellationToken);

    public Task<MembershipTableData> ReadAllAsync(CancellationToken cancellationToken) => ReadAsync("true").WaitAsync(cancellationToken);

    public Task<bool> InsertRowAsync(MembershipEntry entry, TableVersion tableVersion, CancellationToken cancellationToken) => WriteAsync(
        $"WITH raised AS ({Raise} AND NOT {Exists} RETURNING 1) INSERT INTO silo SELECT @2, @3, @4, @5, @6, @7, @8, @9, @10 FROM raised",
        entry,
        tableVersion).WaitAsync(cancellationToken);

    public Task<bool> UpdateRowAsync(
        MembershipEntry entry, string etag, TableVersion tableVersion, CancellationToken cancellationToken) => WriteAsync(
        $"""
        WITH raised AS ({Raise} AND {Exists} RETURNING 1)
        UPDATE silo SET status = @3, alive_at = greatest(alive_at, @8), suspected_by = @9, suspected_at = @10 FROM raised WHERE address = @2
        """,
        entry,
        tableVersion).WaitAsync(cancellationToken);

    public Task UpdateIAmAliveAsync(MembershipEntry entry, CancellationToken cancellationToken) => database.ExecuteAsync(
        "UPDATE silo SET alive_at = @1 WHERE address = @0", entry.SiloAddress.ToParsableString(), InUtc(entry.IAmAliveTime))
        .WaitAsync(cancellationToken);

    // The interface still requires its obsolete methods.
    Task IMembershipTable.InitializeMembershipTable(bool tryInit) => InitializeMembershipTableAsync(tryInit, default);

    Task IMembershipTable.DeleteMembershipTableEntries(string clusterId) => DeleteMembershipTableEntriesAsync(clusterId, default);

    Task IMembershipTable.CleanupDefunctSiloEntries(DateTimeOffset beforeDate) => CleanupDefunctSiloEntriesAsync(beforeDate, default);

    Task<MembershipTableData> IMembershipTable.ReadRow(SiloAddress key) => ReadRowAsync(key, default);

    Task<MembershipTableData> IMembershipTable.ReadAll() => ReadAllAsync(default);

    Task<bool> IMembershipTable.InsertRow(MembershipEntry entry, TableVersion version) => InsertRowAsync(entry, version, default);

    Task<bool> IMembershipTable.UpdateRow(MembershipEntry entry, string etag, TableVersion version) =>
        UpdateRowAsync(entry, etag, version, default);

    Task IMembershipTable.UpdateIAmAlive(MembershipEntry entry) => UpdateIAmAliveAsync(entry, default);

    private static DateTime InUtc(DateTime time) => DateTime.SpecifyKind(time, DateTimeKind.Utc);

    private static MembershipEntry ReadEntry(DbDataReader row) => new()
    {
        SiloAddress = SiloAddress.FromParsableString(row.GetString(1)),
        Status = (SiloStatus)row.GetInt32(2),
        SiloName = row.GetString(3),
        HostName = row.GetString(4).Split(' ')[0],
        ProxyPort = row.GetInt32(5),
        StartTime = row.GetDateTime(6),
        IAmAliveTime = row.GetDateTime(7),
        SuspectTimes =
            [.. row.GetFieldValue<string[]>(8).Select(SiloAddress.FromParsableString).Zip(row.GetFieldValue<DateTime[]>(9), Tuple.Create)],
    };

    private async Task<MembershipTableData> ReadAsync(string condition, params object[] values)
    {
        var rows = await database.QueryAsync(
            $"SELECT version, silo.* FROM membership LEFT JOIN silo ON {ClusterOfRow} = @0 AND {condition}",
            static row => (Version: row.GetInt32(0), Entry: row.IsDBNull(1) ? null : ReadEntry(row)),
            [cluster, .. values]).ConfigureAwait(false);
        var tag = rows[0].Version.ToString(CultureInfo.InvariantCulture);
        var entries = rows.Select(static row => row.Entry).OfType<MembershipEntry>();
        return new([.. entries.Select(entry => Tuple.Create(entry, tag))], new TableVersion(rows[0].Version, tag));
    }

    private async Task<bool> WriteAsync(string sql, MembershipEntry entry, TableVersion version) => await database.ExecuteAsync(
        sql,
        version.Version,
        int.Parse(version.VersionEtag, CultureInfo.InvariantCulture),
        entry.SiloAddress.ToParsableString(),
        (int)entry.Status,
        entry.SiloName,
        $"{entry.HostName} {cluster}",
        entry.ProxyPort,
        InUtc(entry.StartTime),
        InUtc(entry.IAmAliveTime),
        (entry.SuspectTimes ?? []).Select(static vote => vote.Item1.ToParsableString()).ToArray(),
        (entry.SuspectTimes ?? []).Select(static vote => InUtc(vote.Item2)).ToArray()).ConfigureAwait(false) > 0;
}
