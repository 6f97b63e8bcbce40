package io.heliograph.kafkalog;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds an offset above all that any server has acknowledged, by writing a mark. Asking the leader
 * would not do: one that is cut off answers for a while as if it still led. Callers that ask while
 * a mark is under way share the next one. Thread-safe.
 */
final class Barriers {

  private final Consumer<TopicWriter.Listener> writeMark;

  /** Guards the next two. */
  private final Object lock = new Object();

  private boolean isUnderWay;
  private @Nullable CompletableFuture<Long> next;

  Barriers(Consumer<TopicWriter.Listener> writeMark) {
    this.writeMark = writeMark;
  }

  /** Kafka's offset of a mark that is written after this call began; -1 if that has failed. */
  CompletableFuture<Long> next() {
    CompletableFuture<Long> mine;
    synchronized (lock) {
      mine = next == null ? new CompletableFuture<>() : next;
      if (isUnderWay) {
        next = mine;
        return mine;
      }
      isUnderWay = true;
    }
    write(mine);
    return mine;
  }

  private void write(CompletableFuture<Long> waited) {
    writeMark.accept(offset -> {
      CompletableFuture<Long> following;
      synchronized (lock) {
        following = next;
        next = null;
        isUnderWay = following != null;
      }
      waited.complete(offset);
      if (following != null) {
        write(following);
      }
    });
  }
}
