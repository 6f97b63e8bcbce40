package io.heliograph.server;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.ForwardingConsumer;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.Signal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;

/** Holds back stores of a running server, as a spike does, but without using CPU. Thread-safe. */
public final class LaggingStores implements UnaryOperator<List<LogConsumer>>, AutoCloseable {

  private record Gate(CountDownLatch reached, CountDownLatch opened) {}

  private final Map<String, Gate> gates = new ConcurrentHashMap<>();

  @Override
  public List<LogConsumer> apply(List<LogConsumer> stores) {
    return stores.stream().<LogConsumer>map(Gated::new).toList();
  }

  /** Stops a signal's store at its next frame or tick, and waits for that. */
  public void hold(Signal signal) {
    Gate gate = new Gate(new CountDownLatch(1), new CountDownLatch(1));
    gates.put(signal.label(), gate);
    checkState(
        Uninterruptibles.awaitUninterruptibly(gate.reached, ClusterFixture.TIMEOUT),
        "the store of %s is not running",
        signal.label());
  }

  /** Lets all stores continue. A server cannot stop before that. */
  @Override
  public void close() {
    gates.values().forEach(gate -> gate.opened.countDown());
    gates.clear();
  }

  private final class Gated extends ForwardingConsumer {

    private final LogConsumer store;

    Gated(LogConsumer store) {
      super(store);
      this.store = store;
    }

    @Override
    public void apply(IngestFrame frame, LogPosition position) {
      awaitGate();
      super.apply(frame, position);
    }

    @Override
    public void tick(int partition, long appliedOffset) {
      awaitGate();
      super.tick(partition, appliedOffset);
    }

    @Override
    public StoreSnapshot snapshot(FileLinks links) {
      return store.snapshot(links);
    }

    @Override
    public CompletableFuture<Void> replayedDeletions(String tenant) {
      return store.replayedDeletions(tenant);
    }

    private void awaitGate() {
      Gate gate = gates.get(name());
      if (gate != null) {
        gate.reached.countDown();
        Uninterruptibles.awaitUninterruptibly(gate.opened);
      }
    }
  }
}
