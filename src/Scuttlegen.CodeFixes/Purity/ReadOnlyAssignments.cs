using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Assignments to an immutable state. They do not compile, but they show which copy their author wants.</summary>
internal static class ReadOnlyAssignments
{
    /// <summary>The compiler's errors for a property with <c>init</c>, and for a property or indexer without a setter.</summary>
    public static readonly string[] Ids = ["CS8852", "CS0200"];

    public static bool IsError(Diagnostic found) => Ids.Contains(found.Id);

    /// <summary>Whether the method is a reducer, or a reducer calls it through any number of methods.</summary>
    public static bool IsRunByReducer(IMethodSymbol method, Compilation compilation, CancellationToken cancellation)
    {
        List<ISymbol> methods = [method.OriginalDefinition];
        for (var index = 0; index < methods.Count; index++)
        {
            if (CopyScope.IsMarkedAsReducer(methods[index]))
                return true;
            var callers =
                from found in References.To(methods[index], compilation, cancellation)
                let caller = found.Use.FirstAncestorOrSelf<MethodDeclarationSyntax>()
                where caller is not null
                select found.Model.GetDeclaredSymbol(caller, cancellation)!;
            methods.AddRange([.. callers.Except(methods, SymbolEqualityComparer.Default)]);
        }

        return false;
    }
}
