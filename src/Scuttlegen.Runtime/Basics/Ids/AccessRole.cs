namespace Scuttlegen;

/// <summary>What a peer may do in a store with <see cref="AccessControl"/>. Each role includes the rights of the roles before it.</summary>
public enum AccessRole
{
    /// <summary>
    /// The peer has no role: it is a stranger, or its access was revoked. Of its updates, only those of actions marked
    /// <see cref="IOpenAction"/> take effect.
    /// </summary>
    None = 0,

    /// <summary>
    /// The peer may write no more than with <see cref="None"/>. Your own code can use this role to decide which peers receive the content
    /// of the store. The role itself does not protect that content: anybody who has the log can read it, unless it is encrypted.
    /// </summary>
    Reader = 1,

    /// <summary>The peer's updates take effect.</summary>
    Writer = 2,

    /// <summary>
    /// The peer may also give roles to other peers and revoke them: see <see cref="AccessGranted"/> and <see cref="AccessRevoked"/>.
    /// </summary>
    Owner = 3,
}
