using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>What the rules on determinism say. <see cref="EffectAnalyzer"/> lists them with the effects that they report.</summary>
internal static class DeterminismDescriptors
{
    public static readonly DiagnosticDescriptor ClockRead = new(
        RuleIds.ClockRead,
        "Reducer reads the clock",
        "{0} reads the clock with '{1}' ({2}), which gives every peer and every replay another time; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "A reducer runs on every peer, and again after every rewind. What it reads from a clock differs each time, so "
            + "states diverge. ReplayContext.Timestamp is the update's time at its origin: the same everywhere.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.ClockRead));

    public static readonly DiagnosticDescriptor Randomness = new(
        RuleIds.Randomness,
        "Reducer draws a random value",
        "{0} draws a random value with '{1}' ({2}), which another peer or a replay may draw differently; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "A reducer runs on every peer, and again after every rewind; each run would draw something else. A seed does not "
            + "help: the algorithm of System.Random is not frozen. The draws of ReplayContext are: they are seeded by the update, the "
            + "same everywhere.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.Randomness));

    public static readonly DiagnosticDescriptor InputOutput = new(
        RuleIds.InputOutput,
        "Reducer does I/O",
        "{0} does I/O with '{1}' ({2}), which runs again on every peer and in every replay, with other results; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "A reducer runs on every peer, and again after every rewind. Files, sockets, the console, the environment and other "
            + "processes differ from machine to machine and from run to run, and what is written is written once per replay. Read before "
            + "Dispatch and put what was read in the action; write in a subscriber.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.InputOutput));

    public static readonly DiagnosticDescriptor TimeZoneRead = new(
        RuleIds.TimeZoneRead,
        "Reducer depends on the machine's time zone",
        "{0} uses '{1}' ({2}), whose result depends on the machine's time zone; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "Peers live in different time zones, and the rules of a zone change with the operating system's updates. A "
            + "conversion to or from local time gives each of them another value.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.TimeZoneRead));

    public static readonly DiagnosticDescriptor EnvironmentRead = new(
        RuleIds.EnvironmentRead,
        "Reducer depends on the machine, the process or its settings",
        "{0} uses '{1}' ({2}), whose result depends on the machine or on how the process was started; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "Operating system, processor, word size, byte order, runtime version, environment variables, command line and "
            + "switches differ from peer to peer. What a reducer computes from them does too.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.EnvironmentRead));

    public static readonly DiagnosticDescriptor CultureSensitive = new(
        RuleIds.CultureSensitive,
        "Reducer depends on a culture",
        "{0} uses '{1}' ({2}), whose result depends on the machine's culture; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "Formatting, parsing, casing and comparing follow the culture of the thread unless told otherwise, and cultures "
            + "differ from machine to machine and from one release of their data to the next: a negative number, for example, has "
            + "another minus sign under sv-SE. Use the invariant culture and ordinal comparison.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.CultureSensitive));

    public static readonly DiagnosticDescriptor HashCode = new(
        RuleIds.HashCode,
        "Reducer uses a hash code that varies by process",
        "{0} uses the hash code '{1}' ({2}), which differs in every process; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "Hash codes of strings, of HashCode and of object differ in every process by design. They serve hash tables; a "
            + "value or a branch made from one differs from peer to peer.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.HashCode));

    public static readonly DiagnosticDescriptor UnorderedEnumeration = new(
        RuleIds.UnorderedEnumeration,
        "Reducer depends on the order of an unordered collection",
        "{0} depends on the order of {1} ({2}), which differs from peer to peer; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "The order in which dictionaries and hash sets enumerate depends on their history: a peer that loaded a snapshot or "
            + "replayed enumerates the same content in another order than one that did not, and the order of some varies with the "
            + "process's hash seed.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.UnorderedEnumeration));

    public static readonly DiagnosticDescriptor UnstableSort = new(
        RuleIds.UnstableSort,
        "Reducer uses an unstable sort",
        "{0} sorts with '{1}' ({2}), which may order equal elements differently on each peer; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "List<T>.Sort, Array.Sort and MemoryExtensions.Sort are not stable: where two elements compare equal but are not "
            + "the same, which comes first is up to the runtime's algorithm, which changes between versions.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.UnstableSort));

    public static readonly DiagnosticDescriptor FloatingPoint = new(
        RuleIds.FloatingPoint,
        "Reducer uses floating-point math that varies by platform",
        "{0} computes with '{1}' ({2}), whose result differs in its last bits between processors and runtimes; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "Addition, subtraction, multiplication, division and square root of floating-point numbers are the same everywhere "
            + "by IEEE 754. Sines, powers, logarithms, estimates and vectorised sums are not: they come from the platform's library or "
            + "from the processor, and differ in their last bits.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.FloatingPoint));

    public static readonly DiagnosticDescriptor Concurrency = new(
        RuleIds.Concurrency,
        "Reducer uses threads, tasks, locks or timers",
        "{0} uses threads or tasks with '{1}' ({2}), so its result depends on their timing; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "A reducer runs in one turn of one thread, on every peer and in every replay. Work on other threads ends at another "
            + "time on each of them, and a reducer that waits stalls its store.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.Concurrency));

    public static readonly DiagnosticDescriptor StackTrace = new(
        RuleIds.StackTrace,
        "Reducer uses a stack trace or caller information",
        "{0} uses the call stack or a source path with '{1}' ({2}), which depend on how and where the program was built; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "Stack traces depend on inlining, on the runtime and on how it was built; caller information holds the path of the "
            + "source file on the machine that built it.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.StackTrace));

    public static readonly DiagnosticDescriptor Reflection = new(
        RuleIds.Reflection,
        "Reducer uses reflection, dynamic or code made at run time",
        "{0} uses reflection or code made at run time with '{1}' ({2}), which no analysis can follow and which depends on how "
            + "the program was built; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "The order and presence of members that reflection finds depend on the build, on trimming and on the runtime; and "
            + "what is called that way, no analysis can follow.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.Reflection));

    public static readonly DiagnosticDescriptor UnsafeMemory = new(
        RuleIds.UnsafeMemory,
        "Reducer uses unsafe code, native code or uninitialised memory",
        "{0} uses native code or uninitialised memory with '{1}' ({2}), whose result is not defined; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "Native code differs from platform to platform; uninitialised or pooled memory holds whatever was there before; "
            + "pointers and layouts depend on the processor.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.UnsafeMemory));

    public static readonly DiagnosticDescriptor AmbientState = new(
        RuleIds.AmbientState,
        "Reducer uses thread-local or async-local state",
        "{0} uses state of the current thread or call with '{1}' ({2}), which differs from run to run; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "Thread-static fields and AsyncLocal depend on the thread or the caller. A replay has other ones.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.AmbientState));

    public static readonly DiagnosticDescriptor RegexTimeout = new(
        RuleIds.RegexTimeout,
        "Reducer uses a regular expression with a timeout",
        "{0} matches a regular expression with a timeout in '{1}' ({2}), which slow machines reach and fast ones do not; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "A match that times out on one peer and not on another makes their states differ. RegexOptions.NonBacktracking "
            + "bounds the time by the length of the input instead.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.RegexTimeout));

    public static readonly DiagnosticDescriptor SerializerDefaults = new(
        RuleIds.SerializerDefaults,
        "Reducer uses a serializer that depends on reflection or settings",
        "{0} uses the serializer '{1}' ({2}), whose output depends on its version, on settings and on the order in which reflection "
            + "finds members; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "What JSON and XML serializers write depends on defaults that can be changed for a whole process, on converters "
            + "that are found by reflection, and on their version.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.SerializerDefaults));

    public static readonly DiagnosticDescriptor OverflowContext = new(
        RuleIds.OverflowContext,
        "Overflow in a reducer depends on a project setting",
        "{0} computes with '{1}' ({2}), where an overflow throws only because this project sets CheckForOverflowUnderflow; {3}",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: "The same source, built with another setting, throws on one peer and wraps on another. Where the project changes "
            + "the language's default, each arithmetic operation that can overflow says itself what is meant.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.OverflowContext));

    public static readonly DiagnosticDescriptor RuntimeVersion = new(
        RuleIds.RuntimeVersion,
        "Reducer gives another result on another .NET runtime",
        "{0} uses '{1}' ({2}), whose result depends on the .NET runtime; {3}; "
            + "if this code has written old logs on .NET 11, suppress the error instead, because a fix would change their state",
        RuleDescriptor.Determinism,
        DiagnosticSeverity.Error,
        isEnabledByDefault: true,
        description: ".NET 11 rounds and converts some numbers differently from .NET 10. Peers on different versions diverge, and an old "
            + "log gives another state after an upgrade.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.RuntimeVersion));
}
