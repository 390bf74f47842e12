using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>
/// Reports the mirrors whose refresh has taken back an accepted change. That shows a handler which has accepted or answered something, and
/// has not saved it. A report lasts until an operator ends it.
/// </summary>
internal sealed class UndoneEdits(TimeProvider time, List<Backlog> earlier) : IRoomWork
{
    private const string Prefix = "undone/";

    private ImmutableList<Backlog> _reports = [.. earlier.Where(static each => each.Consumer.StartsWith(Prefix, StringComparison.Ordinal))];

    public WorkState State => WorkState.Idle;

    public bool IsDone => true;

    public void Report(Type row, object key)
    {
        var id = Prefix + row.Name;
        var problem = $"A refresh has undone an accepted change of a mirrored '{row.Name}', because the database does not have it. "
            + $"Either its decision has not saved it, or another writer has changed it back at once. {DecisionReport.WhatToDo}";
        var report = new Backlog(id, time.GetUtcNow(), problem, HasFailed: true)
        {
            Key = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(id)), 0, 16),
            Cause = $"The first such row has the key {key}.",
        };
        ImmutableInterlocked.Update(ref _reports, all => all.Exists(each => each.Consumer == id) ? all : all.Add(report));
    }

    public IEnumerable<Backlog> FindBacklogs() => Volatile.Read(ref _reports);

    public Task RunAsync(CancellationToken stop) => new TaskCompletionSource().Task.WaitAsync(stop);

    public void Retry()
    {
    }

    public Task<bool> SkipAsync(string key, CancellationToken cancellationToken) =>
        Task.FromResult(ImmutableInterlocked.Update(ref _reports, all => all.RemoveAll(each => each.Key == key)));
}
