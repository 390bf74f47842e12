using Scuttlegen.Attachments;

namespace Scuttlegen.Rooms;

/// <summary>Asks the application which files its own data refers to. Everything that deletes files has to ask first.</summary>
internal sealed class KeptFiles(
    HostFiles files,
    RoomScopes scopes,
    TimeProvider time,
    List<Func<IServiceProvider, Attachment[], CancellationToken, Task<IEnumerable<Attachment>>>> lists)
{
    private const int MostAtOnce = 1000;

    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(5);

    public async Task<HashSet<Attachment>> FindAsync(string room, List<Attachment> candidates, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(Longest, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        var token = either.Token;
        var kept = new HashSet<Attachment>();
        foreach (var (list, some) in from list in lists from some in candidates.Chunk(MostAtOnce) select (list, some))
        {
            kept.UnionWith(await scopes.RunAsync(room, userId: null, ListAsync).WaitAsync(token).ConfigureAwait(false));

            async Task<List<Attachment>> ListAsync(IServiceProvider services) =>
            [
                .. await list(services, some, token).ConfigureAwait(false)
                    ?? throw new InvalidOperationException("The function of KeepAttachments has returned null, not a list."),
            ];
        }

        return kept;
    }

    /// <summary>Postpones the expiry of the kept files that their room does not refer to.</summary>
    public async Task RenewAsync(string room, CancellationToken cancellationToken)
    {
        if (lists is [] || await files.List.FindUnnamedAsync(room).ConfigureAwait(false) is not [_, ..] unnamed) return;
        var kept = await FindAsync(room, unnamed, cancellationToken).ConfigureAwait(false);
        await files.List.NoteKeptAsync(room, unnamed.FindAll(kept.Contains), files.Now).ConfigureAwait(false);
    }
}
