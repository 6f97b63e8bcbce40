// Worker: settlement, with Spring JDBC behind a proxy, Reactor and the PostgreSQL driver.
package org.northbank.settlement;

import java.time.LocalDate;
import java.util.concurrent.CompletableFuture;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;
import telemetry.Telemetry;

public class Main {
  public static void main(String[] args) {
    int id = Integer.parseInt(System.getenv("ORDER_ID"));
    String customer = System.getenv("CUSTOMER");
    var ledger = (Ledger) new ProxyFactory(new Ledger()).getProxy();
    try {
      switch (args[0]) {
        case "book" -> ledger.book(id, customer);
        case "reverse" -> ledger.reverse(id);
        case "net" -> ledger.net(customer);
        case "fees" -> ledger.fees(customer);
        case "schedule" -> ledger.schedule(customer);
        case "statement" -> ledger.statement(id);
        default -> throw new AssertionError(args[0]);
      }
    } catch (RuntimeException error) {
      Telemetry.record(error);
    }
  }

  public static class Ledger {
    private final JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(
        "jdbc:postgresql://127.0.0.1:" + System.getenv("DATABASE_PORT") + "/postgres?user=shop"));

    //+ public long open() {
    //+   return Flux.just(1, 2).filter(size -> size > 1).count().block();
    //+ }
    private void write(String sql, Object... values) {
      try {
        jdbc.update(sql, values);
      } catch (RuntimeException error) {
        throw new IllegalStateException("ledger write failed", error);
      }
    }

    public void book(int id, String customer) {
      // fault book: the ID is used twice
      write("insert into orders values (?, ?, 1)", id, customer);
    }

    public void reverse(int id) {
      // fault reverse: a negative total, through the same helper
      write("update orders set total = -total where id = ?", id);
    }

    public void net(String customer) {
      // fault net: parses a name as a number, on a scheduler
      Flux.just(customer).publishOn(Schedulers.parallel()).map(text -> Long.parseLong(text)).blockLast();
    }

    public void fees(String customer) {
      // fault fees: the same through a method reference, which leaves no frame
      Flux.just(customer).publishOn(Schedulers.parallel()).map(Long::parseLong).blockLast();
    }

    public void schedule(String customer) {
      // fault schedule: parses a name as a date, in a future
      CompletableFuture.supplyAsync(() -> LocalDate.parse(customer)).join();
    }

    public void statement(int id) {
      // fault statement: expects a row
      jdbc.queryForObject("select total from orders where id = ?", Integer.class, -id);
    }
  }
}
