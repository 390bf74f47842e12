using System.Data.Common;
using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Rooms;

/// <summary>
/// Finds the persons of a user. The claims in the table <c>person</c> say who each is, and <c>account</c> is an index of them. The index
/// holds hashes of ids, so that it can keep a deleted user's old sign-ins out.
/// </summary>
/// <param name="database">The host's database.</param>
/// <param name="identify">The application's function, if any. Without it, users of different issuers differ.</param>
/// <param name="logger">The host's logger.</param>
internal sealed class UserList(Database database, Func<ClaimsPrincipal, string?>? identify, ILogger logger)
{
    private const int PersonsPerQuery = 1024;

    /// <summary>Whether two persons with the same id are one user.</summary>
    public bool AreIdsUnique => identify is not null;

    public string? IdOf(ClaimsPrincipal user) =>
        (identify is null ? SignedInUser.FindId(user)?.Value : identify(user)) is { Length: > 0 } id ? id : null;

    /// <summary>The id in stored claims; <see langword="null"/> if they were deleted, or lack what the application now reads.</summary>
    public string? IdOf(byte[] claims)
    {
        try
        {
            return claims is [] ? null : IdOf(SignedInUser.Decode(claims));
        }
        catch (Exception failure)
        {
            logger.StoredUserNotIdentified(failure);
            return null;
        }
    }

    /// <summary>The sign-in of a request, still unresolved; <see langword="null"/> if there is none, or its user has no id.</summary>
    public async Task<SignedInUser?> ReadAsync(HttpContext context) => SignedInUser.IsSignedIn(context.User) && IdOf(context.User) is { } id
        ? await SignedInUser.ReadAsync(context, SignedInUser.PersonOf(context.User) ?? HashOf(id)).ConfigureAwait(false)
        : null;

    /// <summary>Gives a sign-in its stored persons, and the claims that count for it.</summary>
    public Task<SignedInUser> ResolveAsync(SignedInUser user) => database.UseAsync(connection => ResolveAsync(connection, user));

    public async Task<SignedInUser> ResolveAsync(DbConnection connection, SignedInUser user)
    {
        if (AreIdsUnique)
        {
            var persons = await FindAsync(connection, IdOf(user.Presented)!).ConfigureAwait(false);
            if (persons is []) persons.Add(await ChoosePersonAsync(connection, user.Presented).ConfigureAwait(false));
            user = user with { Person = persons[0], Persons = persons };
        }

        return user with { Claims = await SignInList.FindReplacementAsync(connection, user).ConfigureAwait(false) ?? user.Presented };
    }

    /// <summary>The persons with an id, also deleted ones.</summary>
    public Task<List<PeerId>> FindAsync(string id) => database.UseAsync(connection => FindAsync(connection, id));

    /// <summary>The persons for whom the application's code passes a principal.</summary>
    /// <exception cref="ArgumentException">The user has no id.</exception>
    public Task<List<PeerId>> FindAsync(ClaimsPrincipal user)
    {
        ArgumentNullException.ThrowIfNull(user);
        var id = IdOf(user) ?? throw new ArgumentException(SignedInUser.NoId, nameof(user));
        return Task.Run(() => AreIdsUnique ? FindAsync(id) : FindByIssuerAsync(user, id));
    }

    /// <summary>The ids of all who have entered a room, apart from deleted users.</summary>
    public async Task<IEnumerable<string>> FindMembersAsync(string room) => (await database.QueryAsync(
        "SELECT claims FROM member JOIN person ON id = member.person WHERE room = @0", row => IdOf((byte[])row[0]), room)
        .ConfigureAwait(false)).OfType<string>().Distinct().Order(StringComparer.Ordinal);

    /// <summary>The id of the user to whom a device or an alias belongs, if any.</summary>
    public async Task<string?> FindOwnerAsync(PeerId key)
    {
        const string OfDevice = "SELECT claims FROM device JOIN person ON id = device.person WHERE key = @0";
        if (await database.QueryAsync(OfDevice, row => IdOf((byte[])row[0]), key).ConfigureAwait(false) is [var id]) return id;
        return (await database.QueryAsync(
            "SELECT id FROM user_alias WHERE alias = @0", static row => Encoding.UTF8.GetString((byte[])row[0]), key)
            .ConfigureAwait(false)).SingleOrDefault();
    }

    /// <summary>The device keys of the users with an id, and the alias that the host uses for them, now or in its first dispatch.</summary>
    public async Task<List<PeerId>> FindAuthorsAsync(string id)
    {
        const string Keys = "SELECT key FROM device JOIN account USING (person) WHERE id_hash = @0";
        var keys = await database.QueryAsync(Keys, static row => new PeerId((byte[])row[0]), HashOf(id)).ConfigureAwait(false);
        return [.. keys, new PeerId(await AliasOfAsync(id).ConfigureAwait(false))];
    }

    /// <summary>The random bytes that stand for a user in logs. Devices get those logs, and must not learn the id.</summary>
    public async Task<byte[]> AliasOfAsync(string id)
    {
        const string Find = "SELECT alias FROM user_alias WHERE id_hash = @0";
        while (true)
        {
            if (await database.QueryAsync(Find, static row => (byte[])row[0], HashOf(id)).ConfigureAwait(false) is [var alias])
                return alias;
            await database.ExecuteAsync(
                "INSERT INTO user_alias VALUES (@0, @1, @2) ON CONFLICT DO NOTHING",
                RandomNumberGenerator.GetBytes(PeerId.Size),
                HashOf(id),
                Encoding.UTF8.GetBytes(id)).ConfigureAwait(false);
        }
    }

    /// <summary>Deletes the alias of a user who has no person.</summary>
    public async Task DeleteAliasAsync(string id)
    {
        await database.ExecuteAsync("DELETE FROM user_alias WHERE id_hash = @0", HashOf(id)).ConfigureAwait(false);
        await database.ScrubAsync().ConfigureAwait(false);
    }

    /// <summary>Stores who a person is.</summary>
    public async Task StoreAsync(DbConnection connection, PeerId person, ClaimsPrincipal user)
    {
        const string Sql = "INSERT INTO person (id, claims) VALUES (@0, @1) ON CONFLICT (id) DO UPDATE SET claims = @1";
        await connection.ExecuteAsync(Sql, person, SignedInUser.Encode(user)).ConfigureAwait(false);
        await IndexAsync(connection, person, user).ConfigureAwait(false);
    }

    /// <summary>Indexes the persons that 0.3.0 has stored without an index, and those whose ids change with the function.</summary>
    public async Task IndexAllAsync()
    {
        // Nothing shows whether a function has changed, so it is asked about everybody.
        var sql = $"""
            SELECT id, claims, id_hash FROM person LEFT JOIN account ON account.person = id
            WHERE id > @0 {(AreIdsUnique ? "" : $"AND (id_source IS NULL OR id_source = {(int)IdSource.Application})")}
            ORDER BY id LIMIT {PersonsPerQuery}
            """;
        var after = default(PeerId);
        while (await database.QueryAsync(sql, Read, after).ConfigureAwait(false) is [_, ..] page)
        {
            after = page[^1].Person;
            await database.InTransactionAsync([], async connection =>
            {
                foreach (var (person, claims, _) in page.Where(static row => row.IsStale))
                    await IndexAsync(connection, person, SignedInUser.Decode(claims)).ConfigureAwait(false);
                return 0;
            }).ConfigureAwait(false);
        }

        (PeerId Person, byte[] Claims, bool IsStale) Read(DbDataReader row)
        {
            var claims = (byte[])row[1];
            var isStale = IdOf(claims) is { } id && (!AreIdsUnique || row[2] is not byte[] hash || new PeerId(hash) != HashOf(id));
            return (new PeerId((byte[])row[0]), claims, isStale);
        }
    }

    /// <summary>Deletes a person's claims, removes all its devices, and marks its rooms as due.</summary>
    public Task DeleteAsync(PeerId person, DateTimeOffset now) => database.InTransactionAsync([person], sql => sql.ExecuteAsync(
        """
        UPDATE person SET claims = @1, removed_at = @2 WHERE id = @0;
        UPDATE device SET is_removed = TRUE, connected_at = 0 WHERE person = @0;
        DELETE FROM sign_in WHERE key IN (SELECT key FROM device WHERE person = @0);
        DELETE FROM replaced_claims WHERE person = @0;
        DELETE FROM user_alias WHERE id_hash IN (SELECT id_hash FROM account WHERE person = @0);
        UPDATE room SET due = due + 1 WHERE name IN (SELECT room FROM member WHERE person = @0)
        """,
        person,
        Array.Empty<byte>(),
        now.ToUnixTimeSeconds()));

    public async Task<bool> IsDeletedAsync(PeerId person) =>
        await database.UseAsync(connection => FindClaimsAsync(connection, person)).ConfigureAwait(false) is [];

    // No claim has an empty issuer.
    private static PeerId HashOf(string id) => SignedInUser.PersonOf(issuer: "", id);

    private static async Task<byte[]?> FindClaimsAsync(DbConnection connection, PeerId person) =>
        (await connection.QueryAsync("SELECT claims FROM person WHERE id = @0", static row => (byte[])row[0], person).ConfigureAwait(false))
        .SingleOrDefault();

    private IdSource SourceOf(ClaimsPrincipal user) =>
        AreIdsUnique ? IdSource.Application
        : SignedInUser.FindId(user)!.Issuer == ClaimsIdentity.DefaultIssuer ? IdSource.LocalClaim
        : IdSource.ProviderClaim;

    private async Task<List<PeerId>> FindAsync(DbConnection connection, string id)
    {
        // An instance with another function may have written the index.
        var rows = await connection.QueryAsync(
            "SELECT id, claims FROM account JOIN person ON id = account.person WHERE id_hash = @0 ORDER BY id",
            static row => (Person: new PeerId((byte[])row[0]), Claims: (byte[])row[1]),
            HashOf(id)).ConfigureAwait(false);
        return [.. rows.Where(row => row.Claims is [] || IdOf(row.Claims) == id).Select(static row => row.Person)];
    }

    private async Task<List<PeerId>> FindByIssuerAsync(ClaimsPrincipal user, string id)
    {
        var person = SignedInUser.PersonOf(user)!.Value;
        if (await database.UseAsync(connection => FindClaimsAsync(connection, person)).ConfigureAwait(false) is not null) return [person];
        if (SourceOf(user) != IdSource.LocalClaim) return [];

        // A claim that a job makes names no issuer. But if users also sign in locally, this may be a namesake of a provider's user.
        const string AnyLocal = "SELECT 1 FROM account WHERE id_source = @0 LIMIT 1";
        var mayBeLocal = SignedInUser.IsSignedIn(user)
            && await database.QueryAsync(AnyLocal, static _ => true, (int)IdSource.LocalClaim).ConfigureAwait(false) is [_];
        return !mayBeLocal && await FindAsync(id).ConfigureAwait(false) is [var only] ? [only] : [];
    }

    /// <summary>Prefers the person that the user has without the function, which may be removed again. Another user may have it.</summary>
    private async Task<PeerId> ChoosePersonAsync(DbConnection connection, ClaimsPrincipal user)
    {
        var id = IdOf(user)!;
        if (SignedInUser.PersonOf(user) is not { } usual) return HashOf(id);
        var claims = await FindClaimsAsync(connection, usual).ConfigureAwait(false);
        return claims is null || (claims is not [] && (IdOf(claims) ?? id) == id) ? usual : HashOf(id);
    }

    private Task<int> IndexAsync(DbConnection connection, PeerId person, ClaimsPrincipal user) => connection.ExecuteAsync(
        "INSERT INTO account VALUES (@0, @1, @2) ON CONFLICT (person) DO UPDATE SET id_hash = @1, id_source = @2",
        person,
        HashOf(IdOf(user)!),
        (int)SourceOf(user));

    // These numbers are stored.
    private enum IdSource
    {
        ProviderClaim = 0,
        LocalClaim = 1,
        Application = 2,
    }
}
