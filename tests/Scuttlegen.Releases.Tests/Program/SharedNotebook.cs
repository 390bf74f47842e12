using Scuttlegen;

namespace ReleaseProgram;

/// <summary>The notebook of several peers. Its log can be cut, because its state has a version.</summary>
[GossipStore(typeof(Notebook), Name = "shared notebook", StateVersion = 1, OrdersByClock = false)]
public sealed partial class SharedNotebookStore;
