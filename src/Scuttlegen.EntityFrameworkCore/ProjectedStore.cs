using System.Collections.Immutable;
using Scuttlegen.Runtime;

namespace Scuttlegen.Rooms;

/// <summary>Gives projections the durable states of one store that is in no host of rooms.</summary>
internal sealed class ProjectedStore<TState> : StoreHost<TState>
{
    private volatile bool _isAttached;

    protected override ImmutableArray<(string Name, Type Action)> Effects => [];

    protected override long KnownUpdates => 0;

    public StoreOptions AttachTo(StoreOptions options)
    {
        _isAttached = true;
        return Attach(options);
    }

    /// <inheritdoc cref="StoreHost{TState}.ReadDurableAsync"/>
    public Task<(TState State, long Updates)> ReadAsync(long known, CancellationToken cancellationToken) => _isAttached
        ? ReadDurableAsync(known, cancellationToken)
        : throw new InvalidOperationException($"No store feeds this table. Call UseProjections<{typeof(TState).Name}> in its options.");

    protected override bool MayConfirm(PeerId author) => true;

    protected override Task RunEffectAsync(int effect, Update action, TState state, string key, CancellationToken cancellationToken) =>
        throw new NotSupportedException("Only a host of rooms has effects.");
}
