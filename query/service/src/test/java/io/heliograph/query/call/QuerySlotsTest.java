package io.heliograph.query.call;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.rpc.RetryInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.heliograph.storage.budget.MemoryBudget;
import io.heliograph.storage.file.CapacityExceededException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class QuerySlotsTest {

  private static final int COUNT = 8;
  private static final int WAITING_MAX = 8;
  private static final Duration LONG = Duration.ofMinutes(1);

  private final MemoryBudget memory = new MemoryBudget(4_000);
  private final QuerySlots turns = new QuerySlots("queries", COUNT, WAITING_MAX, memory);

  /** A client that sends a request and may disconnect. */
  private static final class Asker implements Client {

    private final CompletableFuture<Runnable> waiting = new CompletableFuture<>();
    private volatile boolean isGone;

    @Override
    public boolean isCancelled() {
      return isGone;
    }

    @Override
    public void onCancel(Runnable action) {
      waiting.complete(action);
    }

    void leave() {
      isGone = true;
      waiting.join().run();
    }
  }

  private QuerySlots.Slot take(String tenant) throws InterruptedException {
    return turns.take(tenant, 1, new Asker(), Duration.ZERO);
  }

  /** Requests a query slot, and returns once the request is queued. */
  private CompletableFuture<QuerySlots.Slot> await(String tenant, Asker asker) {
    CompletableFuture<QuerySlots.Slot> turn = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(() -> {
          try {
            turn.complete(turns.take(tenant, 1, asker, LONG));
          } catch (InterruptedException | RuntimeException e) {
            turn.completeExceptionally(e);
          }
        });
    CompletableFuture.anyOf(asker.waiting, turn).exceptionally(e -> null).join();
    return turn;
  }

  private List<QuerySlots.Slot> takeAll(String tenant) throws InterruptedException {
    List<QuerySlots.Slot> taken = new ArrayList<>();
    while (true) {
      try {
        taken.add(take(tenant));
      } catch (StatusRuntimeException e) {
        return taken;
      }
    }
  }

  @Test
  void tenant_that_takes_all_it_can_leaves_a_turn_for_each_next_one() throws InterruptedException {
    assertThat(takeAll("greedy")).hasSize(6);
    assertThat(takeAll("second")).hasSize(2);
    assertThat(turns.load().running()).isEqualTo(COUNT);
  }

  @Test
  void hundred_that_wait_of_one_tenant_are_not_before_the_first_of_another()
      throws InterruptedException {
    List<QuerySlots.Slot> running = takeAll("greedy");
    running.addAll(takeAll("second"));
    List<CompletableFuture<QuerySlots.Slot>> line = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      line.add(await("greedy", new Asker()));
    }
    CompletableFuture<QuerySlots.Slot> other = await("third", new Asker());

    running.getFirst().close();

    assertThat(other.join()).isNotNull();
    assertThat(line).noneMatch(CompletableFuture::isDone);
  }

  @Test
  void each_in_line_gets_a_turn_in_the_end() throws InterruptedException {
    List<QuerySlots.Slot> running = takeAll("greedy");
    List<CompletableFuture<QuerySlots.Slot>> line = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      line.add(await("greedy", new Asker()));
    }
    running.forEach(QuerySlots.Slot::close);
    line.forEach(turn -> turn.join().close());

    assertThat(turns.load()).isEqualTo(new QueryLoad(0, 0, 1));
    assertThat(memory.usedBytes()).isZero();
  }

  @Test
  void client_that_goes_away_leaves_its_place_at_once() throws InterruptedException {
    takeAll("greedy");
    Asker asker = new Asker();
    CompletableFuture<QuerySlots.Slot> turn = await("greedy", asker);
    assertThat(turns.load().waiting()).isEqualTo(1);

    asker.leave();

    assertThatThrownBy(turn::join)
        .isInstanceOf(CompletionException.class)
        .hasCauseInstanceOf(StatusRuntimeException.class)
        .hasMessageContaining("CANCELLED");
    assertThat(turns.load().waiting()).isZero();
  }

  @Test
  void one_tenant_cannot_fill_the_line() throws InterruptedException {
    takeAll("greedy");
    takeAll("second");
    for (int i = 0; i < 6; i++) {
      var _ = await("greedy", new Asker());
    }

    assertThatThrownBy(() -> turns.take("greedy", 1, new Asker(), LONG))
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED))
        .satisfies(e ->
            assertThat(requireNonNull(StatusProto.fromThrowable(e)).getDetailsList())
                .singleElement()
                .matches(detail -> detail.is(RetryInfo.class)))
        .hasMessageContaining("(8 running, 6 queued); retry later");
    var _ = await("second", new Asker());
    assertThat(turns.load().waiting()).isEqualTo(7);
  }

  /** Small nested messages take twenty times their encoded size in memory. */
  @Test
  void requests_take_memory_while_they_wait_but_not_that_of_other_tenants()
      throws InterruptedException {
    try (QuerySlots.Slot turn = turns.take("greedy", 140, new Asker(), LONG)) {
      assertThat(turn.memory().limitBytes()).isEqualTo(3_000);
      assertThatThrownBy(() -> turns.take("greedy", 20, new Asker(), LONG))
          .isInstanceOf(CapacityExceededException.class);
      turns.take("second", 20, new Asker(), LONG).close();
    }
    assertThat(memory.usedBytes()).isZero();
  }
}
