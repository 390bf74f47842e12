using System.Collections.Immutable;

namespace Scuttlegen.Rooms;

/// <summary>What the room sets that share a connection ask of each other, whatever their stores.</summary>
internal interface IRoomSet : IAsyncDisposable
{
    bool KeepsRoomsOffline { get; }

    /// <summary>Opens the index, and connects if asked to.</summary>
    Task StartAsync(bool connects);

    Task<ImmutableArray<(string Room, int Pending, int Rejected)>> ListAsync(CancellationToken cancellationToken);

    Task<bool> HasUnsentWorkAsync(CancellationToken cancellationToken);

    Task<bool> SignOutAsync(UnsentWork unsent, CancellationToken cancellationToken);

    Task SendAllAsync(CancellationToken cancellationToken);

    /// <summary>Closes all rooms for good. The index stays open.</summary>
    Task StopAsync();

    /// <inheritdoc cref="RoomForgetter{TStore}.ForgetAllAsync"/>
    Task<bool> ForgetAllAsync(UnsentWork unsent, List<Exception> failures, CancellationToken cancellationToken);

    void RaiseSignedOut();

    /// <summary>Frees the name of a kind whose set was disposed.</summary>
    void RemoveKind(string kind);
}
