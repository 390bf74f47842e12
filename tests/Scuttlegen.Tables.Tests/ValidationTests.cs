using System.Collections.Immutable;
using System.ComponentModel.DataAnnotations;
using System.Globalization;

namespace Scuttlegen.Tables.Tests;

/// <summary>The generated checks agree with .NET's <see cref="Validator"/> on the generated form.</summary>
public sealed class ValidationTests
{
    private static readonly object?[] Values =
    [
        null, "", " ", "a", "ab", "abc", "abcd", "ab\n", "a@b", "@b", "a@", "a@b@c", "a@b\n", "HTTP://x", "+49 (0) 1-2",
        -1, 0, 1, 9, 10, 0L, 9L, 10L, long.MaxValue, -0.4m, 0m, 0.5m, 1.5m, 1.51m, 9m, 9.4m, decimal.MaxValue, 0d, 0.5, 1d, double.NaN,
        new DateOnly(2029, 12, 31), new DateOnly(2030, 1, 2), new DateOnly(2030, 2, 1), DayOfWeek.Monday, DayOfWeek.Sunday,
        ImmutableList<int>.Empty, ImmutableList.Create(1), ImmutableList.Create(1, 2, 3),
    ];

    public static TheoryData<string> Members => [.. Patch<Survey>.EditableMembers];

    [Theory]
    [MemberData(nameof(Members))]
    public void Guard_and_form_accept_the_same_values(string member)
    {
        CultureInfo.CurrentCulture = new CultureInfo("de-DE");
        var property = typeof(Survey.FormModel).GetProperty(member)!;
        var verdicts = new HashSet<bool>();
        foreach (var value in Values.Where(value => value is null || property.PropertyType.IsInstanceOfType(value)))
        {
            var form = new Survey(1).Edit();
            property.SetValue(form, value);
            var isValid = Validator.TryValidateObject(form, new ValidationContext(form), [], validateAllProperties: true);
            var refusal = TableCode.CheckResult<int, Survey>([], [form.ToRow()]);
            Assert.True(isValid == refusal is null, $"'{value}': {refusal}");
            verdicts.Add(isValid);
        }

        Assert.Equal(2, verdicts.Count);
    }
}

[Row]
public sealed partial record Survey(
    int Id,
    [Required(ErrorMessage = "Say it."), Display(Name = "The answer")] string? Needed = "a",
    [Required(AllowEmptyStrings = true)] string? Present = "",
    [property: Required] int? Chosen = 0,
    [StringLength(3, MinimumLength = 2)] string? Sized = null,
    [MinLength(1), MaxLength(2)] ImmutableList<int>? Few = null,
    [Length(1, 2), DataType(DataType.MultilineText)] string? Brief = null,
    [Range(0, 9, MinimumIsExclusive = true)] int Digit = 1,
    [Range(0, 9)] long? Large = null,
    [Range(0, 9)] decimal? Money = null,
    [Range(0.5, double.MaxValue)] decimal? Open = null,
    [Range(0.0, 1.0, MaximumIsExclusive = true)] double? Share = null,
    [Range(typeof(decimal), "0.5", "1.5")] decimal? Exact = null,
    [Range(typeof(DateOnly), "2030-01-01", "2030-01-02")] DateOnly? Day = null,
    [RegularExpression("a|[a-c]{2,3}$")] string? Matched = null,
    [RegularExpression("^[^@]{1,1999}$")] string? Longest = null,
    [EmailAddress] string? Mail = null,
    [Url] string? Link = null,
    [Phone] string? Phone = null,
    [AllowedValues("a", null)] string? Allowed = null,
    [DeniedValues(DayOfWeek.Sunday)] DayOfWeek? Denied = null) : Questions(Sized);

public abstract record Questions(string? Sized);
