namespace Scuttlegen.Upgrades;

/// <summary>The layout of a kind of actions, read from <see cref="IGossipAction{TSelf}.RecordedLayout"/> or from a storage.</summary>
internal sealed class KindLayout
{
    // By their places. A part comes after the one that holds it.
    private readonly Dictionary<string, RecordedPart> _parts = [];

    /// <exception cref="InvalidDataException">The text is not that of a layout.</exception>
    public KindLayout(string text)
    {
        foreach (var line in text.Split(';', StringSplitOptions.RemoveEmptyEntries))
        {
            var part = new RecordedPart(line);
            _parts[part.Place] = part;
        }
    }

    /// <summary>Says why a build would misread the updates of this layout; <see langword="null"/> if it would not.</summary>
    /// <param name="build">The build's layout.</param>
    /// <param name="hasFailed">
    /// Whether the build has failed to decode a stored update. A narrower type, such as <c>int</c> for <c>long</c>, matters only then.
    /// </param>
    public string? FindMisreading(KindLayout build, bool hasFailed)
    {
        foreach (var now in build._parts.Values)
        {
            if (!HasSameParents(now, build) || FindMisreading(now, build, hasFailed) is not { } reason) continue;
            return build.At(now.Parent) is { } parent ? $"{reason}, inside '{parent.Name}'" : reason;
        }

        return null;
    }

    /// <summary>Follows the renames and removals of a build, even if it only reads the updates.</summary>
    public void NoteNamesOf(KindLayout build)
    {
        foreach (var part in _parts.Values) part.NoteName(build.At(part.Place)?.Name);
    }

    /// <summary>Adds the names and parts of the recorded layout. After a rollback, the log still holds values of these parts.</summary>
    public void AddRestOf(KindLayout recorded)
    {
        foreach (var part in recorded._parts.Values)
        {
            if (HasSameParents(part, recorded) && !_parts.TryAdd(part.Place, part)) _parts[part.Place].TakeNamesOf(part);
        }
    }

    public override string ToString() => string.Join(';', _parts.Values);

    private RecordedPart? At(string place) => _parts.GetValueOrDefault(place);

    private string? FindMisreading(RecordedPart now, KindLayout build, bool hasFailed)
    {
        var was = At(now.Place);
        var hasNewName = was?.WasCalled(now.Name) != true;
        var position = now.IsEnumValue ? "number" : "index";
        if (hasNewName && FindFormer(now, build) is { } former)
            return $"'{now.Name}' had the {position} {former.Position}, and now has {now.Position}";
        if (hasNewName && was is { IsRemoved: true })
            return $"'{now.Name}' has the {position} of the removed '{was.Name}', and gets its stored values";
        if (was is not null && !CanRead(now, was, hasFailed))
            return $"'{was.Name}' had the type {was.Type}, and '{now.Name}' now has {now.Type}";
        if (hasFailed && now.IsRequired && was?.IsRequired != true)
            return $"stored updates lack '{now.Name}', which has no default";
        return null;
    }

    private static bool CanRead(RecordedPart now, RecordedPart was, bool hasFailed) =>
        hasFailed ? now.Type == was.Type || now.Type == was.Type + "?" : now.MayRead(was);

    // If 'Name' became 'Login' in an earlier build, and 'Login' is still at its place, a new member may be called 'Name'.
    private RecordedPart? FindFormer(RecordedPart now, KindLayout build) => _parts.Values
        .FirstOrDefault(was => was.Parent == now.Parent && was.WasCalled(now.Name) && build.At(was.Place)?.Name != was.Name);

    /// <summary>Whether a part of another layout has a counterpart here for each part around it.</summary>
    private bool HasSameParents(RecordedPart part, KindLayout other) =>
        other.At(part.Parent) is not { } parent || (At(parent.Place)?.Family == parent.Family && HasSameParents(parent, other));
}
