using System.Linq.Expressions;
using System.Reflection;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Runs the query of a mirror for a few keys, within the transaction of a decision.</summary>
internal sealed class EditedRows<TContext, TKey, TRow>(Func<TContext, IQueryable<TRow>> query, string keyName, ILogger logger)
    where TContext : DbContext
    where TRow : class
{
    private const string Savepoint = "edited_rows";

    private bool _hasWarned;

    /// <summary>Returns no rows if the query fails, or if the decision has another context.</summary>
    public async Task<TRow[]> ReadAsync(TKey[] keys, IServiceProvider services, CancellationToken cancellationToken)
    {
        var db = services.GetRequiredService<TContext>();
        if (db.Database.CurrentTransaction is not { } transaction) return [];
        await transaction.CreateSavepointAsync(Savepoint, cancellationToken).ConfigureAwait(false);
        try
        {
            return await Narrow(query(db), keyName, keys).AsNoTracking().ToArrayAsync(cancellationToken).ConfigureAwait(false);
        }
        catch (Exception failure) when (
            !cancellationToken.IsCancellationRequested && DatabaseErrors.Classify(failure) is not DatabaseError.Conflict)
        {
            // A query may throw anything, and decisions go on while a mirror fails.
            if (!Interlocked.Exchange(ref _hasWarned, true)) logger.EditNotReadBack(failure, typeof(TRow).Name);
            await transaction.RollbackToSavepointAsync(Savepoint, cancellationToken).ConfigureAwait(false);
            return [];
        }
    }

    /// <summary>Filters a query by keys. With composite keys, further rows may match.</summary>
    public static IQueryable<TRow> Narrow(IQueryable<TRow> rows, string keyName, TKey[] keys)
    {
        var binder = new MemberBinder();
        rows = rows.Provider.CreateQuery<TRow>(binder.Visit(rows.Expression));
        var row = Expression.Parameter(typeof(TRow), "row");
        var key = Expression.PropertyOrField(row, keyName);
        if (binder.KeyParts is null) return Where(key, static each => each);
        foreach (var part in binder.KeyParts)
        {
            rows = Where(
                Expression.MakeMemberAccess(key, part), part is FieldInfo field ? field.GetValue : ((PropertyInfo)part).GetValue);
        }

        return rows;

        IQueryable<TRow> Where(Expression column, Func<object?, object?> valueOf) =>
            rows.Where(Expression.Lambda<Func<TRow, bool>>(KeyQuery.IsAnyOf(column, keys.Select(each => valueOf(each))), row));
    }

    /// <summary>EF Core filters by a member of a constructed object only if the expression says which argument sets it.</summary>
    private sealed class MemberBinder : ExpressionVisitor
    {
        private const BindingFlags ByName = BindingFlags.Public | BindingFlags.Instance | BindingFlags.IgnoreCase;

        /// <summary>The members of the key, if the query constructs it.</summary>
        public MemberInfo[]? KeyParts { get; private set; }

        protected override Expression VisitNew(NewExpression node)
        {
            if (node.Arguments is [] || (node.Type != typeof(TRow) && node.Type != typeof(TKey))) return base.VisitNew(node);
            var members = node.Constructor!.GetParameters().SelectMany(each => node.Type.GetMember(each.Name!, ByName)).ToArray();
            if (members.Length != node.Arguments.Count) return base.VisitNew(node);
            if (node.Type == typeof(TKey)) KeyParts = members;
            return Expression.New(node.Constructor, Visit(node.Arguments), members);
        }

        protected override Expression VisitMethodCall(MethodCallExpression node) =>
            node.Method.DeclaringType == typeof(ValueTuple) && node.Type == typeof(TKey)
                ? VisitNew(Expression.New(node.Type.GetConstructors()[0], node.Arguments))
                : base.VisitMethodCall(node);
    }
}
