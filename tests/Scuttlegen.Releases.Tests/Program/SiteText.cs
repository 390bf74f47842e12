using System.Security.Cryptography;
using Scuttlegen.Attachments;
using Scuttlegen.Crdt;

namespace ReleaseProgram;

/// <summary>Describes the state of a room, in the same lines on a host and on a device.</summary>
internal static class SiteText
{
    /// <summary>Each line begins with the room's name. Reads all photos to their end.</summary>
    public static async Task<List<string>> DescribeAsync(string room, Site site, Func<Attachment, Task<Stream>> open)
    {
        List<string> lines =
        [
            $"{room} findings: {string.Join(", ", site.Findings)}",
            $"{room} report: {Describe(site.Report, site.Marks)}",
        ];
        foreach (var (id, person) in site.Access.Persons)
        {
            var roles = string.Join(' ', person.Roles);
            lines.Add($"{room} person: {person.Name} {id}, {site.Access.RoleOf(id)}, {roles}, {site.Access.DevicesOf(id).Length} devices");
        }

        foreach (var photo in site.Photos)
        {
            await using var content = await open(photo);
            lines.Add($"{room} photo: {photo} with the hash {Convert.ToHexStringLower(await SHA256.HashDataAsync(content))}");
        }

        return lines;
    }

    public static string Describe(ReplicatedText text, TextMarks marks) => string.Concat(marks.Spans(text).Select(static span =>
    {
        var formats = span.Formats.Select(static format => $"|{format.Key}={format.Value}").Order(StringComparer.Ordinal);
        return $"[{span.Text.ReplaceLineEndings("¶")}{string.Concat(formats)}]";
    }));
}
