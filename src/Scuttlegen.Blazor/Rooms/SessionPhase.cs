namespace Scuttlegen.Blazor;

/// <summary>The state of a <see cref="RoomSession{TStore}"/>.</summary>
public enum SessionPhase
{
    /// <summary>The session is finding out who is signed in, or is changing to another user. It has no rooms.</summary>
    Starting,

    /// <summary>The session has no user and no rooms.</summary>
    SignedOut,

    /// <summary>The user's rooms can be opened.</summary>
    SignedIn,

    /// <summary>The user wants to sign out, and has to choose what becomes of the unsent work. The rooms are still open.</summary>
    Asking,

    /// <summary>A sign-out waits until the host has the unsent work. The rooms are still open, and the user can choose to stay.</summary>
    Sending,

    /// <summary>The rooms are being closed and deleted.</summary>
    SigningOut,
}
