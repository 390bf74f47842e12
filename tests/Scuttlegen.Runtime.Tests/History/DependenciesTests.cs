namespace Scuttlegen.Tests.History;

public sealed class DependenciesTests
{
    [Fact]
    public void A_copy_keeps_the_refuted_promises_and_refutes_others_by_itself()
    {
        var original = new Dependencies([new(0, 1, Commutes: true), new(0, 2, Commutes: true), new(0, 4, Commutes: true)]);
        original.RefutePromise(0);
        var copy = original.Copy();
        Assert.Equal([1, 2], Enumerable.Range(0, 3).Where(copy.Commutes));

        copy.RefutePromise(1);
        original.RefutePromise(2);
        Assert.Equal([2], Enumerable.Range(0, 3).Where(copy.Commutes));
        Assert.Equal([1], Enumerable.Range(0, 3).Where(original.Commutes));
    }
}
