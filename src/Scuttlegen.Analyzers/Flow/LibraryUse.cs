namespace Scuttlegen.Analyzers.Flow;

/// <summary>The facts about a member that decide whether objects have to be followed through the code of libraries.</summary>
[Flags]
internal enum LibraryUse
{
    None = 0,

    /// <summary>It gives an object to a method of a library whose code can be read.</summary>
    PassesObject = 1 << 0,

    /// <summary>It may change an object, itself or in a library.</summary>
    ChangesObject = 1 << 1,

    /// <summary>It may change an object that a static holds.</summary>
    ChangesStatic = 1 << 2,

    /// <summary>It may get an object from a static.</summary>
    ReadsStatic = 1 << 3,
}
