namespace Scuttlegen;

/// <summary>What became of an attempt to write an update.</summary>
/// <param name="Stamp">The update's stamp, unless it was refused.</param>
/// <param name="Refusal">Why nothing was logged; <see langword="null"/> if the update was.</param>
internal readonly record struct WriteResult(Stamp Stamp, UnappliedCause? Refusal = null)
{
    public static WriteResult Refused(UnappliedCause cause) => new(default, cause);

    /// <inheritdoc cref="StampOrThrow"/>
    public static async ValueTask<Stamp> StampOrThrowAsync(ValueTask<WriteResult> writing) =>
        (await writing.ConfigureAwait(false)).StampOrThrow();

    /// <exception cref="ActionRefusedException">The update was refused.</exception>
    public Stamp StampOrThrow() => Refusal is null ? Stamp : throw new ActionRefusedException(Refusal);
}
