using Scuttlegen;

namespace Board;

[GossipStore(typeof(BoardState), Name = "board", Version = 2, KeepsPlacesSince = 2)]
public sealed partial class BoardStore;
