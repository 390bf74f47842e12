using System.Collections.Concurrent;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>All that the decisions of one opening of a room need from the host's own database.</summary>
/// <param name="host">The host.</param>
/// <param name="room">The opening.</param>
/// <param name="knownEnd">The <see cref="RoomClaim.End"/> that earlier openings have noted.</param>
internal sealed class RoomDecisions<TState>(HostParts<TState> host, ListedRoom room, long knownEnd)
{
    private readonly ConcurrentDictionary<PeerId, string?> _users = [];
    private readonly TaskCompletionSource _lost = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Whether this build has any decisions. If not, it only holds back the updates that need those of another build.</summary>
    public bool HasDatabase => host.Decisions is not null;

    /// <summary>Needs <see cref="HasDatabase"/>.</summary>
    public HostDecisions<TState> Shared => host.Decisions!;

    public HostMirrors<TState>? Mirrors => host.Mirrors;

    public string Name => room.Name;

    /// <summary>The room's id in the application's database. A new room with the name of a deleted one has another.</summary>
    public string Id { get; } = DutyList.IdOf(room.Name, room.Genesis.Nonce.Span);

    public required List<IOwnEdits<TState>> OwnEdits { get; init; }

    public long KnownEnd => knownEnd;

    public bool RejectsRefusedData => host.Options.RejectRefusedData;

    /// <summary>Fails once another instance has opened the room.</summary>
    public Task Lost => _lost.Task;

    /// <summary>The application's id for an author. A key stays with its first user.</summary>
    public async Task<string?> FindUserAsync(PeerId author) =>
        _users.GetValueOrDefault(author) ?? (_users[author] = await host.Users.FindOwnerAsync(author).ConfigureAwait(false));

    /// <summary>An author, with all other authors that stand for the same user.</summary>
    public async Task<HashSet<PeerId>> FindAuthorsAsync(PeerId author) => await FindUserAsync(author).ConfigureAwait(false) is { } id
        ? [author, .. await host.Users.FindAuthorsAsync(id).ConfigureAwait(false)]
        : [author];

    /// <summary>Keeps the files of an update that is about to be accepted, because its handler may have saved their references.</summary>
    public Task KeepFilesAsync(HostUpdate update) => host.DecidedFiles.AddAsync(Name, update.FindFiles());

    public void LogNotChecked(Exception failure) => host.Logger.DutyNotChecked(failure, Name);

    /// <summary>An earlier opening can never claim the room, so it closes instead of trying again.</summary>
    public async Task CheckOwnerAsync()
    {
        if (await host.DutyList.IsLastOpeningAsync(room).ConfigureAwait(false)) return;
        var cause = new IOException($"The room '{Name}' was deleted, or another instance has opened it.");
        _lost.TrySetException(cause);
        throw cause;
    }

    /// <summary>A crash and a restore of the application's database may come together, so this cannot wait until the room closes.</summary>
    public Task KeepNotingAsync(Func<long> findEnd, CancellationToken stop)
    {
        var noted = knownEnd;
        var job = new PeriodicJob("Noting decisions", HostProgress<TState>.Interval, NoteAsync, LogFailure)
        {
            HasWork = () => findEnd() != Volatile.Read(ref noted),
        };
        return host.Supervisor.RunAsync([job], stop);

        async Task NoteAsync(CancellationToken _)
        {
            var end = findEnd();
            if (end != noted) await host.DutyList.NoteDecidedAsync(room, end).ConfigureAwait(false);
            Volatile.Write(ref noted, end);
        }

        void LogFailure(Exception failure) => host.Logger.BacklogNotStored(failure, Name);
    }
}
