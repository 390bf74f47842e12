namespace Scuttlegen.Crdt;

/// <summary>Which of two writes with the same stamp stays.</summary>
internal enum TieRule : byte
{
    /// <summary>The greater value. The store reports if the new write of a reducer loses.</summary>
    GreaterOrReport,

    /// <summary>The greater value, as in every merge of two states.</summary>
    Greater,

    /// <summary>The new write.</summary>
    Later,
}
