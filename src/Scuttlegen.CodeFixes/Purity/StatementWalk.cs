using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Rewrites the statements of a method in the order in which they run, and joins the aliases of branches and loops.</summary>
internal sealed class StatementWalk(CopyScope scope)
{
    private readonly CopyLines _lines = new(Layout.NewLineOf(scope.Declaration.SyntaxTree.GetRoot()), new Searches(scope))
    {
        KeepsApart = DeferredReads.AreIn(scope),
    };

    private Aliases _jumps = Aliases.None;

    // The facts that hold wherever the current try block may throw.
    private Aliases? _throws;

    private bool ReturnsCopy => scope is { Method.ReturnsVoid: true, ChangedInput: not null };

    private bool ReachesEnd =>
        scope.Original.Body is not BlockSyntax body || scope.Original.Model.AnalyzeControlFlow(body)!.EndPointIsReachable;

    private string Return => $"return {scope.PlaceOf(scope.ChangedInput!).Text};";

    /// <summary>The new body, or null if an expression body stays.</summary>
    public BlockSyntax? RewriteBody(bool hasOutput)
    {
        var body = scope.Declaration.Body;
        var statements = body is null
            ? RewriteArrow(scope.Declaration.ExpressionBody!.Expression, scope.Method.ReturnsVoid)
            : [.. body.Statements.SelectMany(Rewrite)];
        if (statements.Count == 0)
            return body;
        foreach (var element in scope.ElementInputs)
            statements.Insert(0, _lines.Parse($"var {CopyScope.NameOf(element.Key)} = {element.Value.Text};", statements[0]));
        if (ReturnsCopy && ReachesEnd)
            statements.Add(_lines.Parse(Return, statements[0]));
        if (scope.ChangedInput is IMethodSymbol)
            statements = DeclareThis([.. _lines.Shorten(statements)], hasOutput);
        return body is null ? _lines.Block(statements) : _lines.Fill(body, statements);
    }

    // The local for the copy of `this` is needed only if it is assigned.
    private List<StatementSyntax> DeclareThis(List<StatementSyntax> statements, bool hasOutput)
    {
        var uses = statements.SelectMany(static line => line.DescendantNodes()).OfType<IdentifierNameSyntax>()
            .Where(name => name.Identifier.Text == scope.This.Text)
            .ToList<SyntaxNode>();
        if (hasOutput || uses.Exists(Sharing.IsAssigned))
            return [_lines.Parse($"{(hasOutput ? "" : "var ")}{scope.This.Text} = this;", statements[0]), .. statements];

        var writesThis = scope.Declaration.DescendantNodes().Any(static node => node is ThisExpressionSyntax);
        var replaced = uses.Select(use => !writesThis && use.Parent is MemberAccessExpressionSyntax access ? access : use);
        return statements.ConvertAll(line => line.ReplaceNodes(replaced, static (old, _) => WithoutLocal(old).WithTriviaFrom(old)));
    }

    private static ExpressionSyntax WithoutLocal(SyntaxNode use) =>
        use is MemberAccessExpressionSyntax access ? access.Name : SyntaxFactory.ThisExpression();

    private List<StatementSyntax> RewriteArrow(ExpressionSyntax value, bool isVoid)
    {
        Begin(value);
        var isConverted = Evaluate(value);
        if (scope.Lines.Count == 0 && value.Parent is ArrowExpressionClauseSyntax)
            return [];
        if (!isVoid)
            scope.Emit($"return {scope.TextOf(value)};");
        else if (!isConverted)
            scope.Emit($"{scope.TextOf(value)};");
        return [.. scope.Lines.Select(line => _lines.Parse(line, value))];
    }

    private List<StatementSyntax> Rewrite(StatementSyntax statement)
    {
        Begin(statement);
        _throws = _throws?.Or(scope.Aliases);
        if (statement is TryStatementSyntax attempt)
            return [RewriteTry(attempt)];
        var expression = (statement as ExpressionStatementSyntax)?.Expression;
        if (expression is InvocationExpressionSyntax call && ElementLoop.Of(call, scope) is { } all)
            return RewriteForEachCall(statement, all);
        if (expression is not null)
            return _lines.InPlaceOf(statement, scope.Lines, Evaluate(expression) ? null : scope.Rewrite(statement));

        if (statement is IfStatementSyntax { Else: null, Condition: BinaryExpressionSyntax both } test && MustBeSplit(test, both))
            return Split(test, both);

        if (statement is WhileStatementSyntax repeat && ChangesCollection(repeat.Condition))
            scope.SplitConditions.Add(repeat.Condition);
        else
            EvaluateHead(statement);
        var elements = statement is CommonForEachStatementSyntax each ? ElementLoop.Of(each, scope) : null;
        var before = scope.Lines.ToList();
        switch (statement)
        {
            case BlockSyntax block:
                return [_lines.Fill(block, block.Statements.SelectMany(Rewrite))];
            case IfStatementSyntax choice:
                WalkIf(choice);
                break;
            case SwitchStatementSyntax choice:
                WalkSwitch(choice);
                break;
            case ReturnStatementSyntax when ReturnsCopy:
                scope.Aliases = Aliases.None;
                return _lines.InPlaceOf(statement, [Return], null);
            case ReturnStatementSyntax or ThrowStatementSyntax:
                scope.Aliases = Aliases.None;
                break;
            case BreakStatementSyntax or ContinueStatementSyntax:
                _jumps = _jumps.Or(scope.Aliases);
                scope.Aliases = Aliases.None;
                break;
            case GotoStatementSyntax or YieldStatementSyntax:
                scope.Require(!scope.HasChanges);
                break;
            case var _ when CopyScope.BodyOfLoop(statement) is { } body:
                WalkLoop(statement, body, elements);
                break;
        }

        return _lines.InPlaceOf(statement, before, scope.Rewrite(statement));
    }

    // A loop's body is walked twice.
    private void Begin(SyntaxNode statement)
    {
        foreach (var node in statement.DescendantNodesAndSelf())
            scope.Replacements.Remove(node);
        scope.Lines.Clear();
    }

    private List<StatementSyntax> RewriteForEachCall(StatementSyntax statement, ElementLoop elements)
    {
        var before = scope.Lines.ToList();
        var declared = elements.Variable.Locations[0].SourceSpan;
        var body = statement.DescendantNodes().OfType<LambdaExpressionSyntax>().Last(lambda => lambda.Span.Contains(declared)).Body;
        scope.Use(elements.Header);
        scope.LoopBodies.Add(body);
        WalkLoop(statement, body, elements);
        return _lines.InPlaceOf(statement, before, scope.Rewrite(statement));
    }

    // The walk does not enter other statements, such as using. So these must change nothing.
    private void EvaluateHead(StatementSyntax statement)
    {
        var isWalked = statement is BlockSyntax or IfStatementSyntax or SwitchStatementSyntax
            || CopyScope.BodyOfLoop(statement) is not null;
        foreach (var child in statement.ChildNodes())
        {
            if (!isWalked || child is not (StatementSyntax or ElseClauseSyntax or SwitchSectionSyntax))
                Evaluate(child);
        }
    }

    private bool Evaluate(SyntaxNode node)
    {
        var count = scope.Lines.Count;
        EvaluateParts(node);
        scope.Require(node is not StatementSyntax || scope.Lines.Count == count);
        new AliasReader(scope).Read(node);
        return node is ExpressionSyntax expression && new ChangeReader(scope, expression).Convert();
    }

    private void EvaluateParts(SyntaxNode node)
    {
        switch (node)
        {
            case IdentifierNameSyntax name:
                ElementLoop.ReplacePair(name, scope);
                break;
            case ConditionalExpressionSyntax choice:
                EvaluateChoice(choice);
                break;
            default:
                foreach (var child in node.ChildNodes())
                    Evaluate(child);
                break;
        }
    }

    // `queue.Count > 0 ? queue.Dequeue() : null` becomes an if statement that assigns a local.
    private void EvaluateChoice(ConditionalExpressionSyntax choice)
    {
        Evaluate(choice.Condition);
        var before = scope.Aliases;
        var first = LinesOf(choice.WhenTrue);
        var afterFirst = scope.Aliases;
        scope.Aliases = before;
        var second = LinesOf(choice.WhenFalse);
        scope.Aliases = scope.Aliases.Or(afterFirst);
        if (first.Count + second.Count == 0)
            return;

        var name = scope.NewName(choice, "chosen");
        var value = scope.Model.GetTypeInfo(choice, scope.Plan.Cancellation);
        var type = (value.Type ?? value.ConvertedType)?.ToMinimalDisplayString(scope.Model, value.Nullability.FlowState, choice.SpanStart);
        scope.Emit($"{type} {name};");
        scope.Emit(_lines.IfElse(scope.TextOf(choice.Condition), [.. first, End(choice.WhenTrue)], [.. second, End(choice.WhenFalse)]));
        scope.Replace(choice, name);

        string End(ExpressionSyntax branch) => (branch is ThrowExpressionSyntax ? "" : $"{name} = ") + $"{scope.TextOf(branch)};";
    }

    private List<string> LinesOf(SyntaxNode part)
    {
        var count = scope.Lines.Count;
        Evaluate(part);
        var lines = scope.Lines.Skip(count).ToList();
        scope.Lines.RemoveRange(count, lines.Count);
        return lines;
    }

    private StatementSyntax RewriteTry(TryStatementSyntax attempt)
    {
        var (outer, keptApart) = (_throws, _lines.KeepsApart);
        _throws = scope.Aliases;
        _lines.KeepsApart = true;
        WalkEmbedded(attempt.Block);
        var after = scope.Aliases;
        var failed = _throws.Or(after);
        foreach (var handler in attempt.Catches)
        {
            scope.Aliases = failed;
            scope.Require(handler.Filter is null || LinesOf(handler.Filter).Count == 0);
            WalkEmbedded(handler.Block);
            after = after.Or(scope.Aliases);
        }

        // A copy in a finally block would come too late for a return statement.
        scope.Aliases = attempt.Finally is null ? after : after.Or(_throws);
        scope.Require(attempt.Finally is null || LinesOf(attempt.Finally).Count == 0);
        _throws = outer?.Or(_throws);
        _lines.KeepsApart = keptApart;
        return (StatementSyntax)scope.Rewrite(attempt);
    }

    // As in `if (player is null || !player.Hand.Remove(card)) return state;`.
    private bool MustBeSplit(IfStatementSyntax test, BinaryExpressionSyntax both)
    {
        var body = test.Statement is BlockSyntax { Statements: [var only] } ? only : test.Statement;
        var isExit = body is ReturnStatementSyntax { Expression: null or IdentifierNameSyntax or LiteralExpressionSyntax };
        var canBeSplit = both.IsKind(SyntaxKind.LogicalAndExpression) || (both.IsKind(SyntaxKind.LogicalOrExpression) && isExit);
        return canBeSplit && ChangesCollection(both.Right);
    }

    private bool ChangesCollection(ExpressionSyntax code) => code.DescendantNodesAndSelf().OfType<InvocationExpressionSyntax>()
        .Any(call => scope.SymbolOf(call) is IMethodSymbol method && CollectionCalls.Changes(method));

    private List<StatementSyntax> Split(IfStatementSyntax test, BinaryExpressionSyntax both)
    {
        scope.SplitConditions.Add(both.Right);
        Evaluate(both.Left);
        var beforeLeft = scope.Lines.ToList();
        var afterLeft = scope.Aliases;
        scope.Lines.Clear();
        Evaluate(both.Right);
        var beforeRight = scope.Lines.ToList();
        WalkIf(test);

        var bare = ((IfStatementSyntax)scope.Rewrite(test)).WithLeadingTrivia(Layout.IndentationOf(test));
        var first = bare.WithCondition(SyntaxFactory.ParseExpression(scope.TextOf(both.Left)));
        var second = _lines.InPlaceOf(bare, beforeRight, bare.WithCondition(SyntaxFactory.ParseExpression(scope.TextOf(both.Right))));
        if (both.IsKind(SyntaxKind.LogicalOrExpression))
            return [.. _lines.InPlaceOf(test, beforeLeft, first), .. second];
        scope.Aliases = scope.Aliases.Or(afterLeft);
        return _lines.InPlaceOf(test, beforeLeft, first.WithStatement(_lines.Block(second)));
    }

    private void WalkIf(IfStatementSyntax choice)
    {
        var before = scope.Aliases;
        WalkEmbedded(choice.Statement);
        var afterFirst = scope.Aliases;
        scope.Aliases = before;
        if (choice.Else is not null)
            WalkEmbedded(choice.Else.Statement);
        scope.Aliases = scope.Aliases.Or(afterFirst);
    }

    private void WalkSwitch(SwitchStatementSyntax choice)
    {
        var before = scope.Aliases;
        foreach (var section in choice.Sections)
        {
            scope.Aliases = before;
            foreach (var label in section.Labels)
                Evaluate(label);
            var labelled = (SwitchSectionSyntax)scope.Rewrite(section);
            scope.Replacements[section] = labelled.WithStatements(_lines.Shorten(section.Statements.SelectMany(Rewrite)));
        }

        scope.Aliases = before.Or(_jumps);
    }

    private void WalkLoop(StatementSyntax loop, SyntaxNode body, ElementLoop? elements)
    {
        var outerJumps = _jumps;
        _jumps = Aliases.None;
        for (var round = 0; round < 2; round++)
        {
            if (loop is ForEachStatementSyntax each && VariableOf(each) is var variable)
                scope.Aliases = scope.Aliases.With(variable, Origin.Unknown(variable));
            if (elements is not null)
                scope.Aliases = scope.Aliases.With(elements.Variable, new Origin(elements.Home, []));
            var test = LinesOfCondition(loop);
            var before = scope.Aliases;
            WalkEmbedded(body);
            if (test.Count > 0)
                ReplaceLoop(loop, "while (true)", test, body);
            scope.Aliases = before.Or(scope.Aliases).Or(_jumps);
        }

        _jumps = outerJumps;
        if (elements is null || !scope.UsedNames.Contains(elements.Home.Key!))
            return;

        // The indexes are right only if the body neither adds nor moves elements.
        scope.Require(scope.Aliases[elements.Variable].Home is not null);
        scope.Require(!body.ToString().Contains($"{elements.Home.Parent!.Text}.Add"));
        scope.Use(elements.Header);
        ReplaceLoop(loop, elements.Header, elements.FirstLines(), body);
    }

    // The condition of `while (queue.TryDequeue(out var next))` moves into the body.
    private List<string> LinesOfCondition(StatementSyntax loop)
    {
        if (loop is not WhileStatementSyntax { Condition: var condition } || !scope.SplitConditions.Contains(condition))
            return [];
        Begin(condition);
        var lines = LinesOf(condition);
        return lines.Count == 0 ? [] : [.. lines, $"if (!{((ExpressionSyntax)scope.Rewrite(condition)).Operand()}) break;"];
    }

    private void ReplaceLoop(StatementSyntax loop, string header, IEnumerable<string> firstLines, SyntaxNode body) =>
        scope.Replacements[loop] = _lines.Loop(header, firstLines, (StatementSyntax)scope.Replacements[body])
            .WithLeadingTrivia(loop.GetLeadingTrivia());

    private void WalkEmbedded(SyntaxNode statement)
    {
        var statements = statement is ExpressionSyntax value ? RewriteArrow(value, isVoid: true) : Rewrite((StatementSyntax)statement);
        var takesElse = statements is [IfStatementSyntax] && statement is not IfStatementSyntax;
        scope.Replacements[statement] = statements is [var only] && !takesElse ? only : _lines.Block(statements);
    }

    private ILocalSymbol VariableOf(ForEachStatementSyntax loop) => scope.Model.GetDeclaredSymbol(loop, scope.Plan.Cancellation)!;
}
