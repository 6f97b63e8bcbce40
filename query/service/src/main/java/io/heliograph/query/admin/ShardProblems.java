package io.heliograph.query.admin;

import io.heliograph.api.v1.ServerProblem;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.shard.Partials;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls the problems of all shards' servers, for the built-in alerts. Thread-safe. */
public final class ShardProblems implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ShardProblems.class);
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  record Problems(List<ServerProblem> all) {}

  private final ShardCall<Boolean, Problems> method;
  private final Shards shards;
  private final Budgets budgets;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofVirtual().name("server-problems").factory());

  /** A shard that does not respond keeps its problems. Confined to the thread. */
  private final Map<Integer, Problems> byShard = new TreeMap<>();

  public ShardProblems(Shards shards, ServerStatus server, Budgets budgets) {
    this.shards = shards;
    this.budgets = budgets.limitedTo(INTERVAL);
    this.method =
        ShardCall.of(
                "admin.problems",
                Boolean.class,
                Problems.class,
                (_, _, _) -> new Problems(server.problems()))
            .light();
  }

  public ShardMethod shardMethod() {
    return method;
  }

  /** Starts polling. The listener receives all current problems after each round. */
  public void watch(Consumer<List<ServerProblem>> listener) {
    var _ =
        thread.scheduleWithFixedDelay(
            () -> listener.accept(poll()), 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  private List<ServerProblem> poll() {
    List<Integer> numbers = shards.numbers();
    byShard.keySet().retainAll(numbers);
    try (SearchBudget budget = budgets.begin(thread::isShutdown)) {
      Call call =
          new Call(
              TenantScope.all(ShardMap.TENANT),
              budget,
              false,
              new CallShards(CallShards.Policy.PARTIAL));
      Partials<Problems> responses = shards.all(call, method, true);
      numbers.forEach(
          shard -> responses.of(shard).ifPresent(problems -> byShard.put(shard, problems)));
    } catch (RuntimeException e) {
      if (!thread.isShutdown()) {
        LOG.warn("cannot read the problems of the servers; retrying: {}", e.toString());
      }
    }
    return byShard.values().stream().flatMap(problems -> problems.all.stream()).toList();
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
