namespace Scuttlegen;

/// <summary>
/// Holds the number of the action that this thread is reducing, if several actions were dispatched as one update. <see cref="Stamp.Part"/>
/// reads the number from here. It is not a field of the stamp, because it is not encoded: a stamp in a state would lose such a field when
/// it is sent or saved, and the copy would then behave differently from the original.
/// </summary>
internal static class RunningPart
{
    [ThreadStatic]
    private static (Stamp Update, int Number) _current;

    /// <summary>Notes which action of which update this thread reduces next. The number is 0 for an update with one action.</summary>
    public static void Set(Stamp update, int number) => _current = (update, number);

    /// <summary>The number of the action of an update that this thread is reducing; 0 if the thread is not reducing that update.</summary>
    public static int Of(in Stamp update) => _current.Number > 0 && _current.Update == update ? _current.Number : 0;
}
