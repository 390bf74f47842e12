namespace Scuttlegen.Wire;

/// <summary>
/// Work that may take long, such as processing a frame with thousands of batches, is an iterator that yields this value after each step.
/// The caller may do something else between two steps.
/// </summary>
internal readonly record struct WorkStep;
