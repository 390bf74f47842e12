using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;

namespace Scuttlegen.Generators.Contract;

/// <summary>What a project has promised to peers of other versions: its contract files.</summary>
/// <param name="Shipped">What some release has written to logs.</param>
/// <param name="Unshipped">What the next release adds, changes or removes: for its kinds it takes the place of the other.</param>
internal sealed record WireContract(ContractFile? Shipped, ContractFile? Unshipped)
{
    public const string ShippedName = "WireContract.Shipped.txt";
    public const string UnshippedName = "WireContract.Unshipped.txt";

    private static readonly ConditionalWeakTable<SourceText, ContractFile> Parsed = new();

    /// <summary>Whether new and changed kinds are recorded by hand, before their release. Else a release writes what is declared then.</summary>
    public bool TracksChanges => Unshipped is not null || Shipped is { Format: 1 };

    /// <summary>Whether the last release was made with Scuttlegen 0.2.0 or earlier.</summary>
    public bool HasOldFormat => Shipped is { Format: < 3 };

    public bool HasErrors => Shipped?.Errors.Count > 0 || Unshipped?.Errors.Count > 0;

    /// <summary>The kinds that are recorded as removed.</summary>
    public IEnumerable<string> RemovedKinds => (Shipped?.Lines ?? []).Select(line => Unshipped?.Find(line.Kind) ?? line)
        .Where(static line => line.IsRemoved).Select(static line => line.Kind);

    /// <summary>The contract, or <see langword="null"/> if the project does not track it.</summary>
    public static WireContract? Of(ImmutableArray<AdditionalText> files, CancellationToken cancellation)
    {
        ContractFile? Read(string name)
        {
            var file = files.FirstOrDefault(f => string.Equals(System.IO.Path.GetFileName(f.Path), name, StringComparison.OrdinalIgnoreCase));
            return file?.GetText(cancellation) is { } text ? Parse(file.Path, text) : null;
        }

        var contract = new WireContract(Read(ShippedName), Read(UnshippedName));
        return contract is { Shipped: null, Unshipped: null } ? null : contract;
    }

    // An editor asks after each key. Two files may share one text, such as the empty one.
    private static ContractFile Parse(string path, SourceText text)
    {
        var file = Parsed.GetValue(text, key => new ContractFile(path, key));
        return file.Path == path ? file : new ContractFile(path, text);
    }
}
