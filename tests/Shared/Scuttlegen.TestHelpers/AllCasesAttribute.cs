namespace Scuttlegen.Tests;

/// <summary>Exempts a theory, or all theories of a class, from <see cref="FewCasesAttribute"/>, so that each rule is tested.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class AllCasesAttribute : Attribute;
