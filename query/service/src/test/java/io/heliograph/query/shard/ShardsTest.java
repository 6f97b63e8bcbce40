package io.heliograph.query.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.ImmutableList;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.call.CallShards.Policy;
import io.heliograph.query.shard.codec.ShardCodecs;
import io.heliograph.query.shard.transport.Replica;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Shard 0, and shards 1 and 2 with two replicas each. */
@Timeout(120)
class ShardsTest {

  private static final List<Integer> ALL = List.of(0, 1, 2);

  private final Queue<LocalShard> ran = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isAbandoned = new AtomicBoolean();
  private final AtomicInteger closedSessions = new AtomicInteger();
  private volatile ShardPart<LocalShard, String, String> part =
      (shard, _, text) -> text + shard.number();

  private final ShardCall<String, String> run =
      ShardCall.of(
          "run",
          String.class,
          String.class,
          (shard, call, text) -> {
            ran.add(shard);
            return part.run(shard, call, text);
          });

  private final ShardCall<String, String> change =
      ShardCall.of("change", String.class, String.class, run.part()).mutating();

  private final ShardCall<String, String> release =
      ShardCall.of("release", String.class, String.class, (_, _, _) -> "current");

  private final ShardCall<String, String> previousRelease =
      ShardCall.of("release", String.class, String.class, (_, _, _) -> "previous")
          .forPreviousRelease();

  private final class Snapshot implements AutoCloseable {
    int sum;

    @Override
    public void close() {
      closedSessions.incrementAndGet();
    }
  }

  private final ShardSession<Integer, Snapshot, Integer> session =
      ShardSession.of(
          "open",
          Integer.class,
          Integer.class,
          ShardCodecs.DEFAULT,
          (shard, _, _) -> new ShardSession.Opened<>(new Snapshot(), shard.number()));

  private final ShardRound<Snapshot, Integer, Integer> add =
      ShardRound.of(
          "add",
          Integer.class,
          Integer.class,
          (snapshot, _, more) -> {
            snapshot.sum += more;
            return snapshot.sum;
          });

  /** Counts up from the request, to 1,000. */
  private final ShardStream<Integer, Integer> count =
      ShardStream.of(
          "count",
          Integer.class,
          Integer.class,
          (_, _, from, sink) -> IntStream.range(from, 1_000).forEach(sink::send));

  private ShardedFixture cluster;
  private Shards shards;

  @BeforeEach
  void start(@TempDir Path directory) {
    cluster =
        new ShardedFixture(
            directory,
            3,
            2,
            List.of(run, change, previousRelease, release, session, add, count),
            (_, _) -> {});
    shards = cluster.front().shards();
    // The first replica of each shard is preferred.
    ALL.forEach(shard -> cluster.replicas(shard).getFirst().inZone(true));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private Call call(Policy policy) {
    SearchBudget budget =
        new SearchBudget(
            new SearchBudget.Limits(Duration.ofMinutes(1), 1_000, 1 << 20),
            new MemoryBudget(1 << 20),
            System::nanoTime,
            isAbandoned::get,
            Runnable::run);
    return new Call(TenantScope.all("desk"), budget, false, new CallShards(policy));
  }

  private LocalShard replica(int shard, int index) {
    return cluster.replica(shard, index).shards().local();
  }

  @Test
  void each_shard_gets_the_tenant_and_its_own_limit_and_adds_its_cost_and_warnings() {
    part =
        (shard, call, _) -> {
          call.budget().decoding(600);
          call.shards().warn("gap in " + shard.number());
          return call.tenant() + shard.number();
        };
    Call call = call(Policy.PARTIAL);

    assertThat(shards.all(call, run, "").values()).containsExactly("desk0", "desk1", "desk2");
    assertThat(call.budget().statistics().bytesDecoded()).isEqualTo(1_800);
    assertThat(call.budget().reservedBytes()).isZero();
    assertThat(Warning.texts(call.shards().warnings()))
        .containsExactlyInAnyOrder("gap in 0", "gap in 1", "gap in 2");
  }

  @Test
  void scope_reaches_each_shard() {
    part = (_, call, _) -> call.scope().key();
    TenantScope scope =
        new TenantScope("desk", ServiceScope.of(List.of("rates"), List.of("swap-*")));
    Call call = new Call(scope, call(Policy.COMPLETE).budget());

    assertThat(shards.all(call, run, "").values()).hasSize(3).containsOnly(scope.key());
  }

  @Test
  void older_shard_is_missing_until_the_upgrade_is_finished() {
    cluster.startWithout(1, "run", "change");
    String reason = "it runs an older release than this server; finish the upgrade";

    Call partial = call(Policy.PARTIAL);
    assertThat(shards.all(partial, run, "s").values()).containsExactly("s0", "s2");
    assertThat(partial.shards().warnings()).singleElement().asString().contains("shard 1", reason);
    assertThatThrownBy(() -> shards.all(call(Policy.COMPLETE), run, ""))
        .hasMessageContaining(reason);
    assertThatThrownBy(() -> shards.one(call(Policy.COMPLETE), 1, change, ""))
        .hasMessageContaining(reason);
  }

  /** A shard server sends the same names as a front server of the previous release. */
  @Test
  void changed_method_has_a_form_for_each_release() {
    assertThat(shards.one(call(Policy.COMPLETE), 1, release, "")).contains("current");
    assertThat(cluster.replica(2, 0).shards().one(call(Policy.COMPLETE), 1, release, ""))
        .contains("previous");
  }

  @Test
  void own_shard_is_called_directly() {
    Thread caller = Thread.currentThread();
    String request = "not copied";
    part = (_, _, text) -> Thread.currentThread().equals(caller) ? text : "";

    assertThat(shards.one(call(Policy.PARTIAL), 0, run, request)).containsSame(request);
    assertThat(shards.traffic()).isEmpty();
  }

  @Test
  void failure_of_the_query_keeps_its_type_and_is_not_retried() {
    part =
        (_, call, text) -> {
          call.budget().decoding(text.length());
          throw ApiErrors.invalid("query", "unknown field");
        };

    assertThatThrownBy(() -> shards.one(call(Policy.PARTIAL), 1, run, ""))
        .hasMessage("INVALID_ARGUMENT: query: unknown field");
    assertThatThrownBy(() -> shards.one(call(Policy.PARTIAL), 1, run, "x".repeat(2_000)))
        .isInstanceOf(SearchBudgetExceededException.class);
    assertThat(ran).hasSize(2);
  }

  @Test
  void warnings_and_exceeded_budgets_keep_their_kinds() {
    Warning reworded = WarningKind.ATTEMPT_ENDED.warning("reworded");
    part =
        (_, call, text) -> {
          call.shards().warn(reworded);
          return text;
        };
    Call warned = call(Policy.PARTIAL);
    var _ = shards.one(warned, 1, run, "");
    assertThat(warned.shards().warnings()).containsExactly(reworded);

    part =
        (_, _, _) -> {
          throw new SearchBudgetExceededException(reworded);
        };
    assertThatThrownBy(() -> shards.one(call(Policy.PARTIAL), 1, run, ""))
        .extracting(Warning::of)
        .isEqualTo(reworded);
  }

  @Test
  void replica_that_dies_during_a_call_is_replaced() {
    part =
        (shard, _, _) -> {
          if (shard.equals(replica(1, 0))) {
            cluster.stop(1, 0);
          }
          return "found";
        };
    Call call = call(Policy.PARTIAL);

    assertThat(shards.one(call, 1, run, "")).contains("found");
    assertThat(ran).containsExactly(replica(1, 0), replica(1, 1));
    assertThat(call.shards().warnings()).isEmpty();
  }

  @Test
  void missing_shard_is_a_warning_or_fails_a_call_that_needs_all() {
    cluster.stop(2);
    Call call = call(Policy.PARTIAL);

    Partials<String> partials = shards.all(call, run, "s");

    assertThat(partials.values()).containsExactly("s0", "s1");
    assertThat(partials.missing()).containsExactly(2);
    assertThat(call.shards().warnings())
        .singleElement()
        .asString()
        .startsWith("shard 2 is unavailable");
    assertThatThrownBy(() -> shards.all(call(Policy.COMPLETE), run, ""))
        .hasMessageStartingWith("UNAVAILABLE: shard 2 is unavailable");
    assertThatThrownBy(shards::requireReady).hasMessageContaining("shard 2");
  }

  /** Blocks on one replica until the call is cancelled there. */
  private CountDownLatch hangOn(LocalShard slow) {
    CountDownLatch cancelled = new CountDownLatch(1);
    part =
        (shard, call, _) -> {
          if (shard.equals(slow)) {
            await().forever().until(call.budget()::isAbandoned);
            cancelled.countDown();
          }
          return "found";
        };
    return cancelled;
  }

  @Test
  void slow_replica_is_hedged_and_then_avoided() throws Exception {
    // With one replica, none of these calls can use up the allowance.
    cluster.replicas(1).getLast().health(Replica.Health.BEHIND);
    for (int i = 0; i < 40; i++) {
      var _ = shards.one(call(Policy.PARTIAL), 1, run, "");
    }
    cluster.replicas(1).getLast().health(Replica.Health.READY);
    CountDownLatch cancelled = hangOn(replica(1, 0));

    assertThat(shards.one(call(Policy.PARTIAL), 1, run, "")).contains("found");

    cancelled.await();
    ran.clear();
    var _ = shards.one(call(Policy.PARTIAL), 1, run, "");
    assertThat(ran).first().isEqualTo(replica(1, 1));
  }

  @Test
  void call_leaves_a_replica_that_becomes_suspect() throws Exception {
    CountDownLatch cancelled = hangOn(replica(1, 0));
    FutureTask<Partials<String>> running =
        new FutureTask<>(() -> shards.all(call(Policy.COMPLETE), run, ""));
    Thread.startVirtualThread(running);
    await().until(() -> ran.contains(replica(1, 0)));

    cluster.replicas(1).getFirst().health(Replica.Health.SUSPECT);

    assertThat(running.get().values()).hasSize(3);
    cancelled.await();
  }

  @Test
  void cancellation_reaches_the_shard() throws Exception {
    CountDownLatch cancelled = hangOn(replica(2, 0));
    FutureTask<Partials<String>> running =
        new FutureTask<>(() -> shards.all(call(Policy.PARTIAL), run, ""));
    Thread.startVirtualThread(running);
    await().until(() -> ran.contains(replica(2, 0)));

    isAbandoned.set(true);

    cancelled.await();
    assertThatThrownBy(running::get).hasMessageContaining("search was cancelled");
  }

  @Test
  void change_goes_to_one_replica_and_its_failure_names_the_shards() {
    cluster.stop(1, 0);

    assertThatThrownBy(() -> shards.all(call(Policy.PARTIAL), change, ""))
        .hasMessageStartingWith("UNAVAILABLE: failed on shards [1] and succeeded on shards [0, 2]");
    assertThat(ran).containsExactlyInAnyOrder(replica(0, 0), replica(2, 0));
  }

  @Test
  void copying_needs_no_query_slot() throws Exception {
    // Each level would hold a slot on shard 1 or 2, which have two per core.
    int depth = 4 * Runtime.getRuntime().availableProcessors() + 2;
    part =
        (shard, call, text) ->
            text.length() == depth
                ? text
                : shard.shards().one(call, 3 - shard.number(), run, text + "x").orElseThrow();
    ALL.forEach(shard ->
        cluster.replicas(shard).stream()
            .skip(1)
            .forEach(other -> other.health(Replica.Health.DOWN)));
    Call call = call(Policy.COMPLETE);

    assertThat(shards.one(call, 1, run, "")).contains("x".repeat(depth));
    assertThat(call.shards().isCacheable()).isFalse();
  }

  @Test
  void strong_call_marks_each_shard_once_and_fails_if_one_does_not_catch_up() {
    Call call = call(Policy.STRONG);

    var _ = shards.all(call, run, "");
    var _ = shards.all(call, run, "");

    assertThat(cluster.replica(1, 0).server.strongReads.availablePermits()).isEqualTo(1);
    assertThat(call.shards().required().end(2)).isEqualTo(6);
    cluster.replica(2, 0).server.isCaughtUp = false;
    cluster.replica(2, 1).server.isCaughtUp = false;
    assertThatThrownBy(() -> shards.all(call(Policy.STRONG), run, ""))
        .hasMessageContainingAll("shard 2 is unavailable", "did not catch up");
  }

  @Test
  void deletion_on_a_shard_fails_a_strong_call_but_not_one_that_needs_a_position() {
    Call earlier = call(Policy.STRONG);
    var _ = shards.all(earlier, run, "");
    Call positioned = call(Policy.COMPLETE);
    positioned.shards().require(earlier.shards().required());
    cluster.replica(2, 0).server.isDeleting = true;
    cluster.replica(2, 1).server.isDeleting = true;

    assertThat(shards.all(positioned, run, "").values()).hasSize(3);
    assertThatThrownBy(() -> shards.all(call(Policy.STRONG), run, ""))
        .hasMessageContainingAll("shard 2 is unavailable", "a deletion is still running");
  }

  @Test
  void watermark_is_shared_by_earlier_marks_and_fails_calls_while_a_shard_is_missing()
      throws Exception {
    ShardWatermark watermark = shards.watermark("traces");
    long first = watermark.mark();
    long second = watermark.mark();

    watermark.await(first);
    watermark.await(second);

    assertThat(cluster.replica(1, 0).server.strongReads.availablePermits()).isEqualTo(1);
    assertThat(watermark.requirements().required().end(1)).isEqualTo(6);
    cluster.stop(1);
    watermark.await(watermark.mark());
    assertThatThrownBy(watermark::requirements).hasMessageContaining("shard 1");
  }

  @Test
  void watermark_of_metrics_does_not_wait_for_a_lagging_trace_store() throws Exception {
    for (int replica = 0; replica < 2; replica++) {
      cluster.replica(2, replica).server.isCaughtUp = false;
      cluster.replica(2, replica).server.caughtUpStores = List.of("metrics");
    }
    ShardWatermark metrics = shards.watermark("metrics");
    ShardWatermark traces = shards.watermark("traces");

    traces.await(traces.mark());
    metrics.await(metrics.mark());

    assertThatThrownBy(traces::requirements).hasMessageContaining("did not catch up");
    Call rule = call(metrics.requirements().policy());
    rule.shards().require(metrics.requirements().required());
    assertThat(shards.all(rule, run, "").values()).hasSize(3);
  }

  @Test
  void session_keeps_its_state_between_rounds_and_closes_it() {
    try (ShardRounds<Snapshot, Integer> rounds = shards.open(call(Policy.PARTIAL), session, 0)) {
      assertThat(rounds.first().values()).isEqualTo(ALL);
      assertThat(rounds.next(List.of(0, 1), add, shard -> 10 + shard).values())
          .containsExactly(10, 11);
      cluster.stop(2, 0);

      Partials<Integer> last = rounds.next(add, 1);

      assertThat(last.values()).containsExactly(11, 12);
      assertThat(last.missing()).containsExactly(2);
    }
    await().untilAtomic(closedSessions, sessions -> assertThat(sessions).isEqualTo(3));
  }

  @Test
  void streams_arrive_in_order_and_may_be_closed_early() {
    try (ShardStreams<Integer> streams = shards.stream(call(Policy.COMPLETE), ALL, count, _ -> 0)) {
      assertThat(ImmutableList.copyOf(streams.of(1))).hasSize(1_000).isSorted();
      assertThat(streams.of(0).next()).isZero();
    }
    List<Partial<Integer>> seen = new ArrayList<>();
    shards.forEach(call(Policy.COMPLETE), ALL, count, _ -> 999, seen::add);
    assertThat(seen).extracting(Partial::shard).isEqualTo(ALL);
  }

  @Test
  void feed_resumes_on_another_replica_and_names_a_missing_shard() throws Exception {
    cluster.stop(2);
    int[] next = new int[3];
    try (ShardFeed<Integer> feed =
        shards.subscribe(
            TenantScope.all("desk"), new MemoryBudget(1 << 20), count, shard -> next[shard])) {
      while (next[0] < 1_000 || next[1] < 1_000 || feed.warnings().isEmpty()) {
        feed.poll(Duration.ofMillis(10))
            .ifPresent(partial -> {
              assertThat(partial.value()).isEqualTo(next[partial.shard()]++);
              if (partial.equals(new Partial<>(1, 100))) {
                cluster.stop(1, 0);
              }
            });
      }
      assertThat(feed.warnings()).singleElement().asString().startsWith("shard 2 is unavailable");
    }
  }
}
