using System.Collections.Concurrent;

namespace Scuttlegen.Hosting;

/// <summary>An early decision needs the refresh after all. It is rolled back, and runs again after that.</summary>
internal sealed class StaleMirrorsException() : Exception("The decision runs again after a refresh of the mirrors.");

/// <summary>Lets single decisions run before a refresh that holds all others back.</summary>
internal sealed class EarlyDecisions<TState>(RoundLender<TState> lender)
{
    // The kinds of updates whose handlers have needed a refresh in this opening.
    private readonly ConcurrentDictionary<string, bool> _excluded = [];

    /// <summary>The update that may be decided early, if it is the next one. Call it only in the condition of a round.</summary>
    public HostUpdate? FindAllowed()
    {
        if (lender.State.Allowed is not { } allowed || lender.IsInDoubt) return null;
        var next = lender.FindDecidable().FirstOrDefault();
        return next?.Key == allowed.Key ? next : null;
    }

    /// <summary>Allows one attempt to decide an update, or none.</summary>
    public void Allow(HostUpdate? update) => lender.Change(state => state with { Allowed = update });

    /// <summary>Call this after each attempt. After a verdict, the next update may be allowed already.</summary>
    public void EndAttempt(HostUpdate update) =>
        lender.Change(state => state.Allowed?.Key == update.Key ? state with { Allowed = null } : state);

    /// <summary>Waits for the allowed attempt. Then finds the next decision, unless the application's rules need the mirrors.</summary>
    public async Task<(HostUpdate Update, TState State)?> FindNextAsync(CancellationToken stop)
    {
        using var lent = await lender.BorrowAsync("a decision before a refresh", () => !lender.IsInDoubt && FindAllowed() is null, stop)
            .ConfigureAwait(false);
        Allow(null);
        return lender.Log.Access.Read(_ => lender.FindNextWithFollowers()) is [var next, ..] all
            && !_excluded.ContainsKey(next.Kind!) && !all.Exists(update => update.Actions.Any(MayUseMirrors))
                ? (next, lent.State)
                : null;
    }

    public bool MayUseMirrors(object? action) => action is null || lender.Log.Table.MayUseMirrors(action.GetType());

    /// <summary>From now on, updates of this kind wait for each refresh.</summary>
    /// <exception cref="StaleMirrorsException">The running decision is early.</exception>
    public void Exclude(HostUpdate update)
    {
        _excluded[update.Kind!] = true;
        if (lender.State.Allowed?.Key == update.Key) throw new StaleMirrorsException();
    }
}
