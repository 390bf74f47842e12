namespace Scuttlegen.AspNetCore;

/// <summary>The sign-ins that have open connections, and those that have ended lately.</summary>
internal sealed class SignIns
{
    // A page may dial again before its browser has deleted the cookie, and ASP.NET Core would accept that.
    private const int MaxRemembered = 10_000;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, (CancellationTokenSource End, int Followers)> _followed = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<string, bool> _ended = new(StringComparer.Ordinal);

    /// <summary>Follows a sign-in until the result is disposed.</summary>
    /// <param name="id">The sign-in.</param>
    /// <param name="ended">Cancelled when it ends, or if it has ended.</param>
    public IDisposable Follow(string id, out CancellationToken ended)
    {
        lock (_gate)
        {
            var (end, followers) = _followed.TryGetValue(id, out var known) ? known : (new CancellationTokenSource(), 0);
            _followed[id] = (end, followers + 1);
            ended = _ended.ContainsKey(id) ? new CancellationToken(canceled: true) : end.Token;
            return new Following(this, id, end);
        }
    }

    public void End(string id)
    {
        (CancellationTokenSource End, int Followers) followed;
        lock (_gate)
        {
            if (_ended.TryAdd(id, true) && _ended.Count > MaxRemembered) _ended.RemoveAt(0);
            if (!_followed.Remove(id, out followed)) return;
        }

        followed.End.Cancel();
    }

    public void Resume(string id)
    {
        lock (_gate) _ended.Remove(id);
    }

    private void Leave(string id, CancellationTokenSource end)
    {
        lock (_gate)
        {
            if (!_followed.TryGetValue(id, out var known) || known.End != end) return;
            if (known.Followers == 1) _followed.Remove(id);
            else _followed[id] = (end, known.Followers - 1);
        }
    }

    private sealed class Following(SignIns signIns, string id, CancellationTokenSource end) : IDisposable
    {
        public void Dispose() => signIns.Leave(id, end);
    }
}
