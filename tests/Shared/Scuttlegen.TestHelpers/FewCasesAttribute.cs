using System.Collections.Concurrent;
using System.Reflection;
using Xunit.v3;

namespace Scuttlegen.Tests;

/// <summary>Lets a <see cref="QuickRun"/> take only two cases of each theory. It is for tests whose cases are costly.</summary>
[AttributeUsage(AttributeTargets.Assembly | AttributeTargets.Class)]
internal sealed class FewCasesAttribute : BeforeAfterTestAttribute
{
    private const int MostCases = 2;

    private static readonly ConcurrentDictionary<MethodInfo, int> Cases = [];

    public override void Before(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (Cases.AddOrUpdate(methodUnderTest, 1, static (_, count) => count + 1) > MostCases)
            QuickRun.LeaveOut("are further cases of a costly theory");
    }
}
