using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Extraction;

/// <summary>
/// Describes fields and constructors that generated code reaches by <c>UnsafeAccessor</c>. The runtime finds a member of a generic type by
/// its definition's signature.
/// </summary>
internal static class AccessModels
{
    public static FieldModel Of(StoredField field, string helper) => new(
        helper, field.Name, TypeNames.InCode(field.Owner.OriginalDefinition), field.Owner.IsValueType,
        Annotated((field.Symbol!.OriginalDefinition as IPropertySymbol)?.Type ?? ((IFieldSymbol)field.Symbol.OriginalDefinition).Type),
        Generic(field.Owner),
        IsCreatedLate: field.Type is { IsReferenceType: true, NullableAnnotation: NullableAnnotation.NotAnnotated });

    public static CreationModel Of(IMethodSymbol constructor, string helper)
    {
        var type = constructor.ContainingType;
        if (constructor.IsImplicitlyDeclared && type.IsValueType)
            return new CreationModel(null, TypeNames.InCode(type), "", new GenericModel("", "", ""));
        var parameters = constructor.OriginalDefinition.Parameters
            .Select(p => $"{(p.RefKind == RefKind.In ? "in " : "")}{Annotated(p.Type)} {TypeNames.Escape(p.Name)}");
        return new CreationModel(helper, TypeNames.InCode(type.OriginalDefinition), string.Join(", ", parameters), Generic(type));
    }

    private static GenericModel Generic(INamedTypeSymbol type)
    {
        var parameters = new List<ITypeParameterSymbol>();
        var arguments = new List<ITypeSymbol>();
        for (var part = type; part is not null; part = part.ContainingType)
        {
            parameters.InsertRange(0, part.OriginalDefinition.TypeParameters);
            arguments.InsertRange(0, part.TypeArguments);
        }

        return new GenericModel(
            InBrackets(parameters.Select(p => TypeNames.Escape(p.Name))),
            string.Concat(parameters.Select(Constraints)),
            InBrackets(arguments.Select(Annotated)));
    }

    private static string InBrackets(IEnumerable<string> names) => string.Join(", ", names) is { Length: > 0 } list ? $"<{list}>" : "";

    // Where nullability is not declared a reference may be null.
    private static string Annotated(ITypeSymbol type) => TypeNames.InCode(type) + (type switch
    {
        { IsValueType: true } => "",
        ITypeParameterSymbol => type.NullableAnnotation == NullableAnnotation.Annotated ? "?" : "",
        _ => type.NullableAnnotation == NullableAnnotation.NotAnnotated ? "" : "?",
    });

    private static string Constraints(ITypeParameterSymbol parameter)
    {
        var constraints = new List<string>();
        if (parameter.HasUnmanagedTypeConstraint) constraints.Add("unmanaged");
        else if (parameter.HasValueTypeConstraint) constraints.Add("struct");
        else if (parameter.HasReferenceTypeConstraint)
            constraints.Add(parameter.ReferenceTypeConstraintNullableAnnotation == NullableAnnotation.Annotated ? "class?" : "class");
        else if (parameter.HasNotNullConstraint) constraints.Add("notnull");
        constraints.AddRange(parameter.ConstraintTypes.Select(Annotated));
        if (parameter.HasConstructorConstraint) constraints.Add("new()");
        return constraints.Count == 0 ? "" : $" where {TypeNames.Escape(parameter.Name)} : {string.Join(", ", constraints)}";
    }
}
