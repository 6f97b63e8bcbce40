package io.heliograph.kafkalog;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** A thread that polls Kafka for the topic's state and detects a recreated topic. Thread-safe. */
final class TopicWatch implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /** An older response is considered stale. */
  private static final Duration AGE_MAX = Duration.ofSeconds(15);

  private final Topic topic;
  private final UUID topicId;
  private final Faults faults;
  private final Thread thread = Thread.ofVirtual().name("kafka-watch").unstarted(this::run);
  private volatile long startOffset;
  private volatile @Nullable Observation lastObservation;

  private record Observation(TopicState state, long nanos) {}

  TopicWatch(Topic topic, UUID topicId, long startOffset, Faults faults) {
    this.topic = topic;
    this.topicId = topicId;
    this.startOffset = startOffset;
    this.faults = faults;
  }

  void start() {
    thread.start();
  }

  /** A Kafka offset at or before the topic's first record. */
  long startOffset() {
    return startOffset;
  }

  /** The topic's state; empty while Kafka does not report it. */
  Optional<TopicState> state() {
    return Optional.ofNullable(lastObservation)
        .filter(last -> System.nanoTime() - last.nanos() < AGE_MAX.toNanos())
        .map(Observation::state);
  }

  private void run() {
    try {
      while (true) {
        poll();
        Thread.sleep(INTERVAL);
      }
    } catch (InterruptedException e) {
      // Closing.
    }
  }

  private void poll() throws InterruptedException {
    try {
      TopicState state = topic.state();
      if (!state.id().equals(topicId)) {
        faults.markBroken(Faults.topicRecreated());
        return;
      }
      lastObservation = new Observation(state, System.nanoTime());
      startOffset = Math.max(startOffset, topic.startOffset());
    } catch (ExecutionException e) {
      // The writer and the tail report the problem, in terms of its effects.
      lastObservation = null;
    }
  }

  @Override
  public void close() {
    thread.interrupt();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
