namespace Scuttlegen.Generators.Reuse;

/// <summary>The answers that are true of one compilation. It keeps no compilation alive.</summary>
internal sealed class AnswerTable
{
    private readonly CompilationFacts _facts;
    private readonly Dictionary<ulong, Answers> _byKey = [];

    /// <summary>Begins with those answers of another compilation that the differences cannot change.</summary>
    public AnswerTable(CompilationFacts facts, AnswerTable? earlier)
    {
        _facts = facts;
        if (earlier is null) return;

        var changes = Changes.Between(earlier._facts, facts);
        lock (earlier._byKey)
        {
            foreach (var answers in earlier._byKey.Values)
            {
                if (answers.Subject.Survives(changes)) _byKey.Add(answers.Subject.Key, answers);
            }
        }
    }

    public Answers Of(Subject subject)
    {
        lock (_byKey)
        {
            if (_byKey.TryGetValue(subject.Key, out var answers)) return answers;

            answers = new Answers(subject);
            _byKey.Add(subject.Key, answers);
            return answers;
        }
    }
}

/// <summary>The answers about one type or method, by their questions.</summary>
internal sealed class Answers(Subject subject)
{
    private readonly Dictionary<Delegate, object?> _byQuestion = [];

    public Subject Subject => subject;

    public object? Find(Delegate question)
    {
        lock (_byQuestion) return _byQuestion.TryGetValue(question, out var answer) ? answer : null;
    }

    public void Add(Delegate question, object? answer)
    {
        lock (_byQuestion) _byQuestion[question] = answer;
    }
}
