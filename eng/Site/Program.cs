// Builds the documentation site: the pages of this repository, and the API reference of all packages. Fails if a link leads nowhere.
//
//   dotnet run -c Release --project eng/Site [folder]        the default folder is artifacts/site

using Scuttlegen.Site;

var repository = new Repository();
var work = Path.GetFullPath(args.FirstOrDefault() ?? repository.PathOf("artifacts/site"));
if (Directory.Exists(work) && Directory.EnumerateFileSystemEntries(work).Any())
{
    if (!File.Exists(Path.Combine(work, "assemblies", "Site.dll")))
    {
        Console.Error.WriteLine($"{work} holds something else than a site.");
        return 1;
    }

    Directory.Delete(work, recursive: true);
}

// Docfx reads only what lies in the folder of its configuration, so everything is put there.
foreach (var file in repository.Find("eng/Site/docfx.json", "eng/Site/filter.yml", "eng/Site/template/**"))
    Copy(repository.PathOf(file), Path.GetRelativePath("eng/Site", file));
const string Script = "template/public/main.js";
Write(Script, repository.Read($"eng/Site/{Script}").Replace("SOURCES", SourceLinks.Address, StringComparison.Ordinal));
foreach (var file in Directory.EnumerateFiles(AppContext.BaseDirectory).Where(static file => Path.GetExtension(file) is ".dll" or ".xml"))
    Copy(file, Path.Combine("assemblies", Path.GetFileName(file)));
if (Fails("metadata")) return 1;

var pages = new Pages(repository, ApiNames.Read(Path.Combine(work, "api", ".manifest")));
foreach (var (path, text) in pages.ReadAll()) Write(path, text);
Write("api/index.md", pages.Read("eng/Site/api.md"));
foreach (var file in repository.Find("docs/images/*", "docs/*.conf")) Copy(repository.PathOf(file), file);
Write("toc.yml", TableOfContents.OfSite);
Write("docs/toc.yml", TableOfContents.OfDocumentation(repository));
if (Fails("build")) return 1;
Write("html/index.json", SearchIndex.AddGenericNames(File.ReadAllText(Path.Combine(work, "html", "index.json"))));

// Language models read the pages as Markdown.
Write("html/llms.txt", LlmsText.Create(repository));
foreach (var (path, _) in pages.ReadAll()) Copy(repository.PathOf(path), Path.Combine("html", path));

// Web servers show index.html where an address names a folder.
var html = Path.Combine(work, "html");
foreach (var folder in (string[])["", "docs", "docs/rules"])
    File.Copy(Path.Combine(html, folder, "README.html"), Path.Combine(html, folder, "index.html"));
Console.WriteLine($"To read the site, run: dotnet docfx serve {html}");
return 0;

bool Fails(string step)
{
    var errors = Docfx.Run(repository.PathOf(""), step, work);
    if (errors is not null) Console.Error.WriteLine($"{errors}The site is not complete: each of these warnings counts as an error.");
    return errors is not null;
}

void Copy(string source, string target) => File.Copy(source, Prepare(target));

void Write(string target, string text) => File.WriteAllText(Prepare(target), text);

string Prepare(string target)
{
    var path = Path.Combine(work, target);
    Directory.CreateDirectory(Path.GetDirectoryName(path)!);
    return path;
}
