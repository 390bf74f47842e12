using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.CompilerServices;
using Scuttlegen.Wire;

namespace Scuttlegen.Testing;

/// <summary>The private and protected constructors and setters with which generated code reads an action.</summary>
internal static class PrivateMembers
{
    /// <param name="type">The type of a value.</param>
    /// <param name="around">The types of the objects that hold the value.</param>
    public static bool AreUsed(Type type, ImmutableList<Type> around)
    {
        var all = around.Add(type);
        var action = all.FindLast(DataMembers.IsAction) ?? all[0];
        if (DataMembers.IsOfLibrary(type) || all.Exists(one => HasCodec(one, action.Assembly))) return false;
        if (action.GetCustomAttribute<GossipActionAttribute>() is { AllMembers: true }) return true;
        if (!type.IsValueType && DataMembers.ConstructorOf(type) is null) return true;
        return type.Assembly == action.Assembly;
    }

    /// <summary>The longest constructor that is not public, and whose parameters have the names of properties.</summary>
    public static ConstructorInfo? ConstructorOf(Type type) => type.GetConstructors(BindingFlags.NonPublic | BindingFlags.Instance)
        .Where(constructor => (constructor.IsPrivate || !type.IsValueType)
            && constructor.GetParameters().All(parameter => type.GetProperties().Any(property => IsFor(parameter, property))))
        .MaxBy(static constructor => constructor.GetParameters().Length);

    /// <summary>The public automatic properties with such a setter. Reflection shows a private one only at the declaring type.</summary>
    public static IEnumerable<PropertyInfo> SettersOf(Type type) => type.GetProperties(BindingFlags.Public | BindingFlags.Instance)
        .Select(static property => property.DeclaringType!.GetProperties().First(property.HasSameMetadataDefinitionAs))
        .Where(static property => property.SetMethod is { IsPrivate: true } or { IsFamily: true } or { IsFamilyAndAssembly: true }
            && property.SetMethod.IsDefined(typeof(CompilerGeneratedAttribute)));

    public static bool IsFor(ParameterInfo parameter, PropertyInfo property) =>
        property.Name.Equals(parameter.Name, StringComparison.OrdinalIgnoreCase);

    private static bool HasCodec(Type type, Assembly user) =>
        type.GetInterfaces().Any(static contract => Is(contract, typeof(ICborCodec<>)))
        || user.CustomAttributes.Concat(type.Assembly.CustomAttributes).Select(static data => data.AttributeType)
            .Any(mark => Is(mark, typeof(GossipCodecAttribute<,>)) && mark.GenericTypeArguments[0] == type);

    private static bool Is(Type type, Type definition) => type.IsGenericType && type.GetGenericTypeDefinition() == definition;
}
