using System.ComponentModel;

namespace Scuttlegen.Tables;

/// <summary>
/// A mutable copy of a row, for Blazor's <c>EditForm</c> and for data binding: <c>row.Edit()</c>. The generated class has a property for
/// each member, with its validation attributes. The form remembers which members its user has changed. Use it on one thread.
/// </summary>
/// <typeparam name="TKey">The row's key.</typeparam>
/// <typeparam name="TRow">The row.</typeparam>
/// <param name="row">The row to begin with.</param>
public abstract class RowForm<TKey, TRow>(TRow row) : INotifyPropertyChanged, IRowForm<TRow>
    where TKey : notnull
    where TRow : class, IRow<TRow>
{
    private TRow _original = row ?? throw new ArgumentNullException(nameof(row));
    private TRow _shown = row;
    private Patch<TRow> _changes = Patch<TRow>.Empty;

    // The value that each changed member had when the user began to change it.
    private Patch<TRow> _seen = Patch<TRow>.Empty;

    /// <summary>Raised for each property whose value has changed, also by <see cref="Follow"/> and <see cref="Reset"/>.</summary>
    public event PropertyChangedEventHandler? PropertyChanged;

    /// <summary>Whether the user has changed a member, and the row that the form follows does not have that value yet.</summary>
    public bool IsModified => !_changes.IsEmpty;

    bool IRowForm<TRow>.IsModified => IsModified;

    /// <summary>The row as the form shows it. To add it to a table, dispatch <c>form.ToRow().PrepareAdd()</c>.</summary>
    public TRow ToRow() => _shown;

    /// <summary>The members that the user has changed, for an action of your own.</summary>
    public Patch<TRow> ToPatch() => _changes;

    /// <summary>Makes the action of <c>store.Save</c>, for a group or an undo stack. Dispatch it, and call <see cref="Reset"/>.</summary>
    public RowPatched<TKey, TRow> PreparePatch() => new(Table<TKey, TRow>.KeyOf(_original), _changes);

    /// <summary>
    /// Makes the action of <c>store.SaveIfUnchanged</c>, with <see cref="RowPatched{TKey, TRow}.Expected"/> values. Only a store with an
    /// authority takes it.
    /// </summary>
    public RowPatched<TKey, TRow> PreparePatchIfUnchanged() => PreparePatch() with { Condition = _seen };

    /// <summary>Takes over a newer row, except for the members that the user has changed.</summary>
    /// <param name="newer">
    /// The row in the store. If it was removed, pass <see langword="null"/>: the form then stays as it is. A row with another key starts
    /// the form afresh.
    /// </param>
    /// <returns>This form.</returns>
    public RowForm<TKey, TRow> Follow(TRow? newer)
    {
        if (newer is not null) Show(newer, TRow.Schema.Members[0].IsSameIn(_original, newer) ? _changes : Patch<TRow>.Empty);
        return this;
    }

    /// <summary>Discards the user's changes.</summary>
    public void Reset() => Show(_original, Patch<TRow>.Empty);

    bool IRowForm<TRow>.TryFollow(TRow newer)
    {
        var hasKey = TRow.Schema.Members[0].IsSameIn(_original, newer);
        if (hasKey) Show(newer, _changes);
        return hasKey;
    }

    /// <returns>What <paramref name="dispatch"/> returns if the changes are refused; otherwise <see langword="null"/>.</returns>
    internal TRefusal? Save<TRefusal>(Func<TRefusal?> dispatch)
        where TRefusal : class
    {
        var followed = _original;
        if (dispatch() is { } refusal) return refusal;

        // A subscriber may have passed the resulting row to Follow already.
        Show(ReferenceEquals(followed, _original) ? _shown : _original, Patch<TRow>.Empty);
        return null;
    }

    /// <summary>The user may go on typing during the wait. Those changes stay in the form.</summary>
    internal async Task<TRefusal?> SaveAsync<TRefusal>(Func<Task<TRefusal?>> dispatch)
        where TRefusal : class
    {
        var (followed, saved) = (_original, _changes);
        if (await dispatch().ConfigureAwait(continueOnCapturedContext: true) is { } refusal) return refusal;
        if (!TRow.Schema.Members[0].IsSameIn(followed, _original)) return null;
        _seen = _seen.UpdateFrom(saved);
        Show(ReferenceEquals(followed, _original) ? saved.ApplyTo(followed) : _original, _changes.Except(saved));
        return null;
    }

    /// <summary>Sets a member. For generated code.</summary>
    protected void SetMember(string member, object? value)
    {
        // A control selects a kept value again only if it sees that value change. So show null for now, but do not count it as an edit.
        var cleared = value is null ? TRow.Schema.Members.Find(each => each.Name == member) : null;
        var held = cleared?.Get(_changes.ApplyTo(_original));
        if (LookupChange.Keeps(held, Restore, Reselect)) _shown = cleared!.Set(_shown, null);
        else Show(_original, _changes.With(member, value));

        void Restore() => _shown = _changes.ApplyTo(_original);

        void Reselect() => PropertyChanged?.Invoke(this, new(member));
    }

    private void Show(TRow original, Patch<TRow> changes)
    {
        var before = _shown;
        var wasModified = IsModified;
        _original = original;
        _changes = changes.Except(original);
        _seen = _changes.FindReplaced(_seen, original);
        _shown = _changes.ApplyTo(original);
        if (PropertyChanged is not { } notify) return;
        foreach (var member in TRow.Schema.Members.FindAll(member => !member.IsSameIn(before, _shown))) notify(this, new(member.Name));
        if (IsModified != wasModified) notify(this, new(nameof(IsModified)));
    }
}
