using System.Text;

namespace Scuttlegen.Generators.Contract;

/// <summary>
/// Merges the unshipped contract and the listing of a release into the shipped contract. The line of a removed kind is not deleted: logs
/// hold its updates for ever, so no action with another layout may take its name.
/// </summary>
internal static class ContractRelease
{
    private const int Format = 3;

    /// <summary>The steps for the task <c>ShipWireContract</c>: files to write, and messages in the format of MSBuild.</summary>
    /// <param name="listing">The lines of <see cref="ContractListing"/> for all frameworks. The first line with a key counts.</param>
    /// <param name="folder">Where the first shipped contract goes.</param>
    public static List<string> Steps(WireContract contract, IReadOnlyList<string> listing, string folder)
    {
        List<string> steps = [.. Refusals(contract.Shipped), .. Refusals(contract.Unshipped)];
        if (steps.Count > 0) return steps;
        steps.AddRange(After(ContractListing.Broken, listing).Select(static key =>
            $"warning : {key} was not shipped, because it is incompatible with an earlier release. Build the project to see why."));

        var (shipped, unshipped) = (new ContractDraft(contract.Shipped?.Body ?? []), new ContractDraft(contract.Unshipped?.Body ?? []));
        HashSet<string> before = [.. shipped.Rows.Select(static row => row.Entry.Text)];
        shipped.Set(unshipped.Rows);
        Add(listing, shipped, reviewsKinds: contract.Unshipped is not null);

        var path = contract.Shipped?.Path ?? Path.Combine(folder, WireContract.ShippedName);
        var count = shipped.Rows.Count(row => !before.Contains(row.Entry.Text));
        if (count == 0 && shipped.Rows.Count == before.Count && unshipped.Rows.Count == 0 && !contract.HasOldFormat)
            return [.. steps, $"{contract.Unshipped?.Path ?? path} has nothing to ship."];

        // Write the shipped file first. If a crash then leaves lines in both files, the next run ships them again, which changes nothing.
        var verb = contract.Shipped is null ? "create" : "replace";
        steps.Add($"{verb} {Encode(Format, shipped.Print(), contract.Shipped ?? contract.Unshipped)} {path}");
        unshipped.Rows.Clear();
        if (contract.Unshipped is { } emptied) steps.Add($"replace {Encode(emptied.Format, unshipped.Print(), emptied)} {emptied.Path}");
        return [.. steps, $"Shipped {count} line(s) of the wire contract. Commit {path}."];
    }

    private static void Add(IReadOnlyList<string> listing, ContractDraft shipped, bool reviewsKinds)
    {
        // Where new kinds are reviewed, the listing adds none. It only completes the lines that have been reviewed.
        var keys = shipped.Keys();
        var listed = new ContractDraft(listing.Select(static line => new ContractEntry(line)).Where(static entry => entry.Key is not null));
        var seen = new HashSet<string>(StringComparer.Ordinal);
        listed.RemoveAll(row => reviewsKinds && row.IsKind && !keys.Contains(row.Key));
        shipped.Set([.. listed.Rows.Where(row => seen.Add(row.Key))]);

        // The places of types belong to one layout. So the listing replaces all types of the kinds and states that it has.
        keys = shipped.Keys();
        HashSet<string> dropped = [.. After(ContractListing.Dropped, listing)];
        shipped.RemoveAll(row => row.Entry.Owner is { } owner
            ? !keys.Contains(owner) || (seen.Contains(owner) && !seen.Contains(row.Key))
            : dropped.Contains(row.Key) && !seen.Contains(row.Key));
    }

    private static IEnumerable<string> Refusals(ContractFile? file)
    {
        if (file is null) return [];

        // A build passes over these lines, but a file that is written anew would lose something.
        var keys = new HashSet<string>(StringComparer.Ordinal);
        var misread = file.Body.Where(file.IsMisread).Select(static entry => (entry.Start, Message: ContractFile.OtherCodePage));
        var repeated = file.Body.Where(entry => entry.Key is { } key && !keys.Add(key))
            .Select(static entry => (entry.Start, Message: "an earlier line records the same; keep one of the two"));
        var faults = file.Errors.Count > 0
            ? file.Errors.Select(static error => (error.Span.Start, error.Message))
            : misread.Concat(repeated);
        return faults.Select(fault =>
            $"{file.Path}({file.Text.Lines.IndexOf(fault.Start) + 1}): error SCUT3015: Nothing was shipped: {fault.Message}");
    }

    private static IEnumerable<string> After(string marker, IEnumerable<string> lines) =>
        lines.Where(line => line.StartsWith(marker, StringComparison.Ordinal)).Select(line => line.Substring(marker.Length));

    /// <summary>The bytes of a file in Base64, with the line ends of a model.</summary>
    private static string Encode(int format, IEnumerable<string> lines, ContractFile? model)
    {
        var newline = model is not null && model.Text.ToString().Contains("\r\n") ? "\r\n" : "\n";
        var text = string.Join(newline, lines.Prepend($"{ContractEntry.HeaderStart}{format}")) + newline;
        return Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
    }
}
