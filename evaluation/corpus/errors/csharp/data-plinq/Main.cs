// Worker: positions, with System.Data and parallel LINQ. Jobs are called by reflection.
using System.Data;

namespace Northwind.Positions;

class Book
{
    readonly DataTable table = new();

    Book()
    {
        table.PrimaryKey = [table.Columns.Add("id", typeof(int))];
        table.Columns.Add("customer");
        Add(Setting("ORDER_ID"));
    }

    //+ public int Count() => table.Select().Count(row => !row.HasErrors);
    void Add(string id) => table.Rows.Add(id, Setting("CUSTOMER"));

    // fault open: the ID is used twice
    public void Open() => Add(Setting("ORDER_ID"));

    // fault transfer: a name in place of the ID, through the same helper
    public void Transfer() => Add(Setting("CUSTOMER"));

    // fault find: the filter does not quote the name
    public void Find() => table.Select("customer = " + Setting("CUSTOMER"));

    // fault sum: a wrong cast, in a parallel query
    public int Sum() => table.Select().AsParallel().Sum(row => (int)row["customer"]);

    // fault peak: the same in another query
    public int Peak() => table.Select().AsParallel().Max(row => (int)row["customer"]);

    static void Main(string[] arguments)
    {
        try
        {
            typeof(Book).GetMethod(char.ToUpper(arguments[0][0]) + arguments[0][1..]).Invoke(new Book(), null);
        }
        catch (Exception error)
        {
            Record(error);
        }
    }
}
