using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Analyzers.State;
using Xunit;

namespace Scuttlegen.Analyzers.Tests;

/// <summary>Names rule out a type only if no store or reducer can lead to it.</summary>
public sealed class NameGraphTests
{
    private const string Store = " [GossipStore(typeof(S))] class Store1;";

    [Theory]
    [InlineData("record S(Box<Part[]> P); record Part { T _t; } class T;" + Store, true)]
    [InlineData("record S : T; record T;" + Store, true)]
    [InlineData("record S(I<int> P); interface I<X>; class Middle : global::I<int>; class T : Middle;" + Store, true)]
    [InlineData("using Other = T; record S(Other P); class T;" + Store, true)]
    [InlineData("using Other = I; record S(I P); interface I; class T : Other;" + Store, true)]
    [InlineData("class Outer { class R { [Scuttlegen.ReducerAttribute] static T M(T state, A action) => state; } } class T;", true)]
    [InlineData("using Mark = Scuttlegen.ReducerAttribute; class R { [Mark] static T M(T state, A action) => state; } class T;", true)]
    [InlineData("record S(int V); class T { S _state; Store1 _store; }" + Store, false)]
    [InlineData("record S(int V) { object M() => new T(); } class T;" + Store, false)]
    public void A_type_may_be_reached_or_not(string source, bool expected)
    {
        SyntaxTree[] files = [CSharpSyntaxTree.ParseText(source, cancellationToken: TestContext.Current.CancellationToken)];
        var compilation = CSharpCompilation.Create("App", files);
        Assert.Equal(expected, NameGraph.For(compilation).MayBeReached(compilation.GetTypeByMetadataName("T")!));
    }
}
