using System.Reflection;
using Xunit.v3;

namespace Scuttlegen.Tests;

/// <summary>Leaves a test, or all tests of a class, out of a <see cref="QuickRun"/>.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class SlowAttribute : BeforeAfterTestAttribute
{
    public override void Before(MethodInfo methodUnderTest, IXunitTest test) => QuickRun.LeaveOut("are slow");
}
