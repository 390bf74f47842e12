using Scuttlegen.Docs.Tests.Tutorials;
using Xunit;

namespace Scuttlegen.Docs.Tests.Language;

/// <summary>Actions with the partial members of C# 14, which only the SDK's compiler knows in their final form.</summary>
public sealed class PartialMemberTests
{
    private const string Program =
        """
        using Scuttlegen;
        using Scuttlegen.Wire;

        [GossipAction] public sealed partial class Constructed
        {
            private readonly int _twice;
            public partial Constructed(int n);
            public partial Constructed(int n) => (N, _twice) = (n, 2 * n);
            public int N { get; }
            public int Twice => _twice;
        }

        [GossipAction] public sealed partial record Assigned
        {
            public partial int N { get; init; }
            public partial int N { get; init => field = value + 1; }
        }

        [GossipAction] public sealed partial record Positional(int N)
        {
            public partial int N { get; }
            public partial int N { get => field; } = N;
        }

        [GossipAction] public sealed partial class Changed
        {
            public partial Changed(int n);
            public partial Changed(int n) => N = n + 1;
            public int N { get; }
        }

        public static class Trip
        {
            public static void Main() { }

            public static int[] Run() =>
                [Of(new Constructed(3)).Twice, Of(new Assigned { N = 3 }).N, Of(new Positional(3)).N, Of(new Changed(3)).N];

            private static T Of<T>(T action) where T : IGossipAction<T>
            {
                var writer = new CborWriter(new byte[T.GetMaxSize(action)]);
                T.Write(ref writer, action);
                var reader = new CborReader(writer.Written);
                return T.Read(ref reader);
            }
        }
        """;

    [Fact]
    public async Task Partial_members_travel_like_others()
    {
        var (program, findings) = await Compiler.CompileAsync([new("Program.cs", Program)], true, TestContext.Current.CancellationToken);

        Assert.Empty(findings);
        Assert.Equal([6, 4, 3, 4], (int[])program.GetType("Trip")!.GetMethod("Run")!.Invoke(null, null)!);
    }
}
