namespace Scuttlegen.Upgrades;

/// <summary>The layout of a kind of actions, read from <see cref="IGossipAction{TSelf}.RecordedLayout"/> or from a storage.</summary>
internal sealed class KindLayout
{
    // By their places. A part comes after the one that holds it.
    private readonly Dictionary<string, LayoutPart> _parts = [];

    /// <exception cref="InvalidDataException">The text is not that of a layout.</exception>
    public KindLayout(string text)
    {
        foreach (var line in text.Split(';', StringSplitOptions.RemoveEmptyEntries))
        {
            var part = new LayoutPart(line);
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
            if (!HasSameParents(now, build)) continue;
            _parts.TryGetValue(now.Place, out var was);
            if (was?.Name != now.Name && FindFormer(now) is { } former)
                return $"'{now.Name}' had the {(now.IsEnumValue ? "number" : "index")} {former.Position}, and now has {now.Position}";
            if (was is not null && !CanRead(now, was, hasFailed))
                return $"'{was.Name}' had the type {was.Type}, and '{now.Name}' now has {now.Type}";
            if (hasFailed && now.IsRequired && was?.IsRequired != true)
                return $"stored updates lack '{now.Name}', which has no default";
        }

        return null;
    }

    /// <summary>Follows the renames of a build that has only read the updates, so that later builds are compared with its names.</summary>
    public void TakeNamesOf(KindLayout build)
    {
        foreach (var part in _parts.Values)
        {
            if (build._parts.TryGetValue(part.Place, out var now)) part.Name = now.Name;
        }
    }

    /// <summary>Adds the parts that only an earlier layout has. After a rollback, the log still holds their values.</summary>
    public void AddRestOf(KindLayout earlier)
    {
        foreach (var part in earlier._parts.Values)
        {
            if (HasSameParents(part, earlier)) _parts.TryAdd(part.Place, part);
        }
    }

    public override string ToString() => string.Join(';', _parts.Values);

    private static bool CanRead(LayoutPart now, LayoutPart was, bool hasFailed) =>
        hasFailed ? now.Type == was.Type || now.Type == was.Type + "?" : now.MayRead(was);

    private LayoutPart? FindFormer(LayoutPart now) => _parts.Values.FirstOrDefault(was => was.Name == now.Name && was.Parent == now.Parent);

    /// <summary>Whether a part of another layout has a counterpart here for each part around it.</summary>
    private bool HasSameParents(LayoutPart part, KindLayout other)
    {
        if (!other._parts.TryGetValue(part.Parent, out var parent)) return true;
        return _parts.TryGetValue(parent.Place, out var own) && own.Family == parent.Family && HasSameParents(parent, other);
    }
}
