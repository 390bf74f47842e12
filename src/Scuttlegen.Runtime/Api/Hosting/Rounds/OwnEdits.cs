using System.Buffers.Binary;
using System.Security.Cryptography;
using Scuttlegen.Tables;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>
/// Keeps an author's conditional patch from conflicting with the form in which the database has stored their earlier edit, such as 510.0
/// for 510. That form is read within the edit's transaction, because a later refresh may show the change of another writer.
/// </summary>
internal interface IOwnEdits<in TState>
{
    /// <summary>Whether the room has had a conditional patch of this table. If not, nothing is read back. Call this first.</summary>
    Task<bool> IsNeededAsync(CancellationToken cancellationToken);

    /// <summary>Lets the guard of a patch accept the author's stored values too. The log gets the update as it was written.</summary>
    HostUpdate ForGuards(HostUpdate update, PeerId author, TState state);

    /// <summary>Whether an action is a conditional patch of this table, and would not conflict with a row.</summary>
    bool Fits(object action, PeerId author, object row);

    /// <summary>Replaces the expected values of a patch by their stored forms, so that a handler can compare them with an entity.</summary>
    Task<Update> ForHandlerAsync(Update part, PeerId author, IServiceProvider services, CancellationToken cancellationToken);

    /// <summary>Notes the stored forms of the values that an update has changed. Call this before the commit.</summary>
    Task NoteAsync(TState before, TState after, PeerId author, IServiceProvider services, CancellationToken cancellationToken);

    /// <summary>Deletes the notes, because their hashes could confirm a guess of an erased value.</summary>
    Task EraseAsync(CancellationToken cancellationToken);
}

/// <param name="log">The room.</param>
/// <param name="tableIn">Chooses a mirrored table.</param>
/// <param name="query">Reads some rows within a decision's transaction. It may return others too, or none.</param>
internal sealed class OwnEdits<TState, TKey, TRow>(
    FinalLog<TState> log, Func<TState, Table<TKey, TRow>> tableIn, Func<TKey[], IServiceProvider, CancellationToken, Task<TRow[]>> query)
    : IOwnEdits<TState>
    where TKey : notnull
    where TRow : class, IRow<TRow>
{
    private readonly EditNotes _notes = new(log.Values, $"edits/{Uri.EscapeDataString(TRow.Schema.Name)}");

    public static string KeyName => TRow.Schema.Members[0].Name;

    public async Task<bool> IsNeededAsync(CancellationToken cancellationToken)
    {
        await _notes.LoadAsync(cancellationToken).ConfigureAwait(false);
        return _notes.Exists || log.Read(static authority =>
            authority.Order.Pending.Ready.Values.Any(static feed => feed.Any(static update => IsConditional(update.Entry.Action))));
    }

    public HostUpdate ForGuards(HostUpdate update, PeerId author, TState state) => update.WithActions(action =>
        action is RowPatched<TKey, TRow> { Expected: { } expected } patch && tableIn(state).Find(patch.Key) is { } row
            ? patch with { Condition = expected.Or(AsStored(expected, author, row)) }
            : action);

    public bool Fits(object action, PeerId author, object row) => action is RowPatched<TKey, TRow> { Expected: { } expected } patch
        && patch.Patch.FindConflict(expected.Or(AsStored(expected, author, (TRow)row)), (TRow)row) is null;

    public async Task<Update> ForHandlerAsync(Update part, PeerId author, IServiceProvider services, CancellationToken cancellationToken) =>
        part.Action is RowPatched<TKey, TRow> { Expected: { } expected } patch
        && expected.Any((member, value) => _notes.FindStored(Hash(author, patch.Key, member, value)) is not null)
        && (await ReadAsync([patch.Key], services, cancellationToken).ConfigureAwait(false)).Find(patch.Key) is { } row
            ? part with { Action = patch with { Condition = AsStored(expected, author, row) } }
            : part;

    public async Task NoteAsync(TState before, TState after, PeerId author, IServiceProvider services, CancellationToken cancellationToken)
    {
        if (!await IsNeededAsync(cancellationToken).ConfigureAwait(false)) return;
        var changes = tableIn(after).ChangesSince(tableIn(before)).Where(static change => change.After is not null).ToList();
        if (changes is []) return;
        TKey[] keys = [.. changes.Select(static change => Table<TKey, TRow>.KeyOf(change.After!))];
        var rows = await ReadAsync(keys, services, cancellationToken).ConfigureAwait(false);
        var edits =
            from change in changes
            let key = Table<TKey, TRow>.KeyOf(change.After!)
            let stored = rows.Find(key)
            where stored is not null
            from member in TRow.Schema.Members
            where member.IsEditable && (change.Before is null || !member.IsSameIn(change.Before, change.After!))
            select (Hash(author, key, member, member.Get(change.After!)), Hash(author, key, member, member.Get(stored)));
        await _notes.WriteAsync([.. edits], cancellationToken).ConfigureAwait(false);
    }

    public Task EraseAsync(CancellationToken cancellationToken) => _notes.EraseAsync(cancellationToken);

    private static bool IsConditional(object? action) =>
        action is ActionGroup group ? group.Any(IsConditional) : action is RowPatched<TKey, TRow> { Expected: not null };

    private static long Hash(PeerId author, TKey key, RowMember<TRow> member, object? value)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer) { IsState = true };
        writer.WriteString($"{author} {member.Name}");
        Table<TKey, TRow>.Format.WriteKey(ref writer, key);
        if (value is not null) member.Write(ref writer, value);
        return BinaryPrimitives.ReadInt64BigEndian(SHA256.HashData(writer.Written));
    }

    private Patch<TRow> AsStored(Patch<TRow> expected, PeerId author, TRow row)
    {
        var key = Table<TKey, TRow>.KeyOf(row);
        return expected.UpdateFrom(
            row, (member, value) => _notes.FindStored(Hash(author, key, member, value)) == Hash(author, key, member, member.Get(row)));
    }

    /// <summary>Leaves out the rows that cannot be encoded. The mirror reports them.</summary>
    private async Task<Table<TKey, TRow>> ReadAsync(TKey[] keys, IServiceProvider services, CancellationToken cancellationToken) =>
        (await query(keys, services, cancellationToken).ConfigureAwait(false))
        .Where(static row => Mirror<TState, TKey, TRow>.FindFault(row, TRow.Schema.WriteRow, out _) is null)
        .Aggregate((Table<TKey, TRow>)[], static (rows, row) => rows.Set(row));
}
