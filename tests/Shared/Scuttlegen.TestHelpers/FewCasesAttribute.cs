using System.Collections.Concurrent;
using System.Reflection;
using Xunit.v3;

namespace Scuttlegen.Tests;

/// <summary>Lets a <see cref="QuickRun"/> take only one case of each theory. It is for tests whose cases are costly.</summary>
[AttributeUsage(AttributeTargets.Assembly | AttributeTargets.Class)]
internal sealed class FewCasesAttribute : BeforeAfterTestAttribute
{
    private static readonly ConcurrentDictionary<MethodInfo, bool> Begun = [];

    public override void Before(MethodInfo methodUnderTest, IXunitTest test)
    {
        var takesAll = methodUnderTest.IsDefined(typeof(AllCasesAttribute))
            || methodUnderTest.DeclaringType!.IsDefined(typeof(AllCasesAttribute));
        if (!takesAll && !Begun.TryAdd(methodUnderTest, true))
            QuickRun.LeaveOut("are further cases of a costly theory");
    }
}
