using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class DotCollisionTests
{
    // Each line is the body of a reducer. It has the locals t (text), l (list), m (marks), o (set), d (first dot) and n (0).
    private const string Colliding =
        """
        t = t.Apply(a.E, Dot.From(c, 0)).Value.Apply(a.F, Dot.From(c, 1));
        o = o.Add("a", Dot.From(c["a"])); o = o.Add("b", Dot.From(c["b"]));
        t = t.Apply(a.E, d); t = t.Reject(a.F, d);
        var next = d with { N = d.N + 1 }; var (u, _) = t.Apply(a.E, d); t = u.Apply(a.F, next);
        t = t.Apply(a.E, Dot.From(c, 1)); t = t.Apply(dot: d, edit: a.F);
        t = t.Insert(0, "<b>", d); t = t.Insert(0, "x", Dot.From(c, 2));
        foreach (var e in a.Edits) t = t.Apply(e, d);
        if (a.Words.Count > 1) for (var i = 0; i < a.Words.Count; i++) o = o.Add(a.Words[i], d);
        foreach (var e in a.Edits) t = t.Apply(e, Dot.From(c, n++));
        foreach (var e in a.Edits) { t = t.Apply(e, Dot.From(c, n)); n = unchecked(n + (a.Flag ? (uint)e.Text.Length : 1)); }
        foreach (var e in a.Edits) { if (e.IsEmpty) continue; t = t.Apply(e, Dot.From(c, n)); n += 1; }
        foreach (var (i, e) in a.Edits.Index()) t = t.Apply(e, Dot.From(c, (uint)i));
        foreach (var i in Enumerable.Range(0, a.Kind)) t = t.Apply(a.Edits[i], Dot.From(c, (uint)i));
        for (var i = 0; i < a.Rows.Length; i++) l = l.Apply(a.Rows[i], Dot.From(c, (uint)i), c.Stamp);
        for (var i = 0; i < a.Edits.Length; i++) s = s with { Text = s.Text.Apply(a.Edits[i], Dot.From(c, (uint)i)) };
        t = a.Edits.Select((e, i) => (e, i)).Aggregate(t, (x, p) => x.Apply(p.e, Dot.From(c, (uint)p.i)));
        foreach (var e in a.Marks) m = (m ?? TextMarks.Empty).Apply(e, Dot.From(c, n++), c.Stamp);
        foreach (var e in a.Edits) s = s with { Pages = s.Pages.SetItem(a.Kind, s.Pages[a.Kind].Apply(e, Dot.From(c, n++))) };
        s = Put(Put(s, a.E, d), a.F, Next(c, ref n));
        void Type(ReplicatedText.Edit e) => t = t.Apply(e, Dot.From(c, n++)); Type(a.E); Type(a.F);
        if (a.Flag) t = t.Apply(a.E, d); if (a.Kind == 2) t = t.Apply(a.F, d);
        foreach (var w in a.Words) o = o.Add(w, Dot.From(c));
        o = o.Add("a", Dot.From(c, 1)); o = o.Add("b", d);
        s = s with { Map = s.Map.Update(1, x => x.Add("a", d)).Value.Update(2, x => x.Add("a", d)) };
        s = s with { Tree = s.Tree.Create(default, 1, d, c.Stamp).Value.Create(default, 2, d, c.Stamp) };
        s = s with { Texts = s.Texts.Update(1, x => x.Apply(a.E, d)).Value.Update(1, x => x.Apply(a.F, d), c) };
        """;

    private const string Distinct =
        """
        s = s with { Texts = s.Texts.Update(1, x => x.Apply(a.E, d)).Value.Update(2, x => x.Apply(a.F, d), c) };
        s = s with { Text = t.Apply(a.E, d), Title = s.Title.Apply(a.F, d), Marks = m.Apply(a.Marks[0], d, c.Stamp) };
        s = Put(s, a.E, d); s = s with { Title = s.Title.Apply(a.F, d) };
        if (a.Flag) t = t.Apply(a.E, d); else t = t.Reject(a.E, d);
        if (a.Flag) t = t.Apply(a.E, d); if (!a.Flag) t = t.Apply(a.F, d);
        if (a.Kind == 1) t = t.Apply(a.E, d); if (a.Kind is 2) t = t.Apply(a.F, d);
        if (a.Kind > 0) t = t.Apply(a.E, d); if (a.Kind < 0) t = t.Apply(a.F, d);
        if (o.Contains("a")) t = t.Apply(a.E, d); if (!o.Contains("a")) t = t.Apply(a.F, d);
        switch (a.Kind) { case 1: t = t.Apply(a.E, d); break; default: t = t.Apply(a.F, d); break; }
        if (a.Flag) { t = t.Apply(a.E, d); return s with { Text = t }; } t = t.Apply(a.F, d);
        var tried = t.Apply(a.E, d).Value; t = tried.Length > 9 ? t.Reject(a.E, d) : tried;
        foreach (var e in a.Edits) { t = t.Apply(e, Dot.From(c, n)); n += (uint)e.Text.Length + 1; }
        foreach (var e in a.Edits) t = t.Apply(e, Dot.From(c, 1000 * n++));
        foreach (var e in a.Edits) { if (e.IsEmpty) continue; t = t.Apply(e, d); break; }
        for (var i = 0; i < a.Kind; i++) s = s with { Pages = s.Pages.SetItem(i, s.Pages[i].Apply(a.Edits[i], d)) };
        foreach (var (k, page) in s.Pages) s = s with { Pages = s.Pages.SetItem(k, page.Apply(a.E, d)) };
        foreach (var w in a.Words) if (w == a.E.Text) o = o.Add(w, d);
        foreach (var w in a.Words) o = o.Add(w, Next(c, ref n));
        foreach (var w in a.Words) l = l.Insert(0, w, Dot.From(c, n++));
        if (a.Flag) o = o.Add("a", Dot.From(c, n++)); o = o.Add("b", Dot.From(c, n));
        if (a.Flag) o = o.Add("a", d); if (a.Kind == 1) o = o.Add("a", d);
        var counter = new Counter { N = 0 }; foreach (var w in a.Words) o = o.Add(w, Dot.From(c, counter.Next()));
        t = t.Insert(0, "<b>", d); t = t.Insert(0, "x", Dot.From(c, 3));
        s = s with { Tree = s.Tree.Create(default, 1, Dot.From(c, 1), c.Stamp).Value.Create(default, 2, d, c.Stamp) };
        """;

    [Fact]
    public Task Colliding_dots_are_reported() => RuleCheck.ReportsAtMarksAsync(RuleIds.DotCollision, ProgramOf(Colliding, "// here"));

    [Fact]
    public Task Distinct_dots_are_not_reported() => RuleCheck.ReportsAtMarksAsync(RuleIds.DotCollision, ProgramOf(Distinct, ""));

    [Fact, Slow]
    public Task Incomplete_code_does_not_crash_the_rule() => RuleCheck.SurvivesAsync(ProgramOf(
        """
        void Type(ReplicatedText.Edit e) => t = t.Apply(e, Next(c, ref n)); foreach (var (i, e) in a.Edits.Index()) Type(e);
        t = a.Edits.Select((e, i) => (e, i)).Aggregate(t, (x, p) => x.Apply(p.e, Dot.From(c, (uint)p.i)));
        """,
        ""));

    private static string ProgramOf(string bodies, string mark) =>
        $$"""
        public sealed record Note(
            ReplicatedText Text, ReplicatedText Title, ReplicatedList<string> List, TextMarks Marks, ORSet<string> Set,
            ImmutableSortedDictionary<int, ReplicatedText> Pages, ORMap<int, ORSet<string>> Map, ReplicatedTree<int> Tree,
            ORMap<int, ReplicatedText> Texts);
        public sealed record Acted(
            ReplicatedText.Edit E, ReplicatedText.Edit F, ImmutableArray<ReplicatedText.Edit> Edits, ReplicatedList<string>.Edit[] Rows,
            TextMarks.Edit[] Marks, ImmutableList<string> Words, bool Flag, int Kind);
        public sealed class Counter { public uint N; public uint Next() => N++; }
        public static class Reducers
        {
            static Note Put(Note s, ReplicatedText.Edit e, Dot d) => s with { Text = s.Text.Apply(e, d) };
            static Dot Next(ReplayContext c, ref uint n) => Dot.From(c, n++);
            {{string.Concat(bodies.Split('\n').Select((body, index) => ReducerOf($"{body.Trim()} {mark}", index)))}}
        }
        """;

    private static string ReducerOf(string body, int index) =>
        $$"""
        [Reducer] public static Note Apply{{index}}(Note s, Acted a, ReplayContext c)
        {
            var (t, l, m, o, d, n) = (s.Text, s.List, s.Marks, s.Set, Dot.From(c), 0u);
            {{body}}
            return s with { Text = t, List = l, Marks = m, Set = o };
        }

        """;
}
