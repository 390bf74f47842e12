using Scuttlegen.Sync;

namespace OrderDesk;

[Reason] public sealed partial record InvalidLines;

[Reason] public sealed partial record QuoteEnded;

[Reason] public sealed partial record NotSold(int Product);

[Reason] public sealed partial record PriceChanged(string Product, decimal Price);

[Reason] public sealed partial record OutOfStock(string Product, int Left);

[Reason] public sealed partial record OverCreditLimit(decimal Left);
