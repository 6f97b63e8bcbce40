package io.heliograph.query.call;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.process.MemoryBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class QuerySlotsTest {

  private static final int COUNT = 8;
  private static final int WAITING_MAX = 8;
  private static final Duration LONG = Duration.ofMinutes(1);

  private final MemoryBudget memory = MemoryBudget.shared(4_500);
  private final QuerySlots slots =
      new QuerySlots("queries", COUNT, 0, WAITING_MAX, new TenantMemories(memory));

  /** A client that sends a request and may disconnect. */
  private static final class FakeClient implements Client {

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
    return slots.take(tenant, 1, new FakeClient(), Duration.ZERO);
  }

  /** Requests a query slot, and returns once the request is queued. */
  private CompletableFuture<QuerySlots.Slot> await(String tenant, FakeClient client) {
    CompletableFuture<QuerySlots.Slot> slot = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(() -> {
          try {
            slot.complete(slots.take(tenant, 1, client, LONG));
          } catch (InterruptedException | RuntimeException e) {
            slot.completeExceptionally(e);
          }
        });
    CompletableFuture.anyOf(client.waiting, slot).exceptionally(e -> null).join();
    return slot;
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
  void takeIfFree_followsTheSameShares_withoutQueueingOrRejecting() throws InterruptedException {
    for (int i = 0; i < 6; i++) {
      assertThat(slots.takeIfFree("greedy", 1, new FakeClient())).isPresent();
    }
    assertThat(slots.takeIfFree("greedy", 1, new FakeClient())).isEmpty();
    assertThat(slots.takeIfFree("second", 1, new FakeClient())).isPresent();
    assertThat(slots.takeIfFree("third", 1, new FakeClient())).isPresent();
    assertThat(slots.takeIfFree("fourth", 1, new FakeClient())).isEmpty();
    assertThat(slots.load()).isEqualTo(new QueryLoad(COUNT, 0, 0));
  }

  @Test
  void tenant_without_a_running_call_takes_a_spare_slot() throws InterruptedException {
    QuerySlots spared = new QuerySlots("queries", 2, 1, WAITING_MAX, new TenantMemories(memory));
    assertThat(spared.takeIfFree("first", 1, new FakeClient())).isPresent();
    assertThat(spared.takeIfFree("second", 1, new FakeClient())).isPresent();

    assertThat(spared.takeIfFree("first", 1, new FakeClient())).isEmpty();
    assertThat(spared.takeIfFree("third", 1, new FakeClient())).isPresent();
    assertThat(spared.takeIfFree("third", 1, new FakeClient())).isEmpty();
    assertThat(spared.takeIfFree("fourth", 1, new FakeClient())).isEmpty();
  }

  @Test
  void paused_call_frees_its_slot_and_resumes_before_new_calls() throws InterruptedException {
    List<QuerySlots.Slot> running = takeAll("greedy");
    QuerySlots.Slot paused = running.getFirst();
    paused.pause();
    QuerySlots.Slot successor = take("greedy");
    CompletableFuture<QuerySlots.Slot> queued = await("greedy", new FakeClient());
    FakeClient client = new FakeClient();
    FutureTask<?> resumed =
        new FutureTask<>(() -> {
          paused.resume(client);
          return null;
        });
    Thread.ofVirtual().start(resumed);
    client.waiting.join();

    successor.close();

    assertThat(resumed).succeedsWithin(LONG);
    assertThat(queued).isNotDone();
    running.forEach(QuerySlots.Slot::close);
    queued.join().close();
    assertThat(slots.load().running()).isZero();
    assertThat(memory.usedBytes()).isZero();
  }

  @Test
  void greedy_tenant_leaves_a_slot_for_each_further_tenant() throws InterruptedException {
    assertThat(takeAll("greedy")).hasSize(6);
    assertThat(takeAll("second")).hasSize(2);
    assertThat(slots.load().running()).isEqualTo(COUNT);
  }

  @Test
  void hundred_queued_queries_of_one_tenant_do_not_precede_the_first_of_another()
      throws InterruptedException {
    List<QuerySlots.Slot> running = takeAll("greedy");
    running.addAll(takeAll("second"));
    List<CompletableFuture<QuerySlots.Slot>> queue = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      queue.add(await("greedy", new FakeClient()));
    }
    CompletableFuture<QuerySlots.Slot> other = await("third", new FakeClient());

    running.getFirst().close();

    assertThat(other.join()).isNotNull();
    assertThat(queue).noneMatch(CompletableFuture::isDone);
  }

  @Test
  void each_queued_query_eventually_gets_a_slot() throws InterruptedException {
    List<QuerySlots.Slot> running = takeAll("greedy");
    List<CompletableFuture<QuerySlots.Slot>> queue = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      queue.add(await("greedy", new FakeClient()));
    }
    running.forEach(QuerySlots.Slot::close);
    queue.forEach(slot -> slot.join().close());

    assertThat(slots.load()).isEqualTo(new QueryLoad(0, 0, 1));
    assertThat(memory.usedBytes()).isZero();
  }

  @Test
  void disconnected_client_leaves_the_queue_at_once() throws InterruptedException {
    takeAll("greedy");
    FakeClient client = new FakeClient();
    CompletableFuture<QuerySlots.Slot> slot = await("greedy", client);
    assertThat(slots.load().waiting()).isEqualTo(1);

    client.leave();

    assertThatThrownBy(slot::join)
        .isInstanceOf(CompletionException.class)
        .hasCauseInstanceOf(StatusRuntimeException.class)
        .hasMessageContaining("CANCELLED");
    assertThat(slots.load().waiting()).isZero();
  }

  @Test
  void one_tenant_cannot_fill_the_queue() throws InterruptedException {
    takeAll("greedy");
    takeAll("second");
    for (int i = 0; i < 6; i++) {
      var _ = await("greedy", new FakeClient());
    }

    assertThatThrownBy(() -> slots.take("greedy", 1, new FakeClient(), LONG))
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED))
        .satisfies(e ->
            assertThat(requireNonNull(StatusProto.fromThrowable(e)).getDetailsList())
                .satisfiesExactly(
                    retry -> assertThat(retry.is(RetryInfo.class)).isTrue(),
                    kind ->
                        assertThat(kind.unpack(ErrorInfo.class).getReason())
                            .isEqualTo("QUEUE_FULL")))
        .hasMessageContaining("(8 running, 6 queued); retry later");
    var _ = await("second", new FakeClient());
    assertThat(slots.load().waiting()).isEqualTo(7);
  }

  /** Small nested messages take twenty times their encoded size in memory. */
  @Test
  void requests_take_memory_while_they_wait_but_not_that_of_other_tenants()
      throws InterruptedException {
    try (QuerySlots.Slot slot = slots.take("greedy", 140, new FakeClient(), LONG)) {
      assertThat(slot.memory().usedBytes() + slot.memory().freeBytes()).isEqualTo(3_000);
      assertThatThrownBy(() -> slots.take("greedy", 20, new FakeClient(), LONG))
          .isInstanceOf(CapacityExceededException.class);
      slots.take("second", 20, new FakeClient(), LONG).close();
    }
    assertThat(memory.usedBytes()).isZero();
  }
}
