package io.heliograph.archive.log;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.heliograph.archive.MemoryObjectStore;
import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.FaultyObjectStore;
import io.heliograph.objectstore.FaultyObjectStore.Fate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Five objects of ten frames and 100 bytes each, and room for two of them. */
final class LogDownloadsTest {

  private final List<ShippedObject> objects = new ArrayList<>();
  private final LogDownloads.Claim fast = new LogDownloads.Claim();
  private final LogDownloads.Claim slow = new LogDownloads.Claim();
  private final BlockingQueue<String> reads = new LinkedBlockingQueue<>();
  private final MemoryObjectStore bucket = new MemoryObjectStore();
  private final FaultyObjectStore network = FaultyObjectStore.of(bucket);

  @TempDir Path directory;
  private LogDownloads downloads;

  @BeforeEach
  void open() throws IOException {
    for (long from = 0; from < 50; from += 10) {
      objects.add(new ShippedObject("o" + from, 100, new UUID(1, 1), from, from + 10, from, 0, 0));
      bucket.put("o" + from, Content.of(new byte[100]));
    }
    network.follow((_, _, key) -> {
      reads.add(key);
      return Fate.PASS;
    });
    downloads = new LogDownloads(network, directory, 200, Duration.ofNanos(1));
    downloads.claim(slow, 0);
  }

  @AfterEach
  void close() throws IOException {
    downloads.close();
  }

  private @Nullable Path file(LogDownloads.Claim reader, int number, Duration timeout)
      throws IOException {
    downloads.claim(reader, objects.get(number).fromOffset());
    return downloads.file(
        reader, objects.get(number), List.of(), System.nanoTime() + timeout.toNanos());
  }

  private Path file(LogDownloads.Claim reader, int number) throws IOException {
    return requireNonNull(file(reader, number, Duration.ofMinutes(1)));
  }

  /** Starts a thread, and returns when it waits. */
  private static <T> Future<T> waiting(Callable<T> call) {
    FutureTask<T> task = new FutureTask<>(call);
    Thread thread = Thread.ofPlatform().daemon().start(task);
    await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> task.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
    assertThat(task).isNotDone();
    return task;
  }

  @Test
  void followingObjects_arePrefetchedAsFarAsTheBudgetAllows() throws Exception {
    long deadlineNanos = System.nanoTime() + Duration.ofMinutes(1).toNanos();

    assertThat(downloads.file(slow, objects.getFirst(), objects.subList(1, 5), deadlineNanos))
        .hasSize(100);

    await()
        .pollInterval(Duration.ofMillis(1))
        .atMost(Duration.ofSeconds(5))
        .until(() -> reads.size() > 1);
    downloads.close();
    assertThat(reads).containsExactlyInAnyOrder("o0", "o10");
  }

  @Test
  void readerThatIsAhead_waitsUntilTheSlowestHasPassedAFile() throws Exception {
    Path first = file(fast, 0);
    Path second = file(fast, 1);
    downloads.claim(slow, 9);
    Future<Path> third = waiting(() -> file(fast, 2));
    assertThat(first).exists();

    downloads.claim(slow, 10);

    assertThat(third.get()).exists();
    assertThat(first).doesNotExist();
    assertThat(second).exists();
  }

  @Test
  void readerThatIsAhead_continuesWhenTheSlowestCloses() throws Exception {
    file(fast, 0);
    file(fast, 1);
    Future<Path> third = waiting(() -> file(fast, 2));

    downloads.release(slow);

    assertThat(third.get()).exists();
  }

  @Test
  void slowestReader_mayExceedTheBudget() throws Exception {
    file(fast, 1);
    file(fast, 2);

    assertThat(file(slow, 0)).exists();
  }

  @Test
  void failedDownload_usesNoBudget() throws Exception {
    bucket.delete("o0");
    assertThatThrownBy(() -> file(fast, 0))
        .hasMessageStartingWith("cannot download archived ingest log object: o0");

    file(fast, 1);
    assertThat(file(fast, 2)).exists();
  }

  @Test
  void wakeUp_endsAWait() throws Exception {
    file(fast, 0);
    file(fast, 1);
    Future<Boolean> isEmpty = waiting(() -> file(fast, 2, Duration.ofMinutes(1)) == null);

    downloads.wakeUp(fast);

    assertThat(isEmpty.get()).isTrue();
  }

  @Test
  void interrupt_endsAWait_andStaysSet() throws Exception {
    file(fast, 0);
    file(fast, 1);
    Thread.currentThread().interrupt();

    Path third = file(fast, 2, Duration.ofMinutes(1));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(third).isNull();
  }

  @Test
  void interrupt_endsTheRetries_andStaysSet() {
    network.setUnavailable(true);
    Thread.currentThread().interrupt();

    Throwable failure =
        catchThrowable(() -> UploadRetries.of(Duration.ofMillis(1), () -> network.list("")));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(failure).isInstanceOf(IOException.class);
    assertThat(network.calls()).isEqualTo(1);
  }
}
