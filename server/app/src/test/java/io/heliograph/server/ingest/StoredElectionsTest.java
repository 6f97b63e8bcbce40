package io.heliograph.server.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.heliograph.base.log.LogPosition;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.receiver.ha.Election;
import io.heliograph.receiver.ha.ScrapeTimes;
import io.heliograph.receiver.ingest.RetryLaterException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredElectionsTest {

  private static final int PAIRS = 300;
  private static final String REJECTED = "pair-7";

  /** The log responds only once it has this many writes, as if they shared a round trip. */
  private final CountDownLatch inFlight = new CountDownLatch(100);

  private long offset;

  @Test
  void hundredsOfElections_shareRoundTrips_andOneFailureStopsNoOther(@TempDir Path directory)
      throws RetryLaterException {
    try (DocumentStore store = DocumentStore.open(directory, () -> 0)) {
      StoredElections elections =
          new StoredElections(
              store, (tenant, change, id) -> append(store, tenant, change, id), () -> true);
      Election elected = new Election("a", ScrapeTimes.NONE, ScrapeTimes.NONE, 1);
      Map<String, UnaryOperator<Election>> changes = new HashMap<>();
      for (int pair = 0; pair < PAIRS; pair++) {
        changes.put("pair-" + pair, _ -> elected);
      }

      assertThatThrownBy(() -> elections.updateAll(changes))
          .isInstanceOf(RetryLaterException.class)
          .hasMessageStartingWith("1 writes failed");

      for (String name : changes.keySet()) {
        assertThat(elections.read(name)).isEqualTo(name.equals(REJECTED) ? Election.NONE : elected);
      }
    }
  }

  private ChangeResult append(DocumentStore store, String tenant, DocumentChange change, UUID id)
      throws InterruptedException {
    inFlight.countDown();
    if (!inFlight.await(20, TimeUnit.SECONDS) || change.key().name().equals(REJECTED)) {
      throw Status.UNAVAILABLE.asRuntimeException();
    }
    CompletableFuture<ChangeResult> result = store.outcomes().await(id);
    synchronized (this) {
      store.consumer().apply(change.toFrame(tenant, 1, id), new LogPosition(0, offset++));
    }
    return result.join();
  }
}
