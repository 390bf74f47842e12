using Scuttlegen.Tables;

namespace Scuttlegen;

/// <summary>Gives each row a form of its own, so a form never saves into another row. Forms with unsaved changes are kept.</summary>
internal sealed class FormFollower<TRow, TForm>(Func<TRow, TForm> edit)
    where TRow : class
    where TForm : class, IRowForm<TRow>
{
    private readonly List<TForm> _drafts = [];
    private TForm? _form;

    public TForm? Follow(TRow? row)
    {
        if (row is null) return null;
        if (_form?.TryFollow(row) == true) return _form;
        var next = _drafts.Find(draft => draft.TryFollow(row)) ?? edit(row);
        if (_form is not null) _drafts.Add(_form);
        _drafts.RemoveAll(draft => draft == next || !draft.IsModified);
        return _form = next;
    }
}
