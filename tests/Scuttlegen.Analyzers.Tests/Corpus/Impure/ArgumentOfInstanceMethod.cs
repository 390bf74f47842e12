// SCUT2002: a method of a class may change its arguments too.
#pragma warning disable SCUT4002
using System;
using System.Collections.Generic;
using System.Collections.Immutable;
using System.Text;

public sealed record Sheet(int[] Numbers, char[] Letters, byte[] Bytes, ImmutableList<int> Kept)
{
    public static Sheet Initial { get; } = new(new int[4], new char[4], new byte[4], []);
}

[GossipAction] public sealed partial record Filled(string Text);

[GossipAction] public sealed partial record Copied;

[GossipStore(typeof(Sheet))]
public sealed partial class TheStore
{
    [Reducer]
    public static Sheet Fill(Sheet sheet, Filled action)
    {
        new List<int> { 1 }.CopyTo(sheet.Numbers); // here
        new Queue<int>([1]).CopyTo(sheet.Numbers, 0); // here
        new SortedSet<int> { 1 }.CopyTo(sheet.Numbers); // here
        new[] { 1 }.CopyTo(sheet.Numbers, 0); // here
        sheet.Kept.CopyTo(0, sheet.Numbers, 0, 1); // here
        action.Text.CopyTo(0, sheet.Letters, 0, 1); // here
        action.Text.CopyTo(sheet.Letters.AsSpan()); // here
        new StringBuilder(action.Text).CopyTo(0, sheet.Letters, 0, 1); // here
        Encoding.UTF8.GetBytes(action.Text, 0, 1, sheet.Bytes, 0); // here
        CopyInto(sheet.Numbers); // here
        return sheet;
    }

    // The targets are new arrays, also where an object holds them beside a part of the state.
    [Reducer]
    public static Sheet Copy(Sheet sheet, Copied action)
    {
        var numbers = new int[sheet.Kept.Count];
        sheet.Kept.CopyTo(numbers);
        CopyInto(numbers);
        var work = new Work(new Pair(sheet.Kept, new int[4]));
        work.Pair.Source.CopyTo(work.Pair.Target);
        var pairs = new List<Pair> { new(sheet.Kept, new int[4]) };
        foreach (var pair in pairs) pair.Source.CopyTo(pair.Target);
        return sheet with { Numbers = numbers };
    }

    private static void CopyInto(int[] target) => new List<int> { 1 }.CopyTo(target);

    private sealed record Pair(ImmutableList<int> Source, int[] Target);

    private sealed record Work(Pair Pair);
}
