using System.Data;
using System.Data.Common;
using System.Diagnostics.CodeAnalysis;
using Microsoft.Data.SqlClient;

namespace Scuttlegen.Rooms.Tests.Databases;

/// <summary>Stands in for a connection to SQL Server. It records all steps. Each write changes one row, and no query finds one.</summary>
internal sealed class RecordingConnection(List<string> steps) : DbConnection
{
    private ConnectionState _state;

    [AllowNull]
    public override string ConnectionString { get; set; } = "";

    public override string Database => "";

    public override string DataSource => "";

    public override string ServerVersion => "16.0";

    public override ConnectionState State => _state;

    public override void ChangeDatabase(string databaseName) => throw new NotSupportedException();

    public override void Open() => _state = ConnectionState.Open;

    public override void Close()
    {
        steps.Add("close");
        _state = ConnectionState.Closed;
    }

    protected override DbTransaction BeginDbTransaction(IsolationLevel isolationLevel)
    {
        steps.Add($"begin {isolationLevel}");
        return new Transaction(this, isolationLevel, steps);
    }

    protected override DbCommand CreateDbCommand() => new Command(steps);

    private sealed class Transaction(DbConnection connection, IsolationLevel isolation, List<string> steps) : DbTransaction
    {
        public override IsolationLevel IsolationLevel => isolation;

        protected override DbConnection DbConnection => connection;

        public override void Commit() => steps.Add("commit");

        public override void Rollback() => steps.Add("rollback");
    }

    private sealed class Command(List<string> steps) : DbCommand
    {
        [AllowNull]
        public override string CommandText { get; set; } = "";

        public override int CommandTimeout { get; set; }

        public override CommandType CommandType { get; set; }

        public override bool DesignTimeVisible { get; set; }

        public override UpdateRowSource UpdatedRowSource { get; set; }

        protected override DbConnection? DbConnection { get; set; }

        protected override DbParameterCollection DbParameterCollection { get; } = new SqlCommand().Parameters;

        protected override DbTransaction? DbTransaction { get; set; }

        public override void Cancel() => throw new NotSupportedException();

        public override void Prepare() => throw new NotSupportedException();

        public override object ExecuteScalar() => throw new NotSupportedException();

        public override int ExecuteNonQuery()
        {
            steps.Add(CommandText.ReplaceLineEndings(" "));
            return 1;
        }

        protected override DbParameter CreateDbParameter() => new SqlParameter();

        protected override DbDataReader ExecuteDbDataReader(CommandBehavior behavior)
        {
            ExecuteNonQuery();
            using var empty = new DataTable();
            return empty.CreateDataReader();
        }
    }
}
