using Scuttlegen;

namespace Board;

[GossipStore(typeof(BoardState), Name = "board", OrdersByClock = true, GenericDispatch = true)]
public sealed partial class BoardStore;
