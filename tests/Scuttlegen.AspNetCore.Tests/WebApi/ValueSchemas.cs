using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Scuttlegen.AspNetCore.Tests.WebApi;

/// <summary>The schema transformer of docs/how-to/web-api.md.</summary>
internal sealed class ValueSchemas : IOpenApiSchemaTransformer
{
    public async Task TransformAsync(
        OpenApiSchema schema, OpenApiSchemaTransformerContext context, CancellationToken cancellationToken)
    {
        var type = Nullable.GetUnderlyingType(context.JsonTypeInfo.Type) ?? context.JsonTypeInfo.Type;
        if (type.Namespace?.Split('.')[0] != "Scuttlegen") return;
        var arguments = type.GenericTypeArguments;
        switch (type.Name.Split('`')[0])
        {
            case "Stamp" or "PeerId" or "Source" or "Attachment" or "TreeNodeId" or "ReplicatedText":
                schema.Type = JsonSchemaType.String;
                break;
            case "GCounter" or "PNCounter" or "ResettableCounter" or "BoundedCounter":
                schema.Type = JsonSchemaType.Integer;
                break;
            case "OneWayFlag" or "EWFlag" or "DWFlag":
                schema.Type = JsonSchemaType.Boolean;
                break;
            case "LWWRegister" or "MaxRegister" or "MinRegister":
                schema.AnyOf = [new OpenApiSchema { Type = JsonSchemaType.Null }, await OfAsync(arguments[0])];
                break;
            case "Table" or "ORSet" or "RWSet" or "GSet" or "TwoPhaseSet" or "MVRegister" or "ReplicatedList":
                (schema.Type, schema.Items) = (JsonSchemaType.Array, await OfAsync(arguments[^1]));
                break;
            case "LWWMap" or "ORMap" when arguments[0] == typeof(string):
                (schema.Type, schema.AdditionalProperties) = (JsonSchemaType.Object, await OfAsync(arguments[1]));
                break;
            case "LWWMap" or "ORMap" or "ORMultiMap" or "PNCounterMap" or "ReplicatedTree":
                var hasNames = arguments[0] == typeof(string) && type.Name.Contains("Map");
                schema.Type = hasNames ? JsonSchemaType.Object : JsonSchemaType.Array;
                break;
        }

        Task<OpenApiSchema> OfAsync(Type part) => context.GetOrCreateSchemaAsync(part, null, cancellationToken);
    }
}
