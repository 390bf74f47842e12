using Scuttlegen.Tables;

namespace Scuttlegen;

/// <summary>Keeps one form for as long as it is given rows with the same key. So a form never saves into another row.</summary>
internal sealed class FormFollower<TRow, TForm>(Func<TRow, TForm> edit)
    where TRow : class
    where TForm : class, IRowForm<TRow>
{
    private TForm? _form;

    public TForm? Follow(TRow? row) => row is null ? null : _form?.TryFollow(row) == true ? _form : _form = edit(row);
}
