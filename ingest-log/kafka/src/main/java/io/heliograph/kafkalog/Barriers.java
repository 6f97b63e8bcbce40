package io.heliograph.kafkalog;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds an offset above all frames that any server has acknowledged, by writing a mark to the
 * topic. Querying the partition leader is not safe: an isolated leader responds for a while as if
 * it were still the leader. Callers that arrive while a mark is in flight share the next mark.
 * Thread-safe.
 */
final class Barriers {

  private final Consumer<TopicWriter.Listener> writeMark;

  /** Guards the next two fields. */
  private final Object lock = new Object();

  private boolean isInFlight;
  private @Nullable CompletableFuture<Long> next;

  Barriers(Consumer<TopicWriter.Listener> writeMark) {
    this.writeMark = writeMark;
  }

  /** The Kafka offset of a mark written after this call started; -1 if the write failed. */
  CompletableFuture<Long> next() {
    CompletableFuture<Long> barrier;
    synchronized (lock) {
      barrier = next == null ? new CompletableFuture<>() : next;
      if (isInFlight) {
        next = barrier;
        return barrier;
      }
      isInFlight = true;
    }
    write(barrier);
    return barrier;
  }

  private void write(CompletableFuture<Long> pending) {
    writeMark.accept(offset -> {
      CompletableFuture<Long> following;
      synchronized (lock) {
        following = next;
        next = null;
        isInFlight = following != null;
      }
      pending.complete(offset);
      if (following != null) {
        write(following);
      }
    });
  }
}
