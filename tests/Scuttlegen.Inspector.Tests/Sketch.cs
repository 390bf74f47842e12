using System.Collections.Immutable;
using System.Diagnostics;
using Scuttlegen.Crdt;

namespace Scuttlegen.Inspector.Tests;

/// <summary>A state with the parts that are hard to follow or to type: lists, a union, and a time that differs in each replay.</summary>
public sealed record Sketch(ImmutableList<Note> Notes, ORSet<string> Tags, Shape? Shape, long SavedAt, int Views)
{
    public static Sketch Initial { get; } = new([], ORSet<string>.Empty, null, 0, 0);
}

public sealed record Note(string Text, bool IsDone = false);

[GossipUnion(typeof(SemiCircle), typeof(Circle))]
public abstract record Shape;

public sealed record SemiCircle(double Radius) : Shape;

public sealed record Circle(double Radius) : Shape;

[GossipAction]
public sealed partial record Noted(string Text, string? Author = "Ann");

[GossipAction]
public sealed partial record NoteDone(int Index);

[GossipAction]
public sealed partial record NoteRemoved(int Index);

[GossipAction]
public sealed partial record NotesReversed;

[GossipAction]
public sealed partial record NoteShortened(int Index, int Length);

[GossipAction]
public sealed partial record Tagged(string Tag);

[GossipAction]
public sealed partial record Drawn(Shape Shape, decimal Price, Note Note);

[GossipAction]
public sealed partial record Saved;

[GossipAction]
public sealed partial record Viewed;

#pragma warning disable SCUT4026 // The inspector must follow items that have no id.
public static class SketchReducers
{
    [Reducer]
    public static Sketch Apply(Sketch state, Noted action) => state with { Notes = state.Notes.Add(new Note(action.Text)) };

    [Reducer]
    public static Sketch Apply(Sketch state, NoteDone action) =>
        state with { Notes = state.Notes.SetItem(action.Index, state.Notes[action.Index] with { IsDone = true }) };

    [Reducer]
    public static Sketch Apply(Sketch state, NoteRemoved action) => state with { Notes = state.Notes.RemoveAt(action.Index) };

    [Reducer]
    public static Sketch Apply(Sketch state, NotesReversed action) => state with { Notes = state.Notes.Reverse() };

    /// <summary>May cut a character in two.</summary>
    [Reducer]
    public static Sketch Apply(Sketch state, NoteShortened action) =>
        state with { Notes = state.Notes.SetItem(action.Index, new Note(state.Notes[action.Index].Text[..action.Length])) };

    [Reducer]
    public static Sketch Apply(Sketch state, Tagged action, ReplayContext context) =>
        state with { Tags = state.Tags.Add(action.Tag, Dot.From(context)) };

    [Reducer]
    public static Sketch Apply(Sketch state, Drawn action) => state with { Shape = action.Shape };

    [Reducer]
    public static Sketch Apply(Sketch state, Saved action) => state with { SavedAt = Stopwatch.GetTimestamp() };

    [Reducer]
    public static Sketch Apply(Sketch state, Viewed action) => state with { Views = state.Views + 1 };
}

[GossipStore(typeof(Sketch), StateVersion = 1)]
public sealed partial class SketchStore;
