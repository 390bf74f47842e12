namespace Scuttlegen.Tables;

/// <summary>How the row with one key differs between two tables.</summary>
/// <typeparam name="TRow">The row.</typeparam>
/// <param name="Before">The older row; <see langword="null"/> if the row was added.</param>
/// <param name="After">The newer row; <see langword="null"/> if the row was removed.</param>
public readonly record struct RowChange<TRow>(TRow? Before, TRow? After)
    where TRow : class;
