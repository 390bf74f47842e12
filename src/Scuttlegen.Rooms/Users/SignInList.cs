using System.Data.Common;
using System.Security.Claims;

namespace Scuttlegen.Rooms;

/// <summary>Keeps the claims of each device's last sign-in, and those with which the application has replaced a user's claims.</summary>
internal sealed class SignInList(Database database)
{
    /// <summary>
    /// Gives each device that 0.3.0 has served last the claims of its person, because that release stored no others. It runs when the
    /// database is opened, and leaves a sign-in alone that another instance has stored meanwhile.
    /// </summary>
    public const string Migration = $"""
        INSERT INTO sign_in SELECT key, claims, NULL, connected_at, connected_at FROM device JOIN person ON id = device.person
        WHERE NOT is_removed
          AND NOT EXISTS (SELECT 1 FROM sign_in WHERE sign_in.key = device.key AND sign_in.connected_at = device.connected_at)
        {Overwrite} WHERE sign_in.connected_at < excluded.connected_at
        """;

    private const int MaxOutdated = 2 * DeviceList.MaxDevices;

    private const string Overwrite = """
        ON CONFLICT (key) DO UPDATE SET claims = excluded.claims, fingerprint = excluded.fingerprint,
          issued_at = excluded.issued_at, connected_at = excluded.connected_at
        """;

    /// <summary>Stores the sign-in of a device.</summary>
    public static Task StoreAsync(DbConnection connection, PeerId key, SignedInUser user, DateTimeOffset now) =>
        connection.ExecuteAsync(
            $"INSERT INTO sign_in VALUES (@0, @1, @2, @3, @4) {Overwrite}",
            key,
            user.ClaimsToBytes(),
            user.ComputeFingerprint(),
            (user.IssuedAt ?? now).ToUnixTimeSeconds(),
            now.ToUnixTimeSeconds());

    /// <summary>The claims that replace those of a sign-in, if it was issued or in use when the application passed them.</summary>
    public static async Task<ClaimsPrincipal?> FindReplacementAsync(DbConnection connection, SignedInUser user)
    {
        foreach (var person in user.Persons)
        {
            if (await FindReplacedAsync(connection, person).ConfigureAwait(false) is not var (claims, at, outdated)) continue;
            if (user.IssuedAt?.ToUnixTimeSeconds() < at || outdated.AsSpan().IndexOf(user.ComputeFingerprint()) >= 0)
                return SignedInUser.Decode(claims);
        }

        return null;
    }

    /// <summary>The devices of a person that are not removed, the one with the newest claims first.</summary>
    public Task<List<(PeerId Key, byte[] Claims)>> OfAsync(PeerId person) => database.QueryAsync(
        """
        SELECT key, claims FROM device JOIN sign_in USING (key) WHERE person = @0 AND NOT is_removed
        ORDER BY issued_at DESC, device.connected_at DESC, key
        """,
        static row => (new PeerId((byte[])row[0]), (byte[])row[1]),
        person);

    /// <summary>The last sign-in of a device; <see langword="null"/> if the device is removed.</summary>
    public async Task<SignedInUser?> FindAsync(PeerId person, PeerId key) =>
        (await OfAsync(person).ConfigureAwait(false)).Find(device => device.Key == key).Claims is { } claims
            ? SignedInUser.FromBytes(person, claims)
            : null;

    /// <summary>Replaces the claims of all sign-ins that a person has had so far. A deleted person gets none.</summary>
    public Task ReplaceAsync(PeerId person, ClaimsPrincipal user, DateTimeOffset now) => database.InTransactionAsync([person], async sql =>
    {
        var inUse = await sql.QueryAsync(
            "SELECT fingerprint FROM device JOIN sign_in USING (key) WHERE person = @0 AND fingerprint IS NOT NULL",
            static row => (byte[])row[0],
            person).ConfigureAwait(false);
        var earlier = (await FindReplacedAsync(sql, person).ConfigureAwait(false))?.Outdated ?? [];
        var outdated = inUse.Concat(earlier.Chunk(SignedInUser.FingerprintSize)).DistinctBy(Convert.ToHexString).Take(MaxOutdated);
        return await sql.ExecuteAsync(
            """
            UPDATE sign_in SET claims = @1 WHERE key IN (SELECT key FROM device WHERE person = @0);
            INSERT INTO replaced_claims SELECT id, @1, @2, @3 FROM person WHERE id = @0 AND length(claims) > 0
            ON CONFLICT (person) DO UPDATE SET claims = @1, replaced_at = @2, outdated = @3
            """,
            person,
            SignedInUser.Encode(user),
            now.ToUnixTimeSeconds(),
            outdated.SelectMany(static fingerprint => fingerprint).ToArray()).ConfigureAwait(false);
    });

    private static async Task<Replaced?> FindReplacedAsync(DbConnection connection, PeerId person) => (await connection.QueryAsync(
        "SELECT claims, replaced_at, outdated FROM replaced_claims WHERE person = @0",
        static row => new Replaced((byte[])row[0], row.GetInt64(1), (byte[])row[2]),
        person).ConfigureAwait(false)).SingleOrDefault();

    /// <param name="Claims">The new claims.</param>
    /// <param name="At">When they were passed, in seconds since 1970.</param>
    /// <param name="Outdated">The fingerprints of the sign-ins that were in use, one after the other.</param>
    private sealed record Replaced(byte[] Claims, long At, byte[] Outdated);
}
