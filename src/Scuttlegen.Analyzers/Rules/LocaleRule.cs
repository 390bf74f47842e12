using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>SCUT1004 and SCUT1006: a reducer depends on a time zone or on a culture.</summary>
/// <param name="descriptor">The rule, with the message for code that uses the setting of the machine.</param>
/// <param name="category">The effects that it reports.</param>
/// <param name="advice">Its general advice.</param>
/// <param name="subject">The words "time zone" or "culture", for the message on code that names one.</param>
internal sealed class LocaleRule(DiagnosticDescriptor descriptor, EffectCategory category, Advice advice, string subject)
    : EffectRule(descriptor, category, advice)
{
    private readonly DiagnosticDescriptor _ofSystemData = Variant(
        descriptor,
        _ => $"{{0}} uses '{{1}}' ({{2}}), whose result depends on the operating system's data for a {subject}; {{3}}",
        descriptor.DefaultSeverity);

    private protected override DiagnosticDescriptor DescriptorOf(Trace trace)
    {
        if (!LoadsSystemData(trace.Effect))
            return base.DescriptorOf(trace);
        return trace.IsDoubtful ? Doubtful(_ofSystemData) : _ofSystemData;
    }

    /// <summary>Whether the code names its culture or time zone, so that the one which the machine is set to does not matter.</summary>
    private static bool LoadsSystemData(Effect effect) => effect.LastName
        is "new CultureInfo" or "new RegionInfo" or "CultureInfo.GetCultureInfo" or "CultureInfo.CreateSpecificCulture"
        or "CultureInfo.GetCultureInfoByIetfLanguageTag" or "CultureInfo.GetCultures" or "CompareInfo.GetCompareInfo"
        or "TimeZoneInfo.FindSystemTimeZoneById" or "TimeZoneInfo.TryFindSystemTimeZoneById" or "TimeZoneInfo.GetSystemTimeZones"
        or "TimeZoneInfo.ConvertTimeBySystemTimeZoneId" or "TimeZoneInfo.TryConvertIanaIdToWindowsId"
        or "TimeZoneInfo.TryConvertWindowsIdToIanaId";
}
