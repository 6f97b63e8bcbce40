// Worker: a ledger, with libpqxx.
#include <pqxx/pqxx>

#include "telemetry.h"

namespace bank {
struct Ledger {
  std::string id = getenv("ORDER_ID"), customer = getenv("CUSTOMER");

  //+ void health() {
  //+   execute("select 1");
  //+ }
  pqxx::result execute(const std::string& sql, const char* port = "DATABASE_PORT") {
    pqxx::connection connection(std::string("host=127.0.0.1 user=shop dbname=postgres port=") + getenv(port));
    return pqxx::work(connection).exec(sql);
  }

  // fault book: the ID is used twice
  void book() { execute("insert into orders values (" + id + ", '" + customer + "', 1)"); }

  // fault baskets: a missing table, through the same helper
  void baskets() { execute("select * from baskets where id = " + id); }

  // fault coupons: another missing table
  void coupons() { execute("select * from coupons where id = " + id); }

  // fault replica: a wrong port
  void replica() { execute("select 1", "CLOSED_PORT"); }

  // fault total: reads the wrong column
  void total() { execute("select * from orders where id = " + id)[0][1].as<int>(); }
};
}  // namespace bank

int main(int, char** arguments) {
  using bank::Ledger;
  std::map<std::string, void (Ledger::*)()> jobs{{"book", &Ledger::book}, {"baskets", &Ledger::baskets},
      {"coupons", &Ledger::coupons}, {"replica", &Ledger::replica}, {"total", &Ledger::total}};
  try {
    (Ledger().*jobs[arguments[1]])();
  } catch (const std::exception& error) {
    telemetry::record(error);
  }
}
