using System.Collections.Immutable;

namespace Scuttlegen.Rooms;

/// <summary>One reading of a device's summaries.</summary>
/// <param name="All">The summaries by the names of their rooms.</param>
/// <param name="IsComplete">See <see cref="RoomSummaries{TSummary}.IsComplete"/>.</param>
/// <param name="Failure">Why a room was left out, if one was.</param>
internal sealed record SummaryList<TSummary>(ImmutableSortedDictionary<string, TSummary> All, bool IsComplete, Exception? Failure);
