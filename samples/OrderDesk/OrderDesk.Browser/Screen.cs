using Microsoft.AspNetCore.Components;

namespace OrderDesk.Browser;

/// <summary>A component that speaks the user's language.</summary>
public abstract class Screen : ComponentBase
{
    [CascadingParameter]
    public Language Language { get; set; } = null!;

    protected string Say(string english, string german) => Language.Say(english, german);
}
