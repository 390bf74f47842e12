namespace Scuttlegen.Runtime;

/// <summary>Turns the two phases of an opening, reading and folding, into one share from 0 to 1. Reports each further percent.</summary>
/// <param name="listener">Gets the reports.</param>
/// <param name="batches">About how many batches have to be read; 0 if that is unknown, or if they are few.</param>
/// <param name="hasState">Whether a saved state is likely to spare most of the folding.</param>
internal sealed class LoadingProgress(IProgress<double>? listener, long batches, bool hasState)
{
    private readonly double _shareOfReading = batches == 0 ? 0 : hasState ? 0.9 : 0.5;
    private long _read;
    private double _reported;

    public void BatchRead()
    {
        if (_read < batches) Report(_shareOfReading * ++_read / batches);
    }

    /// <param name="share">The share of the updates that is folded; <see langword="null"/> at the end.</param>
    public void Folded(double? share)
    {
        if (share < 1) Report(_shareOfReading + ((1 - _shareOfReading) * share.Value));
        else if (share is not null || _reported > 0) Report(1);
    }

    private void Report(double share)
    {
        var isNews = share - _reported >= 0.01 || (share == 1 && _reported < 1);
        if (isNews) listener?.Report(_reported = share);
    }
}
