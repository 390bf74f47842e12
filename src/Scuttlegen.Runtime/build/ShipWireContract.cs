using System;
using System.IO;
using System.Linq;
using Microsoft.Build.Framework;
using Microsoft.Build.Utilities;

/// <summary>Writes the contract files that the generator has computed for a release, and shows its messages.</summary>
public class ShipWireContract : Task
{
    /// <summary>The generated file with the steps. Each is a comment: "create" or "replace" with Base64 and a path, or a message.</summary>
    public string Steps { get; set; }

    public override bool Execute()
    {
        if (!File.Exists(Steps))
        {
            Log.LogError(
                "Nothing was shipped, because the generator of Scuttlegen did not run. It comes with the package Scuttlegen.Runtime: "
                + "check that the package reference does not exclude analyzers.");
            return false;
        }

        try
        {
            foreach (var comment in File.ReadAllLines(Steps).Skip(1)) Run(comment.Substring("// ".Length));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            Log.LogError("The wire contract was not shipped, because its files cannot be written: " + e.Message);
        }

        return !Log.HasLoggedErrors;
    }

    private void Run(string step)
    {
        var parts = step.Split([' '], 3);
        if (parts[0] is not ("create" or "replace"))
        {
            Log.LogMessageFromText(step, MessageImportance.High);
            return;
        }

        // Write a new file and then put it in place of the old one, so that a crash leaves no incomplete contract.
        var path = parts[2];
        File.WriteAllBytes(path + ".new", Convert.FromBase64String(parts[1]));
        if (parts[0] == "replace") File.Replace(path + ".new", path, null);
        else File.Move(path + ".new", path);
    }
}
