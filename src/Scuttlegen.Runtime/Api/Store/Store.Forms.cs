using Scuttlegen.Tables;

namespace Scuttlegen;

/// <content>Saves the forms of rows.</content>
public abstract partial class Store<TState>
{
    /// <summary>Dispatches the members that the user has changed in a form, if any. They then follow the stored row again.</summary>
    /// <returns>
    /// Why the store refuses them, such as a unique index. Nothing was logged then, and the form keeps the changes.
    /// <see langword="null"/> if they were dispatched.
    /// </returns>
    /// <exception cref="ActionRefusedException">The store has no table of this row with <c>[EditedBy]</c>.</exception>
    public UnappliedCause? Save<TKey, TRow>(RowForm<TKey, TRow> form)
        where TKey : notnull
        where TRow : class, IRow<TRow> => IsModified(form) ? form.Save(() => TryDispatch(form.PreparePatch())) : null;

    /// <summary>
    /// Does the same as <see cref="Save"/>, unless someone else has changed one of these members since the user began to change it. The
    /// cause is then a <see cref="BrokenRule"/> with the rule <c>IsUnchanged</c>. If the other change arrives later, the update is rejected
    /// with that cause.
    /// </summary>
    /// <inheritdoc cref="Save"/>
    public UnappliedCause? SaveIfUnchanged<TKey, TRow>(RowForm<TKey, TRow> form)
        where TKey : notnull
        where TRow : class, IRow<TRow> => IsModified(form) ? form.Save(() => TryDispatch(form.PreparePatchIfUnchanged())) : null;

    /// <summary>
    /// Does the same as <see cref="Save"/>, and completes when the update is durable on this device. It does not wait for the network.
    /// The form counts as modified until then, and keeps the changes that the user makes meanwhile.
    /// </summary>
    /// <param name="form">The form.</param>
    /// <param name="cancellationToken">Ends the wait. The update may be stored nevertheless.</param>
    /// <inheritdoc cref="Save" path="/returns|/exception"/>
    /// <exception cref="StoreFaultedException">The storage has failed. The form keeps the changes.</exception>
    public async Task<UnappliedCause?> SaveAsync<TKey, TRow>(RowForm<TKey, TRow> form, CancellationToken cancellationToken = default)
        where TKey : notnull
        where TRow : class, IRow<TRow> => IsModified(form)
        ? await form.SaveAsync(() => TryDispatchAsync(form.PreparePatch(), cancellationToken)).ConfigureAwait(false)
        : null;

    /// <summary>Does the same as <see cref="SaveIfUnchanged"/>, and completes when the update is durable on this device.</summary>
    /// <inheritdoc cref="SaveAsync" path="/param|/returns|/exception"/>
    public async Task<UnappliedCause?> SaveIfUnchangedAsync<TKey, TRow>(
        RowForm<TKey, TRow> form, CancellationToken cancellationToken = default)
        where TKey : notnull
        where TRow : class, IRow<TRow> => IsModified(form)
        ? await form.SaveAsync(() => TryDispatchAsync(form.PreparePatchIfUnchanged(), cancellationToken)).ConfigureAwait(false)
        : null;

    private static bool IsModified<TKey, TRow>(RowForm<TKey, TRow> form)
        where TKey : notnull
        where TRow : class, IRow<TRow>
    {
        ArgumentNullException.ThrowIfNull(form);
        return form.IsModified;
    }
}
