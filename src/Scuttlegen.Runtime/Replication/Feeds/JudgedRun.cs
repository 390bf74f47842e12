namespace Scuttlegen;

/// <summary>
/// The result of judging a run: a group of batches that one signature covers, or a single batch in a store without signatures.
/// </summary>
/// <param name="Verdict">
/// <see cref="BatchOutcome.Accepted"/> if the run as a whole passes. Its batches may then enter one by one. Each gets a verdict of its own,
/// because one batch may be new, and another one held already. Any other outcome applies to all batches of the run.
/// </param>
/// <param name="Batches">The batches with their chain hashes; may be empty if the run does not pass.</param>
internal readonly record struct JudgedRun(Verdict Verdict, ChainedBatch[] Batches)
{
    public static JudgedRun Refuse(BatchOutcome outcome, string why) => new(new Verdict(outcome, why), Batches: []);
}
