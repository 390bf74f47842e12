using Scuttlegen.Generators.Tests.Projects;

namespace Scuttlegen.Generators.Tests.Tables;

/// <summary>A list changes, and its handler writes null into a form.</summary>
public sealed class FormChoiceTests
{
    private const string Rows = "[Row] public sealed partial record Part(int Id, string Name, int? Parent);";

    private const string Application = """
        public sealed record Stock([EditedBy(AccessRole.Writer)] Table<int, Part> Parts);
        [GossipStore(typeof(Stock), StateVersion = 1)] public sealed partial class StockStore;

        public static class Program
        {
            public static async Task<bool> IsKept(string choice)
            {
                await using var store = await StockStore.OpenAsync();
                store.Dispatch(new Part(1, "nut", null).PrepareAdd());
                var form = new Part(2, "bolt", Parent: 1).Edit();
                using var parts = store.BindRows(stock => stock.Parts.Rows);
                if (choice == "clear") parts.KeepsFormValues = false;
                ((System.Collections.Specialized.INotifyCollectionChanged)parts).CollectionChanged += (_, _) => form.Parent = null;
                store.Dispatch(parts[0].PreparePatch(parts[0] with { Name = "wing nut" }));
                parts.Refresh();
                return form.Parent == 1;
            }

            // As a list of summaries does, which knows no store.
            public static bool IsKeptWithoutStore()
            {
                var form = new Part(2, "bolt", Parent: 1).Edit();
                new LookupChange(_ => true).Run(() => form.Parent = null);
                return form.Parent == 1;
            }
        }
        """;

    [Fact]
    public async Task A_form_keeps_its_value_unless_the_list_chooses_otherwise()
    {
        var build = await TwoProjects.Build(Rows, Application);

        Assert.True(await build.Call<Task<bool>>("IsKept", arguments: "none"));
        Assert.False(await build.Call<Task<bool>>("IsKept", arguments: "clear"));
        Assert.True(build.Call<bool>("IsKeptWithoutStore"));
    }
}
