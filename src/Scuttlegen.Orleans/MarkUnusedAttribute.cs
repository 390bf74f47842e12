using Microsoft.Extensions.DependencyInjection;
using Orleans.Metadata;
using Orleans.Runtime;

namespace Scuttlegen.Rooms;

/// <summary>Says in the manifest of a silo that it has no host. Orleans lists the grain wherever this assembly is referenced.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class MarkUnusedAttribute : Attribute, IGrainPropertiesProviderAttribute
{
    public const string Key = "scuttlegen-unused";

    public void Populate(IServiceProvider services, Type grainClass, GrainType grainType, Dictionary<string, string> properties)
    {
        if (!services.GetRequiredService<IServiceProviderIsService>().IsService(typeof(Cluster))) properties[Key] = "true";
    }
}
