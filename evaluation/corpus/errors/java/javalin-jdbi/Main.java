// Server: orders, on Javalin with Jdbi and H2.
package com.acme.orders;

import io.javalin.Javalin;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;
import telemetry.Telemetry;

public class Main {
  static final int ID = Integer.parseInt(System.getenv("ORDER_ID"));
  static final String CUSTOMER = System.getenv("CUSTOMER");

  public static void main(String[] args) {
    var orders = new OrderRepository(Jdbi.create("jdbc:h2:mem:orders;DB_CLOSE_DELAY=-1"));
    orders.execute("create table orders(id int primary key, customer varchar(40), total int)");
    orders.execute("insert into orders values (?, ?, 10)", ID, CUSTOMER);
    var app = Javalin.create();
    app.exception(Exception.class, (error, context) -> Telemetry.record(error));
    //+ app.get("/health", context -> context.result("ok"));
    app.get("/place", context -> orders.place(ID, CUSTOMER));
    app.get("/archive", context -> orders.archive(ID));
    app.get("/cancel", context -> orders.cancel(ID));
    app.get("/total", context -> context.result("" + orders.total(ID + 1)));
    app.get("/owner", context -> context.result(orders.owner(ID + 1)));
    // fault discount: the map has no entry for the customer
    app.get("/discount", context -> context.result("" + Map.of("house", 5).get(CUSTOMER).intValue()));
    app.start("127.0.0.1", Integer.parseInt(System.getenv("PORT")));
  }
}

class OrderRepository {
  private final Jdbi jdbi;

  OrderRepository(Jdbi jdbi) {
    this.jdbi = jdbi;
  }

  //+ int count() {
  //+   return jdbi.withHandle(handle -> handle.select("select count(*) from orders").mapTo(int.class).one());
  //+ }
  void execute(String sql, Object... values) {
    jdbi.useTransaction(handle -> handle.execute(sql, values));
  }

  void place(int id, String customer) {
    // fault place: the ID is used twice
    execute("insert into orders values (?, ?, 20)", id, customer);
  }

  void archive(int id) {
    // fault archive: a misspelled column
    execute("update orders set archivd = true where id = ?", id);
  }

  void cancel(int id) {
    // fault cancel: another misspelled column, through the same helper
    execute("update orders set totl = 0 where id = ?", id);
  }

  int total(int id) {
    // fault total: expects a row
    return jdbi.withHandle(handle -> handle.select("select total from orders where id = ?", id).mapTo(int.class).one());
  }

  String owner(int id) {
    // fault owner: expects a row, with the same type and message as total
    return jdbi.withHandle(handle -> handle.select("select customer from orders where id = ?", id).mapTo(String.class).one());
  }
}
