using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Crdt;
using Scuttlegen.People;

namespace SiteCheck;

/// <summary>This needs an open inspection.</summary>
[DispatchedBy(AccessRole.Writer)]
public interface IInspectionEdit : IGossipAction
{
    Guid Inspection { get; }
}

/// <summary>This needs a finding of an open inspection.</summary>
public interface IFindingEdit : IInspectionEdit
{
    Guid Finding { get; }
}

[GossipAction, DispatchedBy(SiteRules.Inspector)]
public sealed partial record InspectionStarted(Guid Inspection, string Title, ImmutableArray<string> Checklist)
{
    public static InspectionStarted Usual(string title) => new(Guid.NewGuid(), title, ["Scaffolding", "Fire exits", "Wiring"]);
}

[GossipAction]
public sealed partial record ItemTicked(Guid Inspection, int Item, bool IsDone) : IInspectionEdit;

[GossipAction]
public sealed partial record FindingAdded(Guid Inspection, Guid Finding, string Title) : IInspectionEdit;

[GossipAction]
public sealed partial record NotesEdited(Guid Inspection, Guid Finding, ReplicatedText.Edit Edit) : IFindingEdit;

/// <summary>The action holds only a reference. The photo travels beside the updates, and never holds them up.</summary>
[GossipAction]
public sealed partial record PhotoAttached(Guid Inspection, Guid Finding, Photo Photo) : IFindingEdit;

/// <summary>Somebody who saw the severity <paramref name="Seen"/> has chosen another one.</summary>
[GossipAction]
public sealed partial record FindingRated(Guid Inspection, Guid Finding, Severity Seen, Severity Chosen) : IFindingEdit;

[GossipAction]
public sealed partial record FindingAssigned(Guid Inspection, Guid Finding, string Assignee) : IFindingEdit;

[GossipAction, DispatchedBy(SiteRules.Inspector)]
public sealed partial record InspectionClosed(Guid Inspection) : IInspectionEdit;

/// <summary>The server's answer to <see cref="InspectionClosed"/>.</summary>
[GossipAction, DispatchedBy(AccessRole.Owner)]
public sealed partial record ReportNumbered(Guid Inspection, int Number);
