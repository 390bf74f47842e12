using System.Reflection;
using System.Runtime.Loader;
using Mono.Cecil;
using Mono.Cecil.Cil;
using FieldAttributes = Mono.Cecil.FieldAttributes;
using TypeAttributes = Mono.Cecil.TypeAttributes;

namespace Scuttlegen.Crdt.Tests.Costs;

/// <summary>A copy of the CRDT library that counts the calls of all its methods, with a copy of these tests that uses it.</summary>
public sealed class CountedLibrary
{
    private readonly FieldInfo _steps;
    private readonly MethodInfo _prepare;

    public CountedLibrary()
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(AppContext.BaseDirectory);
        using var module = ModuleDefinition.ReadModule(typeof(Dot).Assembly.Location, new ReaderParameters { AssemblyResolver = resolver });
        var steps = new FieldDefinition("Count", FieldAttributes.Public | FieldAttributes.Static, module.TypeSystem.Int64);
        module.Types.Add(new TypeDefinition("", "Steps", TypeAttributes.Public, module.TypeSystem.Object) { Fields = { steps } });
        foreach (var method in module.GetTypes().SelectMany(static type => type.Methods).Where(static method => method.HasBody))
        {
            var code = method.Body.Instructions;
            code.Insert(0, Instruction.Create(OpCodes.Ldsfld, steps));
            code.Insert(1, Instruction.Create(OpCodes.Ldc_I8, 1L));
            code.Insert(2, Instruction.Create(OpCodes.Add));
            code.Insert(3, Instruction.Create(OpCodes.Stsfld, steps));
        }

        using var image = new MemoryStream();
        module.Write(image);
        image.Position = 0;
        var context = new AssemblyLoadContext(nameof(CountedLibrary));
        _steps = context.LoadFromStream(image).GetType("Steps")!.GetField("Count")!;
        _prepare = context.LoadFromAssemblyPath(typeof(Workloads).Assembly.Location)
            .GetType(typeof(Workloads).FullName!)!
            .GetMethod(nameof(Workloads.Prepare))!;
    }

    /// <summary>Runs so many operations of a workload, and returns the mean calls and allocated bytes of one.</summary>
    public (double Steps, double Bytes) Measure(string workload, int size)
    {
        var operate = (Action<int>)_prepare.Invoke(null, [workload])!;
        _steps.SetValue(null, 0L);
        var before = GC.GetAllocatedBytesForCurrentThread();
        for (var number = 0; number < size; number++) operate(number);
        var bytes = GC.GetAllocatedBytesForCurrentThread() - before;
        return ((long)_steps.GetValue(null)! / (double)size, bytes / (double)size);
    }
}
