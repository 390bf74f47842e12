using System.Collections.Immutable;
using System.Security.Claims;

namespace Scuttlegen.Rooms;

public sealed partial class RoomHost<TState>
{
    // These claims identify the user or describe a sign-in, so a principal that a job makes usually lacks them.
    private static readonly string[] ClaimsOfSignIn =
    [
        "sub", "iss", "aud", "exp", "nbf", "iat", "jti", "sid", "azp", "amr", "nonce", "auth_time",
        ClaimTypes.NameIdentifier, ClaimTypes.AuthenticationMethod,
    ];

    /// <summary>Finds a user by id.</summary>
    /// <param name="id">The user's id: see <see cref="RoomsBuilder{TState}.IdentifyUsers"/>.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>Whom the call has found: nobody if the user has never connected, and several if two issuers have used this id.</returns>
    /// <exception cref="IOException">The database or a room fails.</exception>
    public async Task<ImmutableArray<RoomUser>> FindUserAsync(string id, CancellationToken cancellationToken = default)
    {
        var found = ImmutableArray.CreateBuilder<RoomUser>();
        foreach (var person in await FindPersonsAsync(id, cancellationToken).ConfigureAwait(false))
        {
            if (!await Parts.Users.IsDeletedAsync(person).ConfigureAwait(false))
                found.Add(await DescribeAsync(id, person).ConfigureAwait(false));
        }

        return found.ToImmutable();
    }

    /// <summary>Finds the application's id of the user to whom a device belongs, even if the device was removed.</summary>
    /// <param name="key">The device's key, such as the <c>Source.Peer</c> of an update.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns><see langword="null"/> for the host itself, for an unknown device, and for a deleted user.</returns>
    /// <exception cref="IOException">The database fails.</exception>
    public Task<string?> FindUserIdAsync(PeerId key, CancellationToken cancellationToken = default) =>
        Task.Run(() => Parts.Users.FindOwnerAsync(key), cancellationToken).WaitAsync(cancellationToken);

    /// <summary>The devices with which a user has connected and that are not removed, the last connected one first.</summary>
    /// <param name="user">The user. If you have only an id, call <see cref="FindUserAsync"/>.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="ArgumentException">No claim identifies the user.</exception>
    public async Task<ImmutableArray<(PeerId Key, DateTimeOffset LastConnected)>> DevicesOfAsync(
        ClaimsPrincipal user, CancellationToken cancellationToken = default)
    {
        var persons = await Parts.Users.FindAsync(user).WaitAsync(cancellationToken).ConfigureAwait(false);
        var lists = await Task.WhenAll(persons.Select(Parts.Devices.DevicesOfAsync)).ConfigureAwait(false);
        return [.. lists.SelectMany(static devices => devices).OrderByDescending(static device => device.LastConnected)];
    }

    /// <summary>
    /// Locks a device out of all rooms, for good. Its connections end. In rooms with an authority, all its updates that arrive later are
    /// rejected, also if they are backdated or come through a teammate. The user's next new device needs a fresh sign-in.
    /// </summary>
    /// <param name="key">The device's key.</param>
    /// <param name="cancellationToken">Ends the wait for the open rooms. The device stays removed.</param>
    /// <returns>Whether a device with this key has ever connected.</returns>
    public async Task<bool> RemoveDeviceAsync(PeerId key, CancellationToken cancellationToken = default)
    {
        if (await Parts.Devices.FindAsync(key).ConfigureAwait(false) is not var (person, _)) return false;
        await Parts.Devices.RemoveAsync(key, person, Parts.Time.GetUtcNow()).ConfigureAwait(false);
        await Router.RemoveDeviceAsync(person, key).WaitAsync(cancellationToken).ConfigureAwait(false);
        return true;
    }

    /// <summary>
    /// Replaces a user's claims, and then does what <see cref="RecheckUserAsync"/> does. From now on
    /// <see cref="RoomsBuilder{TState}.Authorize"/> gets these claims in place of those in the user's present cookies and tokens.
    /// </summary>
    /// <remarks>
    /// A claim that <paramref name="user"/> lacks is taken away, so a principal with only an id and a name can lock the user out. The host
    /// then logs a warning with the types of the lost claims. To keep the user's claims, call <see cref="RecheckUserAsync"/>.
    /// </remarks>
    /// <param name="user">The user with all present claims. If it has only its id, nothing is replaced.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="ArgumentException">No claim identifies the user.</exception>
    public Task RecheckAsync(ClaimsPrincipal user, CancellationToken cancellationToken = default) =>
        ReplaceClaimsAsync(user, Parts.Users.FindAsync(user)).WaitAsync(cancellationToken);

    /// <summary>
    /// Asks <see cref="RoomsBuilder{TState}.Authorize"/> again about a user, at once. Otherwise a change takes up to five minutes. The
    /// user's devices connect again, so their cookies and tokens are checked, too.
    /// </summary>
    /// <inheritdoc cref="FindUserAsync"/>
    public async Task<ImmutableArray<RoomUser>> RecheckUserAsync(string id, CancellationToken cancellationToken = default)
    {
        var found = await FindUserAsync(id, cancellationToken).ConfigureAwait(false);
        await Task.WhenAll(found.Select(user => Router.RecheckAsync(user.Person))).WaitAsync(cancellationToken).ConfigureAwait(false);
        return found;
    }

    /// <summary>
    /// Asks <see cref="RoomsBuilder{TState}.Authorize"/> again about one room, at once: for its members, and for all devices that wait to
    /// enter it or follow it.
    /// </summary>
    /// <param name="room">The room's name.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>The ids of the users who have ever entered the room, in ordinal order.</returns>
    /// <exception cref="KeyNotFoundException">There is no such room.</exception>
    /// <exception cref="IOException">The database or the room fails.</exception>
    public async Task<ImmutableArray<string>> RecheckRoomAsync(string room, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(room);
        if (!await ExistsAsync(room, cancellationToken).ConfigureAwait(false))
            throw new KeyNotFoundException($"There is no room '{room}'.");
        await Router.RecheckRoomAsync(room).WaitAsync(cancellationToken).ConfigureAwait(false);
        return [.. await Parts.Users.FindMembersAsync(room).ConfigureAwait(false)];
    }

    /// <summary>
    /// Deletes a user's stored claims, removes all devices, and clears the person's name and roles in each room. The user's updates and
    /// files stay, and each log holds the name until an erasing cut. Only a later sign-in can connect again. The call can be repeated.
    /// </summary>
    /// <inheritdoc cref="FindUserAsync" path="/param"/>
    /// <returns>The user's persons, with the rooms to cut; none if the user has never connected.</returns>
    /// <exception cref="InvalidOperationException">Users of several issuers have this id. Nothing was deleted.</exception>
    /// <exception cref="IOException">The database or a room fails. The host goes on with the rooms in the background.</exception>
    public async Task<ImmutableArray<RoomUser>> DeleteUserAsync(string id, CancellationToken cancellationToken = default)
    {
        // An instance that identifies users in another way may have stored the user since this one has started.
        await Task.Run(Parts.Users.IndexAllAsync, cancellationToken).ConfigureAwait(false);
        var persons = await FindPersonsAsync(id, cancellationToken).ConfigureAwait(false);
        if (persons.Count > 1 && !Parts.Users.AreIdsUnique)
            throw new InvalidOperationException("Users of several issuers have this id. Call IdentifyUsers to say who is who.");
        if (persons is []) await Parts.Users.DeleteAliasAsync(id).WaitAsync(cancellationToken).ConfigureAwait(false);
        return [.. await Task.WhenAll(persons.Select(DeletePersonAsync)).WaitAsync(cancellationToken).ConfigureAwait(false)];

        async Task<RoomUser> DeletePersonAsync(PeerId person)
        {
            await Parts.Users.DeleteAsync(person, Parts.Time.GetUtcNow()).ConfigureAwait(false);
            await Task.WhenAll(Router.RecheckAsync(person), Parts.Database.ScrubAsync()).ConfigureAwait(false);

            // A closed room clears the name when it opens. The second recheck waits for those verdicts.
            var user = await DescribeAsync(id, person).ConfigureAwait(false);
            foreach (var room in user.Rooms) await Router.WakeAsync(room, cancellationToken).ConfigureAwait(false);
            await Router.RecheckAsync(person).ConfigureAwait(false);
            return user;
        }
    }

    private Task<List<PeerId>> FindPersonsAsync(string id, CancellationToken cancellationToken)
    {
        ArgumentException.ThrowIfNullOrEmpty(id);
        return Task.Run(() => Parts.Users.FindAsync(id), cancellationToken);
    }

    private async Task<RoomUser> DescribeAsync(string id, PeerId person) => new()
    {
        Id = id,
        Person = person,
        Devices = [.. (await Parts.Devices.DevicesOfAsync(person).ConfigureAwait(false)).Select(static device => device.Key)],
        Rooms = [.. (await Parts.Devices.RoomsOfAsync(person).ConfigureAwait(false)).Order(StringComparer.Ordinal)],
    };

    private async Task ReplaceClaimsAsync(ClaimsPrincipal user, Task<List<PeerId>> finding)
    {
        var persons = await finding.ConfigureAwait(false);
        var id = Parts.Users.IdOf(user)!;

        // A job may make a principal from the id alone. That must not take the user's claims away.
        var hasClaims = user.Claims.Skip(1).Any()
            && user.Claims.Any(static claim => claim.Type is not ("sub" or ClaimTypes.NameIdentifier));
        if (persons is [])
        {
            // Asking again does no harm to a namesake.
            persons = await Parts.Users.FindAsync(id).ConfigureAwait(false);
            if (hasClaims && persons is not []) Parts.Logger.ClaimsNotReplaced(SignedInUser.FindId(user)?.Issuer ?? "");
        }
        else if (hasClaims)
        {
            foreach (var person in persons)
            {
                var lost = await FindLostClaimsAsync(person, user).ConfigureAwait(false);
                await Parts.SignIns.ReplaceAsync(person, user, Parts.Time.GetUtcNow()).ConfigureAwait(false);
                if (lost is not "") Parts.Logger.ClaimsTakenAway(person, lost);
            }
        }

        await Task.WhenAll(persons.Select(Router.RecheckAsync)).ConfigureAwait(false);
    }

    /// <summary>Names the types of claims that a person's sign-ins have, and a principal lacks. Values may be personal data.</summary>
    private async Task<string> FindLostClaimsAsync(PeerId person, ClaimsPrincipal user)
    {
        var signIns = await Parts.SignIns.OfAsync(person).ConfigureAwait(false);
        var present = signIns.Where(static signIn => signIn.Claims is not [])
            .SelectMany(static signIn => SignedInUser.Decode(signIn.Claims).Claims).Select(static claim => claim.Type);
        var kept = user.Claims.Select(static claim => claim.Type).Concat(ClaimsOfSignIn);
        return string.Join(", ", present.Except(kept, StringComparer.OrdinalIgnoreCase).Order(StringComparer.Ordinal));
    }
}
