using Microsoft.Extensions.Logging;

namespace Scuttlegen.Rooms;

/// <summary>The messages of a host. Operators filter by their ids, so an id never changes.</summary>
internal static partial class RoomsLog
{
    [LoggerMessage(4101, LogLevel.Error, "The room '{Room}' has failed. It is opened again after a pause.")]
    public static partial void RoomFailed(this ILogger logger, Exception exception, string room);

    [LoggerMessage(4210, LogLevel.Warning, "The database refuses the data of '{Kind}' in the room '{Room}'. Its update is rejected.")]
    public static partial void DataRefused(this ILogger logger, Exception exception, string? kind, string room);

    [LoggerMessage(4102, LogLevel.Error, "A user's access to the room '{Room}' was not checked. It is tried again.")]
    public static partial void AccessNotChecked(this ILogger logger, Exception exception, string room);

    [LoggerMessage(4230, LogLevel.Warning, "A refresh of the room '{Room}' has undone an accepted change of the '{Row}' {Key}. "
        + "Its decision may have normalized the change, saved it outside of the mirror's query, or not saved it.")]
    public static partial void EditUndone(this ILogger logger, string room, string row, object key);

    [LoggerMessage(4231, LogLevel.Information, "A mirror's query has failed for single keys in the room '{Room}'. "
        + "While it does, edits of its rows wait for a full refresh.")]
    public static partial void RefreshNotShared(this ILogger logger, Exception exception, string room);

    [LoggerMessage(4103, LogLevel.Error, "A projection of the room '{Room}' has failed. It is tried again.")]
    public static partial void ProjectionFailed(this ILogger logger, Exception exception, string room);

    [LoggerMessage(4104, LogLevel.Error, "The host has not found its rooms with unfinished work. It tries again.")]
    public static partial void SweepFailed(this ILogger logger, Exception exception);

    [LoggerMessage(4105, LogLevel.Information, "{Remote} was refused: {Reason}")]
    public static partial void DeviceRefused(this ILogger logger, string remote, string reason);

    [LoggerMessage(4106, LogLevel.Warning, "The room '{Room}' was not opened for {Remote}, who tries again.")]
    public static partial void RoomNotEntered(this ILogger logger, Exception exception, string room, string remote);

    [LoggerMessage(4107, LogLevel.Error, "A user was refused. " + SignedInUser.NoId)]
    public static partial void UserWithoutId(this ILogger logger);

    [LoggerMessage(4108, LogLevel.Error, "{Job} has failed. The host tries again.")]
    public static partial void PollFailed(this ILogger logger, Exception exception, string job);

    [LoggerMessage(4109, LogLevel.Warning, "The host's database has failed while it served {Remote}, who connects again.")]
    public static partial void SessionFailed(this ILogger logger, Exception exception, string remote);

    [LoggerMessage(
        4110, LogLevel.Warning, "The database was restored, or replaced by a standby. All rooms pause until ResumeAsync is called.")]
    public static partial void DatabaseRestored(this ILogger logger);

    [LoggerMessage(4111, LogLevel.Warning, "The instance {Instance} has not answered. It is asked again until it is given up.")]
    public static partial void InstanceNotAnswering(this ILogger logger, Exception exception, string instance);

    [LoggerMessage(4112, LogLevel.Warning, "Frames for the instance {Instance} were lost. Their devices connect again.")]
    public static partial void FramesNotRelayed(this ILogger logger, Exception exception, string instance);

    [LoggerMessage(4113, LogLevel.Error, "{Mistake}")]
    public static partial void Mistake(this ILogger logger, string mistake);

    [LoggerMessage(
        4114,
        LogLevel.Warning,
        "The effect '{Effect}' does not get the old action '{Action}' through its upcast, because the effect '{Other}' handles it. "
        + "Remove that one if it only stands in for the upcast.")]
    public static partial void OldActionLeftOut(this ILogger logger, string effect, string action, string other);

    [LoggerMessage(4115, LogLevel.Warning, "The stuck work of the room '{Room}' was not stored. It is tried again.")]
    public static partial void BacklogNotStored(this ILogger logger, Exception exception, string room);

    [LoggerMessage(4117, LogLevel.Debug, "The room '{Room}' was not opened for its unfinished work. It is tried again.")]
    public static partial void RoomNotWoken(this ILogger logger, Exception exception, string room);

    [LoggerMessage(4118, LogLevel.Error, "The room '{Room}' was not resumed. Remove the cause, and call ResumeAsync again.")]
    public static partial void RoomNotResumed(this ILogger logger, Exception exception, string room);

    [LoggerMessage(4119, LogLevel.Warning, "The room '{Room}' has failed while it closed. Its effects may repeat their last calls.")]
    public static partial void RoomNotClosed(this ILogger logger, Exception exception, string room);

    [LoggerMessage(4120, LogLevel.Error, "Unused files were not deleted. It is tried again. The room, if any, is '{Room}'.")]
    public static partial void FilesNotCollected(this ILogger logger, Exception exception, string? room);

    [LoggerMessage(4121, LogLevel.Error, "A request for a file of the room '{Room}' has failed.")]
    public static partial void FileRequestFailed(this ILogger logger, Exception exception, string room);

    [LoggerMessage(4130, LogLevel.Warning, "{Remote} has not returned all of the room '{Room}' yet, and tries again.")]
    public static partial void RoomNotReturned(this ILogger logger, Exception exception, string room, string remote);

    [LoggerMessage(4140, LogLevel.Warning, "IdentifyUsers has failed on a user's stored claims. That user has no id until they connect.")]
    public static partial void StoredUserNotIdentified(this ILogger logger, Exception exception);

    [LoggerMessage(4141, LogLevel.Error, "The security stamp of {Remote} was not checked. It is tried again.")]
    public static partial void StampNotChecked(this ILogger logger, Exception exception, string remote);

    [LoggerMessage(
        4142,
        LogLevel.Warning,
        "RecheckAsync has not replaced any claims, because the users with that id have another issuer than '{Issuer}'. "
        + "Give the claim their issuer, or call IdentifyUsers.")]
    public static partial void ClaimsNotReplaced(this ILogger logger, string issuer);

    [LoggerMessage(
        4143,
        LogLevel.Warning,
        "PostgreSQL does not tell its timeline ({Reason}), so each restart of it pauses all rooms. "
        + "If a failover never loses a commit, pass hasSynchronousStandbys: true.")]
    public static partial void TimelineUnknown(this ILogger logger, string reason);

    [LoggerMessage(
        4144, LogLevel.Warning, "The host has not added the primary keys that logical replication needs. As the tables' owner, run: {Sql}")]
    public static partial void PrimaryKeysMissing(this ILogger logger, Exception exception, string sql);

    [LoggerMessage(
        4145,
        LogLevel.Warning,
        "A restore has brought back the person {Person}, who is deleted in the room '{Room}'. "
        + "The host has deleted that user again. Repeat the erasure.")]
    public static partial void UserDeletedAgain(this ILogger logger, PeerId person, string room);

    [LoggerMessage(
        4146,
        LogLevel.Warning,
        "RecheckAsync has taken these claims from the person {Person}, because the given principal lacks them: {Types}. "
        + "If you did not mean that, call it again with all claims. To ask Authorize again and keep the claims, call RecheckUserAsync.")]
    public static partial void ClaimsTakenAway(this ILogger logger, PeerId person, string types);

    [LoggerMessage(4151, LogLevel.Error, "The projection '{Name}' has failed. It is tried again.")]
    public static partial void TableNotWritten(this ILogger logger, Exception exception, string name);

    [LoggerMessage(4160, LogLevel.Error, "The deleted room '{Room}' is not gone yet. It is tried again.")]
    public static partial void RoomNotDeleted(this ILogger logger, Exception exception, string room);

    [LoggerMessage(4161, LogLevel.Warning, "An instance has not heard of an erasure in the room '{Room}'. Its devices do so later.")]
    public static partial void ErasureNotAnnounced(this ILogger logger, Exception exception, string room);

    [LoggerMessage(4162, LogLevel.Error, "The rooms of {Remote} were not listed. It is tried again.")]
    public static partial void RoomsNotListed(this ILogger logger, Exception exception, string remote);

    [LoggerMessage(4163, LogLevel.Warning, "ListRooms has returned invalid names, or more than {Limit}, for {Remote}. They are left out.")]
    public static partial void RoomsLeftOut(this ILogger logger, int limit, string remote);

    [LoggerMessage(4170, LogLevel.Warning, "The mirrors, schedules or decisions of the room '{Room}' were not checked.")]
    public static partial void DutyNotChecked(this ILogger logger, Exception exception, string room);

    [LoggerMessage(4173, LogLevel.Error, "The schedule '{Schedule}' leaves out the {Row} until that row changes.")]
    public static partial void RowSetAside(this ILogger logger, Exception exception, string schedule, string row);

    [LoggerMessage(4190, LogLevel.Error, "The unsent work of {Remote} in the room '{Room}' was not handed in. The device tries again.")]
    public static partial void WorkNotHandedIn(this ILogger logger, Exception exception, string room, string remote);

    [LoggerMessage(
        4174,
        LogLevel.Warning,
        "'{Kind}' has no decision, although another edit of its table has one. Undo and redo use all edits, so the database may miss some. "
            + "Decide it too, or call RetireDecision for it.")]
    public static partial void EditNotDecided(this ILogger logger, string kind);

    [LoggerMessage(
        4180,
        LogLevel.Warning,
        "IHttpContextAccessor is registered, but Authorize, ListRooms and the rooms of '{State}' run outside of any request. "
            + "If your services take a tenant or a user from it, set these with {Hooks}. Any such hook ends this warning.")]
    public static partial void ScopesNotPrepared(this ILogger logger, string state, string hooks);

    [LoggerMessage(
        4182,
        LogLevel.Warning,
        "{Callback} of '{State}' has given a user no room. It runs without an HttpContext. If its services take a tenant or a user from "
            + "IHttpContextAccessor, set these from the user's claims with PrepareUserScope. This is logged once, and not with that hook.")]
    public static partial void RefusedWithoutRequest(this ILogger logger, string callback, string state);

    [LoggerMessage(
        4183,
        LogLevel.Information,
        "{Callback} of '{State}' has given a user no room. It runs outside of any request. If its services take a tenant or a user from "
            + "an AsyncLocal, set these from the user's claims with PrepareUserScope. This is logged once, and not with that hook.")]
    public static partial void RefusedWithoutAmbientValues(this ILogger logger, string callback, string state);
}
