using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Tests;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>
/// Applications have extension methods that dispatch many actions, one after the other. The store's member must not take their place
/// unnoticed, because it dispatches the actions as one.
/// </summary>
public sealed class OwnDispatchTests
{
    [Theory, AllCases]
    [InlineData("Dispatch<T>(this SumStore store, IEnumerable<T> actions)", "store.Dispatch(list)")]
    [InlineData("Dispatch<T>(this SumStore store, IEnumerable<T> actions)", "store.Dispatch(new[] { new Added(1) })")]
    [InlineData("Dispatch(this Store<Sum> store, IEnumerable<Added> actions)", "store.Dispatch(list)")]
    [InlineData("Dispatch(this SumStore store, params Added[] actions)", "store.Dispatch(new Added(1), new Added(2), new Added(3))")]
    [InlineData("Dispatch(this SumStore store, Added first, Added second)", "store.Dispatch(new Added(1), new Added(2))")]
    [InlineData("Dispatch(this SumStore store, Func<Sum, IEnumerable<Added>> prepare)", "store.Dispatch(state => list)")]
    [InlineData("DispatchAsync<T>(this SumStore store, IEnumerable<T> actions)", "store.DispatchAsync(list)")]
    public async Task The_build_fails_at_the_call(string method, string call)
    {
        var source = $$"""
            using System;
            using System.Collections.Generic;
            using Scuttlegen;
            using Shop;
            using Shop.Helpers;

            namespace Shop
            {
                [GossipAction] public sealed partial record Added(int By);
                public sealed record Sum(int Value) { public static Sum Initial { get; } = new(0); }
                public static class R { [Reducer] public static Sum Add(Sum state, Added action) => new(state.Value + action.By); }
                [GossipStore(typeof(Sum))] public sealed partial class SumStore;
            }

            namespace Shop.Helpers
            {
                public static class StoreHelpers { public static string {{method}} => ""; }
            }

            public static class Program
            {
                public static object Call(SumStore store, List<Added> list) => {{call}};
            }
            """;
        Assert.Single(await new Application([("App.cs", source)]).FindRuleAsync(RuleIds.CapturedCall));
    }
}
