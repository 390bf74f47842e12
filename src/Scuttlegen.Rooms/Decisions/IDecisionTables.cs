using System.Data.Common;

namespace Scuttlegen.Rooms;

/// <summary>
/// The host's tables in the application's database. A decision exists once its row is committed there, with the handler's own changes.
/// The room's log follows.
/// </summary>
internal interface IDecisionTables
{
    /// <summary>
    /// Locks a room's row and gives it a new token, so that no earlier claim can commit anything more. In the same transaction it reads
    /// decisions, and stores what <paramref name="review"/> makes of them.
    /// </summary>
    /// <param name="room">The room's id.</param>
    /// <param name="from">Reads the decisions from this position on, and those without one.</param>
    /// <param name="review">Gets the room's <see cref="RoomClaim.End"/> and the rows. Returns the new end, and the rows to write.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    Task<RoomClaim> ClaimAsync(
        string room, long from, Func<DecisionRows, Task<DecisionRows>> review, CancellationToken cancellationToken);

    /// <summary>Runs one decision in a transaction, several times if that conflicts with others. A rejection keeps only its row.</summary>
    /// <exception cref="IOException">The room's row no longer equals the claim.</exception>
    Task DecideAsync(RoomClaim claim, IDecisionAttempt attempt, CancellationToken cancellationToken);

    /// <summary>The <see cref="RoomClaim.End"/> of each room whose database answers; 0 if it has no row.</summary>
    Task<Dictionary<string, long>> FindEndsAsync(List<string> rooms, CancellationToken cancellationToken);

    /// <summary>The decisions in a range of positions.</summary>
    Task<List<StoredDecision>> FindAsync(string room, long from, long before, CancellationToken cancellationToken);

    /// <summary>The decisions whose keys begin with some digits, in the order of their keys.</summary>
    Task<List<StoredDecision>> FindAsync(string room, string prefix, CancellationToken cancellationToken);

    /// <summary>The decisions without a position.</summary>
    Task<List<StoredDecision>> FindApartAsync(string room, CancellationToken cancellationToken);

    /// <summary>The record of <see cref="AgreedLog{TState}"/>, if any.</summary>
    Task<RoomClaim?> FindAgreementAsync(string room, CancellationToken cancellationToken);

    /// <summary>Replaces that record if the room's claim has at least this end, and says whether it has.</summary>
    Task<bool> StoreAgreementAsync(RoomClaim agreement, long decidedEnd, CancellationToken cancellationToken);

    /// <summary>Takes the position from a stored row, and stores its <see cref="StoredDecision.Mismatch"/>.</summary>
    Task SetApartAsync(StoredDecision row, CancellationToken cancellationToken);

    /// <summary>Ends the report of a <see cref="StoredDecision.Mismatch"/>.</summary>
    Task DismissAsync(string room, string key, CancellationToken cancellationToken);

    /// <summary>Deletes the content of the decisions before a position, and of those without one.</summary>
    Task EraseAsync(string room, long before, CancellationToken cancellationToken);

    /// <summary>Deletes the content of the decisions in a range of positions, and of the old ones among those without a position.</summary>
    Task PruneAsync(string room, long from, long before, Predicate<StoredDecision> isOld, CancellationToken cancellationToken);

    /// <summary>Deletes the rows before a position, with their keys.</summary>
    Task ForgetAsync(string room, long before, CancellationToken cancellationToken);

    /// <summary>
    /// Ends all claims, and deletes all content. A backup may bring the room back, so keys and verdicts stay, and each open report becomes
    /// <see cref="DecisionReport.Deleted"/>.
    /// </summary>
    Task DeleteAsync(string room, CancellationToken cancellationToken);
}

/// <summary>The room's steps within the transaction of a decision.</summary>
internal interface IDecisionAttempt
{
    /// <summary>The room's <see cref="RoomClaim.End"/> after this decision.</summary>
    long End { get; }

    /// <summary>The application's id of the update's author, if it has one.</summary>
    string? UserId { get; }

    /// <summary>The key of an earlier row to look for and replace, if any. If another row has the new key, the insert fails.</summary>
    string? EarlierKey { get; }

    /// <summary>Whether the update changes mirrored rows. Its room then refreshes without being told, also after a crash.</summary>
    bool EditsMirrors { get; }

    /// <summary>A further row to write after the last run, if that has something to report.</summary>
    StoredDecision? Report { get; }

    /// <summary>Whether the last run has failed in a handler, a save or the commit, and refused data may reject the update.</summary>
    bool MayBeRefused { get; }

    /// <summary>Lets all further runs reject the update without calling the handlers.</summary>
    void Refuse(DbException refusal);

    /// <summary>Calls the handlers, unless there is an earlier row, and returns the row to write.</summary>
    /// <param name="earlier">The earlier row, if any.</param>
    /// <param name="services">The scope of the transaction.</param>
    /// <param name="save">Writes the changes of a handler that has accepted.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    Task<StoredDecision> RunAsync(StoredDecision? earlier, IServiceProvider services, Func<Task> save, CancellationToken cancellationToken);

    /// <summary>Call this after the handlers have accepted. The function says whether they have surely ignored the database.</summary>
    Task CheckSavedAsync(Func<Task<bool>> isIgnored, CancellationToken cancellationToken);

    /// <summary>Must be called before each commit.</summary>
    /// <exception cref="OperationCanceledException">The room has given the attempt up, so it must not commit.</exception>
    void BeginCommit();
}

/// <summary>A room's <see cref="RoomClaim.End"/>, with some of its decisions.</summary>
internal sealed record DecisionRows(long End, List<StoredDecision> Rows);
