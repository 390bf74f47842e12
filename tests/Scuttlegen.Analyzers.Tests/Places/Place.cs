namespace Scuttlegen.Analyzers.Tests.Places;

/// <summary>
/// A kind of place in which a reducer or guard can have its code. In the texts, BODY stands for statements that use <c>state</c>,
/// <c>action</c> and <c>context</c>, and RESULT for the type that they return. OTHER is code without a mistake, and FOLD is a query
/// whose lambda has the BODY.
/// </summary>
/// <param name="Entry">The statements of the entry point, whose parameters are <c>s</c>, <c>a</c> and <c>c</c>.</param>
/// <param name="Types">Further declarations.</param>
/// <param name="ActionType">The type of <c>a</c>.</param>
internal sealed record Place(string Entry, string Types = "", string ActionType = "Acted")
{
    private const string Parameters = "Note state, Acted action, ReplayContext context";
    private const string Helper = $"static class Helper {{ public static RESULT Run({Parameters}) {{ BODY }} }}";
    private const string OwnMethod = "RESULT Run(Note state, ReplayContext context)";

    public static Dictionary<string, Place> All { get; } = new()
    {
        ["the entry point"] = new("var state = s; var action = a; var context = c; BODY"),
        ["a static helper"] = new("return Helper.Run(s, a, c);", Helper),
        ["an extension method"] = new(
            "return s.Run(a, c);", $"static class Helper {{ public static RESULT Run(this {Parameters}) {{ BODY }} }}"),
        ["an extension block"] = new(
            "return s.Run(a, c);",
            "static class Helper { extension(Note state) { public RESULT Run(Acted action, ReplayContext context) { BODY } } }"),
        ["a method of the state"] = new(
            "return s.Run(a, c);",
            "partial record Note { public RESULT Run(Acted action, ReplayContext context) { var state = this; BODY } }"),

        // The [CrdtState] is outside of the namespace.
        ["a method of a [CrdtState]"] = new(
            "return s.Part.Run(s, a, c);", $"}} partial record Part {{ internal RESULT Run({Parameters}) {{ BODY }}"),
        ["a local function"] = new($"return Run(s, a, c); static RESULT Run({Parameters}) {{ BODY }}"),
        ["a local function that captures"] = new("var action = a; var context = c; return Run(s); RESULT Run(Note state) { BODY }"),
        ["a lambda in a variable"] = new($"var run = RESULT ({Parameters}) => {{ BODY }}; return run(s, a, c);"),
        ["a lambda that a helper calls"] = new(
            "var action = a; var context = c; return Helper.With(s, RESULT (state) => { BODY });",
            "static class Helper { public static T With<T>(Note note, Func<Note, T> run) => run(note); }"),
        ["a method that a helper calls"] = new(
            "return Caller.With(s, a, c, Helper.Run);",
            Helper + "static class Caller { public static T With<T>(Note s, Acted a, ReplayContext c, "
                + "Func<Note, Acted, ReplayContext, T> run) => run(s, a, c); }"),
        ["an action behind an interface"] = new(
            "return a.Run(s, c);",
            $"interface IAct {{ {OwnMethod}; }} partial record Acted : IAct {{ public {OwnMethod} {{ var action = this; BODY }} }}"
                + $"partial record Removed : IAct {{ public {OwnMethod} {{ OTHER }} }}",
            "IAct"),
        ["an override of an action"] = new(
            "return a.Run(s, c);",
            $"abstract record Act {{ public virtual {OwnMethod} {{ OTHER }} }} partial record Removed : Act;"
                + $"partial record Acted : Act {{ public override {OwnMethod} {{ var action = this; BODY }} }}",
            "Act"),
        ["a strategy behind an interface"] = new(
            "IRule rule = a.Row > 0 ? new One() : new Two(); return rule.Run(s, a, c);",
            $"interface IRule {{ RESULT Run({Parameters}); }} class One : IRule {{ public RESULT Run({Parameters}) {{ OTHER }} }}"
                + $"class Two : IRule {{ public RESULT Run({Parameters}) {{ BODY }} }}"),
        ["a lambda of Aggregate"] = new("var action = a; var context = c; return FOLD;"),
    };
}
