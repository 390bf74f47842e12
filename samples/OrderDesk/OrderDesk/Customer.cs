using System.Collections.Immutable;
using System.ComponentModel.DataAnnotations;
using Scuttlegen;
using Scuttlegen.Attachments;
using Scuttlegen.Tables;

namespace OrderDesk;

/// <summary>Each customer is a room, named by its id. The back office has the details and the orders. Quotes exist only here.</summary>
public sealed record Customer(
    AccessControl Access,
    [Mirrored, EditedBy(AccessRole.Writer)] Table<string, Details> Details,
    [Mirrored] Table<Guid, Order> Orders,
    Table<Guid, Quote> Quotes);

/// <summary>The form and the server both check these rules.</summary>
[Row("details")]
public sealed partial record Details(
    string Id,
    [Required, StringLength(80)] string Name,
    [StringLength(80)] string Contact,
    [Required, EmailAddress, StringLength(80)] string Email,
    [Required, Phone, StringLength(30)] string Phone,
    [Required, StringLength(80)] string Street,
    [Required, RegularExpression("[0-9]{4,5}", ErrorMessage = "A postcode has four or five digits.")] string Postcode,
    [Required, StringLength(80)] string City,
    [AllowedValues("AT", "CH", "DE")] string Country,
    [RegularExpression("[A-Z]{2,3}[0-9]{8,9}")] string VatId,
    [StringLength(80)] string OpeningHours,
    [StringLength(200)] string DeliveryNotes,
    bool HasLoadingDock);

[Row("order")]
public sealed partial record Order(
    Guid Id, ImmutableList<Line> Lines, Attachment? Signature, OrderStatus Status, int? Number = null, DateOnly? ShipsOn = null);

/// <summary>Holds its prices until it ends.</summary>
[Row("quote")]
public sealed partial record Quote(Guid Id, ImmutableList<Line> Lines, DateTimeOffset Ends, bool IsExpired = false);

public sealed record Line(int Product, int Quantity, decimal Price)
{
    public static decimal Sum(IEnumerable<Line> lines) => lines.Sum(line => line.Quantity * line.Price);
}

public enum OrderStatus
{
    Pending,
    Booked,
    Shipped,
    Cancelled,
}
