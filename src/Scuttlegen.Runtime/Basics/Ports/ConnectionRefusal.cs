namespace Scuttlegen.Sync;

/// <summary>Why a server does not let a peer connect.</summary>
public enum ConnectionRefusal
{
    /// <summary>The user has to sign in, or to sign in again. In HTTP, this is the status 401.</summary>
    Unauthenticated = 1,

    /// <summary>This user or device may not connect. In HTTP, this is the status 403.</summary>
    Forbidden,

    /// <summary>The server has reached one of its limits. The status has <see cref="SyncCause.ServerFull"/>.</summary>
    ServerFull,

    /// <summary>The server cannot serve the room now. The status has <see cref="SyncCause.ServerFailure"/>.</summary>
    ServerFailure,
}
