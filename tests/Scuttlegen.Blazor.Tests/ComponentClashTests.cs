using Scuttlegen.Blazor.Tasks;

namespace Scuttlegen.Blazor.Tests;

/// <summary>Which of the library's components the build hides from a project that has its own with the same names.</summary>
public sealed class ComponentClashTests
{
    private const string OwnButton = "@code { [Parameter] public object Rooms { get; set; } }";
    private const string OwnRoom = "@typeparam TStore\n@code { [Parameter] public string Name { get; set; } }";

    private static readonly string[] Names = ["RoomSession", "SignOutButton", "WithRoom"];
    private static readonly List<Component> Library = Component.FindInAssembly(typeof(WithRoom<>).Assembly.Location, Names);

    [Theory]
    [InlineData("""<SignOutButton Rooms="_lists" />""", "SignOutButton")]
    [InlineData("<SignOutButton/>", "SignOutButton")]
    [InlineData("""<WithRoom TStore="Shop" Name="a"><SignOutButton /></WithRoom>""", "SignOutButton WithRoom")]
    [InlineData("""<RoomSession TStore="Shop"><SignOutButton Rooms="_lists" /></RoomSession>""", "SignOutButton")]
    [InlineData("""@* <SignOutButton TStore="Shop" /> *@ <SignOutButton />""", "SignOutButton")]
    public void A_tag_that_means_the_own_component_hides_that_of_the_library(string page, string hidden) =>
        Assert.Equal(hidden, Hide(("App.razor", page), ("SignOutButton.razor", OwnButton), ("WithRoom.razor", OwnRoom)));

    /// <summary>Razor has given each of these tags to the library's component, although the project has one with that name.</summary>
    [Theory]
    [InlineData("""<RoomSession TStore="Shop"><SignOutButton /></RoomSession>""")]
    [InlineData("""<SignOutButton TStore="Shop" />""")]
    [InlineData("""<SignOutButton Rooms="_lists" /> <Scuttlegen.Blazor.SignOutButton TStore="Shop" />""")]
    [InlineData("<SignOutButtons />")]
    public void A_project_that_uses_the_component_of_the_library_keeps_it(string page) =>
        Assert.Equal("", Hide(("App.razor", page), ("SignOutButton.razor", OwnButton)));

    [Theory]
    [InlineData("Pages/Home.razor", "", "SignOutButton.razor", "", true)]
    [InlineData("Pages/Home.razor", "", "Admin/SignOutButton.razor", "", false)]
    [InlineData("Pages2/Home.razor", "", "Pages/SignOutButton.razor", "", false)]
    [InlineData("Pages\\Home.razor", "@using my_app._2nd_floor", "2nd floor\\SignOutButton.razor", "", true)]
    [InlineData("Home.razor", "@using global::Parts", "Admin/SignOutButton.razor", "@namespace Parts", true)]
    [InlineData("Home.razor", "", "SignOutButton.razor", "@namespace Parts", false)]
    public void Only_a_component_in_scope_hides_that_of_the_library(string page, string usings, string own, string text, bool hides) =>
        Assert.Equal(hides ? "SignOutButton" : "", Hide((page, usings + "\n<SignOutButton />"), (own, text)));

    [Fact]
    public void A_component_in_a_C_sharp_file_counts_and_another_class_does_not()
    {
        const string Code = "namespace Shop.Parts;\npublic sealed class WithRoom : ComponentBase { }";
        Assert.Equal(["Shop.Parts"], Component.FindInCSharp(Code, Names).Select(static found => found.Namespace));
        Assert.Empty(Component.FindInCSharp("using System.ComponentModel;\npublic class RoomSession : Entity { }", Names));
    }

    private static string Hide(params (string Path, string Text)[] sources)
    {
        var files = RazorFile.Read([("_Imports.razor", "@using Scuttlegen.Blazor"), .. sources], "my-app");
        List<Component> own = [.. files.Select(static file => Component.FromSource(file.Namespace, file.Name, file.Text))];
        return string.Join(' ', ComponentClashes.Find(Library, own, files, code: []).Order(StringComparer.Ordinal));
    }
}
