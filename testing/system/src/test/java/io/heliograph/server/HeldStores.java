package io.heliograph.server;

import io.heliograph.base.log.LogPosition;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.ingestlog.ForwardingConsumer;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;

/** Stores that consume no log frames until released. Thread-safe. */
final class HeldStores implements UnaryOperator<List<LogConsumer>>, AutoCloseable {

  private final CountDownLatch documents = new CountDownLatch(1);
  private final CountDownLatch telemetry = new CountDownLatch(1);

  @Override
  public List<LogConsumer> apply(List<LogConsumer> stores) {
    return stores.stream().<LogConsumer>map(Held::new).toList();
  }

  void releaseDocuments() {
    documents.countDown();
  }

  void release() {
    documents.countDown();
    telemetry.countDown();
  }

  /** A server could not stop otherwise. */
  @Override
  public void close() {
    release();
  }

  private final class Held extends ForwardingConsumer {

    Held(LogConsumer store) {
      super(store);
    }

    @Override
    public void apply(IngestFrame frame, LogPosition position) {
      try {
        (name().equals(DocumentStore.NAME) ? documents : telemetry).await();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
      super.apply(frame, position);
    }
  }
}
