package io.heliograph.logindex;

import static io.heliograph.logindex.LogIndexFixture.TENANT;
import static io.heliograph.logindex.Requests.at;
import static io.heliograph.logindex.Requests.bodies;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogTailTest {

  private static final Filter ERROR = new Filter.Word(LogFields.BODY, "error");

  @TempDir private Path directory;
  private LogIndexFixture fixture;

  @BeforeEach
  void open() {
    fixture =
        new LogIndexFixture(new LogIndexConfig(10, LogIndexConfig.DEFAULT.pages()), directory);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private LogTail.Arrived next(LogTail tail) throws InterruptedException {
    try (SearchBudget budget = fixture.budget()) {
      return tail.next(Duration.ZERO, budget);
    }
  }

  @Test
  void tail_returnsOnlyNewRecords() throws InterruptedException {
    fixture.send(Requests.of("gateway", at(1, "error before")));
    LogTail tail = fixture.index().tail(TenantScope.all(TENANT), ERROR, 100);
    assertThat(next(tail).batch().entries()).isEmpty();

    fixture.send(Requests.of("gateway", at(9, "error 1"), at(2, "fine"), at(3, "error 2")));
    assertThat(bodies(next(tail).batch())).containsExactly("error 1", "error 2");
    assertThat(next(tail).batch().entries()).isEmpty();
  }

  @Test
  void tail_continuesThroughCutsAndSeals() throws InterruptedException {
    LogTail tail = fixture.index().tail(TenantScope.all(TENANT), ERROR, 100);
    for (int round = 0; round < 20; round++) {
      int number = round;
      fixture.send(
          Requests.of(
              "gateway", IntStream.range(0, 7).mapToObj(i -> at(i, "error " + number)).toList()));
      if (round % 5 == 0) {
        fixture.pass(Duration.ofHours(7));
      }
      assertThat(bodies(next(tail).batch())).hasSize(7).containsOnly("error " + number);
    }
  }

  private void sendErrors(int from, int to) {
    fixture.send(
        Requests.of(
            "gateway", IntStream.range(from, to).mapToObj(i -> at(-i, "error " + i)).toList()));
  }

  /** Each batch is read from a new tail, so that every position is tested as a cursor. */
  @Test
  void resumedTail_returnsItsBacklogInOrderOfArrival() throws InterruptedException {
    String cursor = fixture.index().tail(TenantScope.all(TENANT), ERROR, 3).cursor();
    for (int from = 0; from < 140; from += 7) {
      sendErrors(from, from + 7);
      fixture.send(Requests.of("gateway", at(1, "fine")));
    }
    fixture.restart();

    List<String> given = new ArrayList<>();
    for (int part = 0; part < 140; part++) {
      LogTail tail = fixture.index().tail(TenantScope.all(TENANT), ERROR, 3);
      tail.resume(cursor);
      given.addAll(bodies(next(tail).batch()));
      cursor = tail.cursor();
    }
    assertThat(given).isEqualTo(IntStream.range(0, 140).mapToObj(i -> "error " + i).toList());
  }

  @Test
  void resumedTail_ofAnIndexThatCatchesUpAtOnce_skipsNothing() throws InterruptedException {
    LogTail tail = fixture.index().tail(TenantScope.all(TENANT), ERROR, 2);
    tail.resume(tail.cursor());
    assertThat(next(tail).batch().entries()).isEmpty();

    sendErrors(0, 3);

    assertThat(bodies(next(tail).batch())).containsExactly("error 0", "error 1");
    assertThat(bodies(next(tail).batch())).containsExactly("error 2");
  }

  @Test
  void resumedTail_withTooLongABacklog_countsSkippedRecords() throws InterruptedException {
    LogTail tail = fixture.index().tail(TenantScope.all(TENANT), ERROR, 1);
    tail.resume(tail.cursor());
    sendErrors(0, LogTail.BACKLOG_CAPACITIES + 20);

    for (int i = 0; i < LogTail.BACKLOG_CAPACITIES; i++) {
      assertThat(bodies(next(tail).batch())).containsExactly("error " + i);
    }
    LogTail.Arrived last = next(tail);
    assertThat(last.dropped()).isEqualTo(19);
    assertThat(bodies(last.batch())).containsExactly("error " + (LogTail.BACKLOG_CAPACITIES + 19));
  }

  /** During the replay of the log, records already on disk are not returned as new. */
  @Test
  void tailOpenedRightAfterARestart_doesNotReturnExistingRecords() throws InterruptedException {
    fixture.send(Requests.of("gateway", at(1, "error before")));
    fixture.reopen();
    LogTail tail = fixture.index().tail(TenantScope.all(TENANT), ERROR, 100);
    fixture.replay();
    assertThat(next(tail).batch().entries()).isEmpty();

    fixture.send(Requests.of("gateway", at(2, "error after")));
    assertThat(bodies(next(tail).batch())).containsExactly("error after");
  }

  @Test
  void slowReader_getsTheLatestAndTheSkippedCount() throws InterruptedException {
    LogTail tail = fixture.index().tail(TenantScope.all(TENANT), ERROR, 5);
    for (int i = 0; i < 30; i++) {
      fixture.send(Requests.of("gateway", at(i, "error " + i)));
    }

    LogTail.Arrived arrived = next(tail);
    assertThat(bodies(arrived.batch()))
        .containsExactly("error 25", "error 26", "error 27", "error 28", "error 29");
    assertThat(arrived.dropped()).isEqualTo(25);
    assertThat(next(tail).dropped()).isZero();
  }

  @Test
  void waitingReader_isWokenByAnArrival() throws Exception {
    LogTail tail = fixture.index().tail(TenantScope.all(TENANT), ERROR, 5);
    CompletableFuture<LogTail.Arrived> arrived = new CompletableFuture<>();
    Thread reader =
        Thread.ofVirtual()
            .start(() -> {
              try (SearchBudget budget = fixture.budget()) {
                arrived.complete(tail.next(Duration.ofMinutes(1), budget));
              } catch (InterruptedException | RuntimeException e) {
                arrived.completeExceptionally(e);
              }
            });
    fixture.send(Requests.of("gateway", at(1, "fine")));
    fixture.send(Requests.of("gateway", at(2, "error")));

    assertThat(bodies(arrived.get(30, TimeUnit.SECONDS).batch())).containsExactly("error");
    reader.join();
  }

  @Test
  void closedIndex_endsTheWait() throws Exception {
    LogTail tail = fixture.index().tail(TenantScope.all(TENANT), ERROR, 5);
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(() -> {
          try (SearchBudget budget = fixture.budget()) {
            ended.complete(tail.next(Duration.ofHours(1), budget).batch().entries().isEmpty());
          } catch (InterruptedException | RuntimeException e) {
            ended.completeExceptionally(e);
          }
        });
    fixture.index().close();

    assertThat(ended.get(30, TimeUnit.SECONDS)).isTrue();
  }

  /** Reads until the tail stops moving, with a new budget of so many rows for each call. */
  private List<LogTail.Arrived> drain(LogTail tail, long rows) throws InterruptedException {
    SearchBudget.Limits limits =
        new SearchBudget.Limits(Duration.ofHours(1), Long.MAX_VALUE, rows, 1 << 26);
    List<LogTail.Arrived> parts = new ArrayList<>();
    for (int call = 0; call < 100; call++) {
      try (SearchBudget budget = new SearchBudget(limits, fixture.memory, () -> 0)) {
        parts.add(tail.next(Duration.ZERO, budget));
      }
    }
    return parts;
  }

  @Test
  void tail_thatRunsOutOfBudget_deliversEveryRecordWithLaterBudgets() throws InterruptedException {
    LogTail tail = fixture.index().tail(TenantScope.all(TENANT), ERROR, 1_000);
    for (int from = 0; from < 300; from += 10) {
      sendErrors(from, from + 10);
    }

    List<LogTail.Arrived> parts = drain(tail, 100);

    assertThat(parts.stream().flatMap(part -> bodies(part.batch()).stream()))
        .isEqualTo(IntStream.range(0, 300).mapToObj(i -> "error " + i).toList());
    assertThat(parts).allMatch(part -> part.dropped() == 0 && part.warnings().isEmpty());
  }

  @Test
  void tail_whoseBudgetIsTooSmallForOnePart_warnsAndContinues() throws InterruptedException {
    LogTail tail = fixture.index().tail(TenantScope.all(TENANT), ERROR, 1_000);
    sendErrors(0, 300);

    assertThat(drain(tail, 100).stream().flatMap(part -> part.warnings().stream()))
        .singleElement()
        .asString()
        .contains("skipped records", "search row limit exceeded");

    sendErrors(300, 301);
    assertThat(bodies(next(tail).batch())).containsExactly("error 300");
  }
}
