namespace Scuttlegen;

/// <summary>
/// Chooses the JSON of CRDTs for which the options name no converter, on this thread and until it is disposed. It serves the packages that
/// write with the application's options, and do not know the CRDTs.
/// </summary>
internal readonly ref struct CrdtJsonScope
{
    [ThreadStatic]
    private static CrdtJsonForm _current;

    private readonly CrdtJsonForm _outer;

    public CrdtJsonScope(CrdtJsonForm form)
    {
        _outer = _current;
        _current = form;
    }

    public static CrdtJsonForm Current => _current;

    public void Dispose() => _current = _outer;
}

internal enum CrdtJsonForm
{
    Unchosen,
    Value,
    Whole,
}
