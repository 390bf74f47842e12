using Microsoft.AspNetCore.Components.Forms;
using Scuttlegen.Blazor.Tasks;

namespace Scuttlegen.Blazor.Tests;

/// <summary>Which of the library's components the build hides from a project that has its own with the same names.</summary>
public sealed class ComponentClashTests
{
    private const string OwnButton = "@code { [Parameter] public object Rooms { get; set; } }";
    private const string OwnRoom = "@typeparam TStore\n@code { [Parameter] public string Name { get; set; } }";

    private static readonly string[] Names = ["RoomSession", "SignOutButton", "WithRoom"];
    private static readonly List<string> References = [typeof(WithRoom<>).Assembly.Location, typeof(InputText).Assembly.Location];

    [Theory]
    [InlineData("""<SignOutButton Rooms="_lists" />""", "SignOutButton")]
    [InlineData("<SignOutButton/>", "SignOutButton")]
    [InlineData("""<WithRoom TStore="Shop" Name="a"><SignOutButton /></WithRoom>""", "SignOutButton WithRoom")]
    [InlineData("""<RoomSession TStore="Shop"><SignOutButton Rooms="_lists" /></RoomSession>""", "SignOutButton")]
    [InlineData("<SignOutButton /> @code { List<RoomSession> _sessions; }", "SignOutButton")]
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

    [Theory]
    [InlineData("WithRoom", """<WithRoom TStore="Shop" Name="a" />""")]
    [InlineData("WithRoom", """<WithRoom Rooms="_rooms" Name="a" />""")]
    [InlineData("SignOutButton", """<SignOutButton TStore="Shop" />""")]
    public void A_page_may_have_the_name_of_the_component_that_it_uses(string name, string page) =>
        Assert.Equal("", Hide(($"Pages/{name}.razor", page)));

    [Theory]
    [InlineData("class WithRoom : ComponentBase { public string Name { get; set; } }", true)]
    [InlineData("class WithRoom<TStore>(int a) : global::Parts.Base<TStore> { }", true)]
    [InlineData("class WithRoom : InputText { public string Name { get; set; } }", true)]
    [InlineData("class WithRoom : ComponentBase { }", false)]
    [InlineData("class WithRoom : Entity { public string Name { get; set; } }", false)]
    [InlineData("class WithRoom : Loop { public string Name { get; set; } } class Loop : Loop { }", false)]
    public void A_class_counts_if_it_derives_from_a_component_and_has_the_parameters(string code, bool hides) => Assert.Equal(
        hides ? "WithRoom" : "",
        Hide(("App.razor", """<WithRoom Name="a" />"""), ("Parts/Base.razor", OwnRoom), ("WithRoom.cs", "namespace my_app;\n" + code)));

    [Fact]
    public void A_Razor_file_inherits_parameters() => Assert.Equal(
        "WithRoom",
        Hide(("App.razor", """<WithRoom Name="a" />"""), ("Base.razor", OwnRoom), ("WithRoom.razor", "@inherits my_app.Base<int>")));

    private static string Hide(params (string Path, string Text)[] sources)
    {
        var isRazor = sources.ToLookup(static source => Path.GetExtension(source.Path) == ".razor");
        var files = RazorFile.Read([("_Imports.razor", "@using Scuttlegen.Blazor"), .. isRazor[true]], "my-app");
        var clashes = new ComponentClashes(files, [.. isRazor[false].Select(static source => source.Text)], References);
        return string.Join(' ', Names.Where(clashes.MustHide));
    }
}
