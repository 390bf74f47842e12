using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text;
using Microsoft.Build.Framework;
using Microsoft.Build.Utilities;

/// <summary>
/// Records a release in the shipped wire contract (WireContract.Shipped.txt), with which later releases must stay compatible. If the
/// project keeps an unshipped contract (WireContract.Unshipped.txt), its lines move to the shipped one. Otherwise the task adds a line for
/// each declared action. In both cases it also adds the lines that only the generator writes: names of draws, layouts of states, names and
/// switches of stores, and types inside layouts. A new line replaces the shipped line with the same key. Lines are in ordinal order, and
/// each comment stays before its line. The line of a kind whose action was removed is not deleted: logs hold updates of that kind for ever,
/// so no action with another layout may take the kind's name.
/// </summary>
public class ShipWireContract : Task
{
    // The first line of a contract file ends with the number of its format. A release writes the last one.
    private static readonly string[] Headers = { "# wire contract 1", "# wire contract 2", "# wire contract 3" };

    // Begins the line of a kind whose action was removed.
    private const string Removed = "*REMOVED*";

    // Begins a line of draws. A draw is a random value that a reducer or guard asks for, such as a new id. The line holds the name that
    // seeds these values, by default made of the method's name. If that name changed, old updates would get other values.
    private const string Drawn = "*DRAWS*";

    // Begins a line that lists the draws of one name in their order.
    private const string Calls = "*CALLS*";

    // Begins a line with the layout of a store's state.
    private const string State = "*STATE*";

    // Begins a line with the name of a store, or with its name and one of its switches. The whole line is the key, so a switch stays.
    private const string Store = "*STORE*";

    // Begins a line that describes an enum, or a type with a codec, at one place of the layout of a kind or state.
    private const string Detail = "*TYPE*";

    // The generator puts this before a shipped line of draws whose method cannot draw.
    private const string Dropped = "*DROPPED*";

    // The generator puts this before a kind, a line of draws, a switch or a state that is incompatible with the shipped contract.
    private const string Broken = "*BROKEN*";

    // If the generator cannot read a contract file, its listing holds this line instead of the project's contract.
    private const string Unreadable = "*UNREADABLE*";

    // The files are written anew, which would replace the letters of another code page.
    private static readonly Encoding StrictUtf8 = new UTF8Encoding(true, true);

    /// <summary>The path of WireContract.Shipped.txt. The file need not exist.</summary>
    [Required]
    public string Shipped { get; set; }

    /// <summary>The path of WireContract.Unshipped.txt. The file need not exist.</summary>
    [Required]
    public string Unshipped { get; set; }

    /// <summary>The files in which the generator lists the project's contract: one for each target framework.</summary>
    public ITaskItem[] Listings { get; set; }

    public override bool Execute()
    {
        try
        {
            return Ship();
        }
        catch (DecoderFallbackException)
        {
            Log.LogError("Nothing was shipped, because a file of the wire contract is in another code page. Save it as UTF-8.");
            return false;
        }
        catch (Exception e) when (e is IOException || e is UnauthorizedAccessException)
        {
            Log.LogError("The wire contract was not shipped, because its files cannot be read or written: " + e.Message);
            return false;
        }
    }

    private bool Ship()
    {
        var keepsUnshipped = File.Exists(Unshipped);
        var unshipped = Read(Unshipped);
        var shipped = Read(Shipped);
        var listing = ReadListings();
        if (unshipped == null || shipped == null || listing == null) return false;

        var before = new HashSet<string>(shipped.Entries.Select(entry => entry.Line), StringComparer.Ordinal);
        shipped.Set(unshipped.Entries);

        // Where new kinds are reviewed, the listing adds none. It only completes the lines that have been reviewed.
        var keys = shipped.Keys();
        var listed = listing.Entries.Where(entry => !keepsUnshipped || entry.Key[0] != '"' || keys.Contains(entry.Key)).ToList();
        shipped.Set(listed);

        // The places of types belong to one layout. So the listing replaces all types of the kinds and states that it has.
        keys = shipped.Keys();
        var listedKeys = new HashSet<string>(listed.Select(entry => entry.Key), StringComparer.Ordinal);
        shipped.RemoveAll(entry => entry.Owner == null
            ? listing.DroppedKeys.Contains(entry.Key) && !listedKeys.Contains(entry.Key)
            : !keys.Contains(entry.Owner) || (listedKeys.Contains(entry.Owner) && !listedKeys.Contains(entry.Key)));

        var count = shipped.Entries.Count(entry => !before.Contains(entry.Line));
        var isCurrent = shipped.Header == Headers.Last() || !File.Exists(Shipped);
        if (count == 0 && shipped.Entries.Count == before.Count && unshipped.Entries.Count == 0 && isCurrent)
        {
            Log.LogMessage(MessageImportance.High, (keepsUnshipped ? Unshipped : Shipped) + " has nothing to ship.");
            return true;
        }

        shipped.Header = Headers.Last();

        // Write the shipped file first. If a crash then leaves lines in both files, the next run ships them again, which changes nothing.
        Write(Shipped, shipped);
        if (keepsUnshipped)
        {
            unshipped.Entries.Clear();
            Write(Unshipped, unshipped);
        }

        Log.LogMessage(MessageImportance.High, "Shipped " + count + " line(s) of the wire contract. Commit " + Shipped + ".");
        return true;
    }

    /// <summary>Reads the lines that the generator has listed for all target frameworks. Returns null after an error.</summary>
    private Listing ReadListings()
    {
        var listing = new Listing();
        var keys = new HashSet<string>(StringComparer.Ordinal);
        if (Listings == null || Listings.Length == 0)
        {
            Log.LogError(
                "Nothing was shipped, because the generator of Scuttlegen did not run. It comes with the package Scuttlegen.Runtime: "
                + "check that the package reference does not exclude analyzers.");
            return null;
        }

        const string Comment = "// ";
        foreach (var comment in Listings.SelectMany(file => File.ReadAllLines(file.ItemSpec)))
        {
            // The generator writes each line of the contract as a C# comment. Skip all other lines.
            if (!comment.StartsWith(Comment, StringComparison.Ordinal)) continue;
            var line = comment.Substring(Comment.Length);
            if (line == Unreadable)
            {
                Log.LogError(
                    null, "SCUT3015", null, Shipped, 0, 0, 0, 0,
                    "Nothing was shipped, because the wire contract has lines that cannot be read. Build the project to see which.");
                return null;
            }

            if (line.StartsWith(Broken, StringComparison.Ordinal))
            {
                Log.LogWarning(
                    line.Substring(Broken.Length)
                    + " was not shipped, because it is incompatible with an earlier release. Build the project to see why.");
            }
            else if (line.StartsWith(Dropped, StringComparison.Ordinal)) listing.DroppedKeys.Add(line.Substring(Dropped.Length));
            else
            {
                var entry = Parse(line);
                if (entry != null && keys.Add(entry.Key)) listing.Entries.Add(entry);
            }
        }

        return listing;
    }

    /// <summary>Reads a contract file. Returns an empty contract if the file is missing, and null after an error.</summary>
    private Contract Read(string path)
    {
        var contract = new Contract();
        var keys = new HashSet<string>(StringComparer.Ordinal);
        var lines = File.Exists(path) ? File.ReadAllLines(path, StrictUtf8) : new string[0];
        var hasHeader = false;
        for (var i = 0; i < lines.Length; i++)
        {
            var line = lines[i].TrimEnd().TrimStart('\uFEFF', ' ', '\t');
            if (!hasHeader)
            {
                if (line.Length == 0) continue;
                hasHeader = true;
                contract.Header = line;
                if (!Headers.Contains(line))
                    return Refuse(path, i, "the file does not begin with '" + string.Join("' or '", Headers) + "'.");
            }
            else if (line.Length == 0 || line[0] == '#') contract.Rest.Add(line);
            else
            {
                var entry = Parse(line);
                if (entry == null) return Refuse(path, i, "this line does not begin with a kind in quotation marks.");
                if (!keys.Add(entry.Key)) return Refuse(path, i, "this line has the same kind as an earlier line. Remove one of them.");
                entry.Before = contract.Rest;
                contract.Entries.Add(entry);
                contract.Rest = new List<string>();
            }
        }

        return contract;
    }

    private Contract Refuse(string path, int index, string reason)
    {
        Log.LogError(null, "SCUT3015", null, path, index + 1, 0, 0, 0, "Nothing was shipped, because " + reason);
        return null;
    }

    /// <summary>Finds the key of a line. Returns null if the line has no kind or store in quotation marks.</summary>
    private static Entry Parse(string line)
    {
        var prefix = new[] { Removed, Drawn, Calls, State, Store, Detail, "" }
            .First(word => line.StartsWith(word, StringComparison.Ordinal));
        var name = QuotedAt(line, prefix.Length);
        if (name == null) return null;

        // The key of a kind lacks the last quotation mark, so that a kind comes before those that begin with it.
        var kind = name.Substring(0, name.Length - 1);
        var end = prefix.Length + name.Length;
        var entry = new Entry { Line = line, Key = prefix == Drawn || prefix == Store ? line : kind };

        // The line is: *CALLS*"store" "kind" version "name" calls
        if (prefix == Calls) entry.Key = line.Substring(0, line.LastIndexOf('"') + 1);

        // The line is: *STATE*"store" version layout
        if (prefix == State) entry.Key = UpToSpace(line, end + 1);
        if (prefix != Detail) return entry;

        // The line is: *TYPE*"kind" @place type, or: *TYPE*"store" version @place type
        var place = line.IndexOf(" @", end, StringComparison.Ordinal);
        if (place < 0) return null;
        entry.Key = UpToSpace(line, place + 1);
        entry.Owner = place == end ? kind : State + line.Substring(prefix.Length, place - prefix.Length);
        return entry;
    }

    private static string UpToSpace(string line, int start)
    {
        var end = start < line.Length ? line.IndexOf(' ', start) : -1;
        return end < 0 ? line : line.Substring(0, end);
    }

    /// <summary>The text in quotation marks that begins at a position, with the marks; null if there is none.</summary>
    private static string QuotedAt(string line, int start)
    {
        if (start >= line.Length || line[start] != '"') return null;
        for (var i = start + 1; i < line.Length; i++)
        {
            if (line[i] == '\\') i++;
            else if (line[i] == '"') return line.Substring(start, i + 1 - start);
        }

        return null;
    }

    private void Write(string path, Contract contract)
    {
        // A new file gets the line endings of the unshipped contract.
        var model = new[] { path, Unshipped }.FirstOrDefault(File.Exists);
        var newline = model != null && File.ReadAllText(model).Contains("\r\n") ? "\r\n" : "\n";
        var lines = new[] { contract.Header }
            .Concat(contract.Entries.SelectMany(entry => entry.Before.Concat(new[] { entry.Line }))).Concat(contract.Rest);

        // Write a new file and then put it in place of the old one, so that a crash leaves no incomplete contract.
        var complete = path + ".new";
        File.WriteAllText(complete, string.Join(newline, lines) + newline, new UTF8Encoding(false));
        if (File.Exists(path)) File.Replace(complete, path, null);
        else File.Move(complete, path);
    }

    private sealed class Listing
    {
        public List<Entry> Entries = new List<Entry>();

        /// <summary>The shipped lines that protect nothing.</summary>
        public HashSet<string> DroppedKeys = new HashSet<string>(StringComparer.Ordinal);
    }

    private sealed class Contract
    {
        public string Header = Headers[0];
        public List<Entry> Entries = new List<Entry>();

        /// <summary>Comments and empty lines after the last entry.</summary>
        public List<string> Rest = new List<string>();

        public HashSet<string> Keys()
        {
            return new HashSet<string>(Entries.Select(entry => entry.Key), StringComparer.Ordinal);
        }

        /// <summary>Replaces the entries that have the same keys, and adds the others in ordinal order.</summary>
        public void Set(List<Entry> entries)
        {
            var known = Entries.ToDictionary(entry => entry.Key, StringComparer.Ordinal);
            foreach (var entry in entries.Where(entry => known.ContainsKey(entry.Key) && known[entry.Key].Line != entry.Line))
            {
                known[entry.Key].Line = entry.Line;
                known[entry.Key].Before.AddRange(entry.Before);
            }

            var added = new Queue<Entry>(
                entries.Where(entry => !known.ContainsKey(entry.Key)).OrderBy(entry => entry.Key, StringComparer.Ordinal));
            var merged = new List<Entry>();
            foreach (var entry in Entries)
            {
                while (added.Count > 0 && string.CompareOrdinal(added.Peek().Key, entry.Key) < 0) merged.Add(added.Dequeue());
                merged.Add(entry);
            }

            Entries = merged.Concat(added).ToList();
        }

        /// <summary>Removes entries, and keeps their comments.</summary>
        public void RemoveAll(Predicate<Entry> isRemoved)
        {
            for (var i = 0; i < Entries.Count; i++)
            {
                if (isRemoved(Entries[i])) (i + 1 < Entries.Count ? Entries[i + 1].Before : Rest).InsertRange(0, Entries[i].Before);
            }

            Entries.RemoveAll(isRemoved);
        }
    }

    private sealed class Entry
    {
        /// <summary>The part of the line that no other line has. Keys of kinds come first in ordinal order.</summary>
        public string Key;
        public string Line;

        /// <summary>Of the line of a type, the key of its kind or state; otherwise null.</summary>
        public string Owner;

        /// <summary>Comments and empty lines before the line.</summary>
        public List<string> Before = new List<string>();
    }
}
