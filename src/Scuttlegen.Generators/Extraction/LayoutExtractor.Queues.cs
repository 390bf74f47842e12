using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Extraction;

/// <content>
/// Immutable queues and stacks. A declared codec comes first, because stored actions and snapshots may hold its bytes.
/// </content>
internal sealed partial class LayoutExtractor
{
    // How many queues and stacks are around the type that is being laid out.
    private int _openQueues;

    private (Location? Location, string Path, string Type)? _firstQueue;

    /// <summary>Whether the root is a state with a version.</summary>
    public bool HasStateVersion { get; init; }

    private SequenceShape? FindQueueShape(INamedTypeSymbol type)
    {
        // A library may write this type with an internal codec. Its bytes would differ from ours.
        if (DeclaredCodecs.In(compilation).HasOnlyInternal(type)) return null;
        if (type.OriginalDefinition.Is(Collections, "ImmutableQueue`1")) return SequenceShape.Queue;
        return type.OriginalDefinition.Is(Collections, "ImmutableStack`1") ? SequenceShape.Stack : null;
    }

    /// <summary>If each state holds a stack of all earlier ones, its bytes double with each update.</summary>
    private void RefuseRecursiveQueue()
    {
        var isUnversionedState = !HasStateVersion && MemberRule == Rules.Descriptors.StateWithoutCanonicalForm;
        if (!isUnversionedState || !IsRecursive || _firstQueue is not var (location, path, type)) return;
        Fail(
            MemberRule, location, path, type,
            "a type of this state contains itself, and a stack of earlier states would double its bytes with each push",
            "keep earlier values in a type without that stack, or set 'StateVersion' if the state has no such history");
    }

    private HelperType? ClassifyQueue(INamedTypeSymbol type, SequenceShape shape)
    {
        _firstQueue ??= (LocationOfMember(), _path, TypeNames.Short(type));
        _openQueues++;
        var sequence = Sequence(type, shape, type.Name + "Of", type.TypeArguments[0]);
        _openQueues--;
        return sequence;
    }
}
