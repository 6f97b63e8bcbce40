package io.heliograph.demo.trading;

import io.heliograph.demo.platform.Database;
import io.heliograph.demo.platform.OperationFailedException;
import io.heliograph.demo.platform.Rpc;
import io.heliograph.demo.platform.Service;
import io.heliograph.demo.platform.ServiceOperation;
import io.heliograph.demo.platform.Statement;
import io.heliograph.demo.simulation.Latency;
import io.heliograph.demo.telemetry.Semconv;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.api.trace.SpanContext;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;

/**
 * Settles posted executions in batches. Each batch is a separate trace, linked to the orders'
 * traces. A periodic reconciliation of every account and symbol produces thousands of spans.
 */
final class Settlement {
  private static final int LINKS_MAX = 64;
  private static final int ACCOUNTS_PER_RUN = 30;
  private static final int RECONCILED_ACCOUNTS = 40;
  private static final List<String> SOURCES =
      List.of("exchange", "clearing", "custodian", "depository", "ledger");
  private static final Latency NET = Latency.ofMicros(130);
  private static final Latency SELECT = Latency.ofMicros(390);
  private static final Latency COMPARE = Latency.ofMicros(60);

  private final Service service;
  private final Database database;
  private final Supplier<Ledger> ledger;
  private final Queue<SpanContext> unsettled = new ArrayDeque<>();
  private final LongCounter settled;
  private int nextAccount;

  Settlement(Service service, Supplier<Ledger> ledger) {
    this.service = service;
    this.database = new Database(service, "settlement", 2);
    this.ledger = ledger;
    this.settled =
        service.meter().counterBuilder("trading.settled.accounts").setUnit("{account}").build();
  }

  /** Records a posted execution's span context. If the queue is full, the oldest is dropped. */
  void add(SpanContext posted) {
    if (unsettled.size() == LINKS_MAX) {
      unsettled.remove();
    }
    unsettled.add(posted);
  }

  /** Settles a batch of accounts, which produces a few hundred spans. */
  void settle() {
    ServiceOperation run = service.operation("settlement.run").root();
    unsettled.forEach(run::link);
    unsettled.clear();
    run.run(() -> {
      int failures = 0;
      for (int i = 0; i < ACCOUNTS_PER_RUN; i++) {
        String account = Market.account(nextAccount++);
        loadInstructions(account);
        failures += settleAccount(account, Market.symbols().getFirst());
      }
      logEnd("settlement", ACCOUNTS_PER_RUN, failures);
    });
  }

  /** A deliberate N+1 pattern: one query per account, with the account as a literal. */
  private void loadInstructions(String account) {
    String query = "SELECT custodian, iban FROM instructions WHERE account = '" + account + "'";
    database.execute(Statement.of("SELECT", "instructions", query, SELECT).reliable());
  }

  /** Reconciles every account's position in every symbol, which produces about 5,000 spans. */
  void reconcile() {
    service
        .operation("reconciliation.run")
        .root()
        .run(() -> {
          int failures = 0;
          for (int i = 0; i < RECONCILED_ACCOUNTS; i++) {
            failures += reconcileAccount(Market.account(i));
          }
          logEnd("reconciliation", RECONCILED_ACCOUNTS, failures);
        });
  }

  private int reconcileAccount(String account) {
    return service
        .operation("reconcile.account")
        .with(Semconv.ACCOUNT, account)
        .call(() -> {
          int failures = 0;
          for (String symbol : Market.symbols()) {
            failures += compare(account, symbol);
          }
          return failures;
        });
  }

  private int compare(String account, String symbol) {
    for (String source : SOURCES) {
      service
          .operation("reconcile.position")
          .with(Semconv.SYMBOL, symbol)
          .with(Semconv.SOURCE, source)
          .take(COMPARE);
    }
    return service.chance(0.02) ? settleAccount(account, symbol) : 0;
  }

  private int settleAccount(String account, String symbol) {
    try {
      service
          .operation("settle.account")
          .with(Semconv.ACCOUNT, account)
          .run(() -> call(account, symbol));
      settled.add(1);
      return 0;
    } catch (OperationFailedException e) {
      service
          .log(Severity.ERROR, "%s not settled: %s".formatted(account, e.getMessage()))
          .setAttribute(Semconv.ACCOUNT, account)
          .emit();
      return 1;
    }
  }

  private void call(String account, String symbol) {
    service.operation("positions.net").take(NET);
    Ledger current = ledger.get();
    Rpc.call(
        service,
        current.service(),
        Ledger.SETTLE,
        () -> {
          current.settle(account, symbol);
          return account;
        });
  }

  private void logEnd(String operation, int accounts, int failures) {
    service
        .log(
            failures == 0 ? Severity.INFO : Severity.ERROR,
            "%s of %d accounts done, %d failed".formatted(operation, accounts, failures))
        .emit();
  }
}
