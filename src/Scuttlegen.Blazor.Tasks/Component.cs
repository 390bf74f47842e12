namespace Scuttlegen.Blazor.Tasks;

/// <summary>A class that may be a Blazor component, as far as it is known before the compiler runs.</summary>
/// <param name="Namespace">Its namespace.</param>
/// <param name="Name">Its name, without type parameters.</param>
/// <param name="BaseName">The name of its base type, without namespace and type arguments.</param>
/// <param name="TypeParameters">The names of its type parameters.</param>
/// <param name="Properties">The names of its properties.</param>
internal sealed record Component(string Namespace, string Name, string BaseName, string[] TypeParameters, string[] Properties)
{
    public bool Accepts(string attribute) => TypeParameters.Contains(attribute) || Properties.Contains(attribute);
}
