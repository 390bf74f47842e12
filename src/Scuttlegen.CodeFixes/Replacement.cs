using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>A use of a clock or of randomness, and the member of <c>ReplayContext</c> of the same type that takes its place.</summary>
/// <param name="Node">The use.</param>
/// <param name="Member">What follows the context's name: <c>Timestamp.UtcDateTime</c>, <c>Next</c>.</param>
/// <param name="Arguments">Whether, and how, the arguments go along.</param>
internal sealed record Replacement(ExpressionSyntax Node, string Member, ArgumentPolicy Arguments)
{
    /// <summary>The name of a draw. A clock ignores it.</summary>
    public string? Name { get; init; }

    private string Indexer => IsDraw ? $"[\"{Name}\"]" : "";

    private bool IsDraw => Arguments != ArgumentPolicy.NoCall;

    /// <summary>For the fix's title.</summary>
    public string Preview(string context) => Arguments switch
    {
        ArgumentPolicy.NoCall => $"{context}{Indexer}.{Member}",
        ArgumentPolicy.None => $"{context}{Indexer}.{Member}()",
        ArgumentPolicy.SortKey => $"OrderBy({(context == "_" ? "item" : "_")} => {context}{Indexer}.{Member}())",
        ArgumentPolicy.Version7 => $"{context}{Indexer}.{Member}() as version 7",
        _ => $"{context}{Indexer}.{Member}(…)",
    };

    /// <summary>The replacement of <paramref name="use"/>, or <see langword="null"/> where none has its type and meaning.</summary>
    public static Replacement? For(ExpressionSyntax use, SemanticModel model, CancellationToken cancellation)
    {
        var way = Find(use, model, cancellation);
        if (way is not { IsDraw: true })
            return way;
        return way with { Name = DrawName.For(use, model, other => Find(other, model, cancellation) is { IsDraw: true }) };
    }

    private static Replacement? Find(ExpressionSyntax use, SemanticModel model, CancellationToken cancellation)
    {
        if (model.GetSymbolInfo(use, cancellation).Symbol is not { ContainingType: { } type } symbol)
            return null;
        var name = type.ToDisplayString() + "." + symbol.Name;
        if (type.Name == nameof(Random) && use is InvocationExpressionSyntax draw
            && new RandomSeed(model.Compilation, cancellation).IsSetFor(draw.Expression))
        {
            return null;
        }

        return symbol switch
        {
            IPropertySymbol => ForProperty(use, name),
            IMethodSymbol method when use is InvocationExpressionSyntax { Expression: not MemberBindingExpressionSyntax } call => ForCall(call, method, name, model),
            _ => null,
        };
    }

    /// <summary>The new expression; <paramref name="rewritten"/> is the use after replacements inside it.</summary>
    public ExpressionSyntax Apply(ExpressionSyntax rewritten, string context)
    {
        var arguments = rewritten is InvocationExpressionSyntax call ? call.ArgumentList : SyntaxFactory.ArgumentList();
        var list = arguments.Arguments;
        ExpressionSyntax replaced = SyntaxFactory.ParseExpression($"{context}{Indexer}.{Member}");
        replaced = Arguments switch
        {
            ArgumentPolicy.NoCall => replaced,
            ArgumentPolicy.None => SyntaxFactory.InvocationExpression(replaced),
            ArgumentPolicy.Keep => SyntaxFactory.InvocationExpression(replaced, arguments),
            ArgumentPolicy.Unname => SyntaxFactory.InvocationExpression(replaced, arguments.ReplaceNodes(list, static (_, argument) => argument.WithNameColon(null))),
            ArgumentPolicy.FromZero => SyntaxFactory.ParseExpression(
                $"{context}{Indexer}.{Member}(0, {(list.Count == 0 ? "long.MaxValue" : list[0].Expression.ToString())})"),
            ArgumentPolicy.SortKey => Shuffled((InvocationExpressionSyntax)rewritten, context),
            ArgumentPolicy.Version7 => Version7((InvocationExpressionSyntax)rewritten, context),
            _ => replaced,
        };
        return replaced.WithTriviaFrom(rewritten);
    }

    private ExpressionSyntax Shuffled(InvocationExpressionSyntax call, string context)
    {
        var access = (MemberAccessExpressionSyntax)call.Expression;
        var sorted = $"{access.Expression.ToFullString()}{access.OperatorToken.ToFullString()}{Preview(context)}";

        // A 'var' must keep its type.
        var isReadAtOnce = Node.Parent is MemberAccessExpressionSyntax or SpreadElementSyntax or CommonForEachStatementSyntax;
        return SyntaxFactory.ParseExpression(isReadAtOnce ? sorted : sorted + ".AsEnumerable()");
    }

    // RFC 9562, section 5.7: 12 hex digits of time, the version, and the rest as in version 4.
    private ExpressionSyntax Version7(InvocationExpressionSyntax call, string context)
    {
        var type = (call.Expression as MemberAccessExpressionSyntax)?.Expression.ToString() ?? "System.Guid";
        var time = call.ArgumentList.Arguments.FirstOrDefault()?.Expression switch
        {
            null => $"{context}.Timestamp",
            var given when given is IdentifierNameSyntax or MemberAccessExpressionSyntax => given.ToString(),
            var given => $"({given})",
        };
        return SyntaxFactory.ParseExpression(
            $"new {type}($\"{{{time}.ToUnixTimeMilliseconds():x12}}7\" + {context}{Indexer}.{Member}().ToString(\"N\")[13..])");
    }

    private static Replacement? ForProperty(ExpressionSyntax use, string name) => name switch
    {
        "System.DateTimeOffset.UtcNow" or "System.DateTimeOffset.Now" => new(use, "Timestamp", ArgumentPolicy.NoCall),
        "System.DateTime.UtcNow" or "System.DateTime.Now" => new(use, "Timestamp.UtcDateTime", ArgumentPolicy.NoCall),
        "System.DateTime.Today" => new(use, "Timestamp.UtcDateTime.Date", ArgumentPolicy.NoCall),
        _ => null,
    };

    private static Replacement? ForCall(InvocationExpressionSyntax call, IMethodSymbol method, string name, SemanticModel model)
    {
        if (name == "System.Linq.Enumerable.Shuffle")
        {
            var isPlain = method.ReducedFrom is not null && call.Expression is MemberAccessExpressionSyntax { Name: IdentifierNameSyntax };
            var isUsed = call.Parent is not ExpressionStatementSyntax;
            return isPlain && isUsed && !call.GetFirstToken().GetPreviousToken().Parent.IsKind(SyntaxKind.ConditionalAccessExpression)
                ? new(call, "NextUInt64", ArgumentPolicy.SortKey)
                : null;
        }

        // Going, the receiver must not take anything with it but a generator.
        if (!method.IsStatic && !IsDisposable(call.Expression))
            return null;
        return (name, method.Parameters.Length, method.IsGenericMethod) switch
        {
            ("System.TimeProvider.GetUtcNow" or "System.TimeProvider.GetLocalNow", 0, false) => new(call, "Timestamp", ArgumentPolicy.NoCall),
            ("System.Guid.NewGuid", _, false) => new(call, "NewGuid", ArgumentPolicy.None),
            ("System.Guid.CreateVersion7", _, false)
                when call.ArgumentList.Arguments.All(time => model.GetTypeInfo(time.Expression).Type?.Name == nameof(DateTimeOffset))
                => new(call, "NewGuid", ArgumentPolicy.Version7),
            ("System.Random.Next", _, false) => new(call, "Next", ArgumentPolicy.Keep),
            ("System.Random.NextDouble", 0, false) => new(call, "NextDouble", ArgumentPolicy.Keep),
            ("System.Random.NextInt64", 2, false) => new(call, "NextInt64", ArgumentPolicy.Keep),
            ("System.Random.NextInt64", _, false) => new(call, "NextInt64", ArgumentPolicy.FromZero),
            ("System.Random.NextBytes", 1, false) => new(call, "NextBytes", ArgumentPolicy.Unname),
            // The context takes a span; from an array its element type would not be inferred.
            ("System.Random.Shuffle", 1, true)
                => new(call, $"Shuffle<{method.TypeArguments[0].ToMinimalDisplayString(model, call.SpanStart)}>", ArgumentPolicy.Unname),
            ("System.Security.Cryptography.RandomNumberGenerator.GetInt32", _, false) when IsInOrder(call, method) => new(call, "Next", ArgumentPolicy.Unname),
            ("System.Security.Cryptography.RandomNumberGenerator.Fill", 1, false) => new(call, "NextBytes", ArgumentPolicy.Unname),
            _ => null,
        };
    }

    private static bool IsDisposable(ExpressionSyntax called) => called is MemberAccessExpressionSyntax access && access.Expression switch
    {
        BaseObjectCreationExpressionSyntax { Initializer: null } => true,
        var receiver => receiver.DescendantNodesAndSelf().All(static node => node is NameSyntax or MemberAccessExpressionSyntax or ThisExpressionSyntax),
    };

    private static bool IsInOrder(InvocationExpressionSyntax call, IMethodSymbol method)
    {
        var arguments = call.ArgumentList.Arguments;
        for (var index = 0; index < arguments.Count; index++)
        {
            if (arguments[index].NameColon is { } name && name.Name.Identifier.ValueText != method.Parameters[index].Name)
                return false;
        }

        return true;
    }
}

/// <summary>What becomes of the arguments of the call that is replaced.</summary>
internal enum ArgumentPolicy
{
    /// <summary>The replacement is a property.</summary>
    NoCall,

    /// <summary>The replacement takes none.</summary>
    None,

    /// <summary>They are the same, by position and by name.</summary>
    Keep,

    /// <summary>They are the same by position.</summary>
    Unname,

    /// <summary>The replacement wants the lower bound spelled out.</summary>
    FromZero,

    /// <summary>The receiver stays, and is sorted by drawn keys.</summary>
    SortKey,

    /// <summary>The given time, or else that of the update, becomes the start of the drawn id.</summary>
    Version7,
}
