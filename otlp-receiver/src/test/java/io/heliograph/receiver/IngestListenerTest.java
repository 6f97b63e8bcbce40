package io.heliograph.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.ingest.InFlightBytes;
import io.heliograph.receiver.ingest.IngestListener;
import io.heliograph.receiver.ingest.IngestPolicy;
import io.heliograph.receiver.ingest.IngestRequest;
import io.heliograph.receiver.ingest.Ingestion;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.receiver.ingest.RequestLimits;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The listener counts a request before the client gets the response. */
class IngestListenerTest {

  private static final int MAX_BYTES = 1 << 10;

  private final List<String> notified = new ArrayList<>();

  @Test
  void listener_isNotified_beforeTheClient() {
    ingestEmptyRequest(_ -> notified.add("listener"));

    assertThat(notified).containsExactly("listener", "client");
  }

  @Test
  void listener_thatThrows_leavesNoClientWaiting() {
    assertThatThrownBy(() ->
            ingestEmptyRequest(_ -> {
              throw new IllegalStateException("a bug");
            }))
        .hasMessage("a bug");

    assertThat(notified).containsExactly("client");
  }

  private void ingestEmptyRequest(IngestListener listener) {
    InFlightBytes inFlight = new InFlightBytes(MAX_BYTES);
    Ingestion ingestion =
        new Ingestion(
            new RecordingLog(),
            new RequestLimits(MAX_BYTES, Duration.ofMinutes(1)),
            inFlight,
            IngestPolicy.NONE,
            listener,
            InstantSource.system());
    ingestion.ingest(
        new IngestRequest(
            Signal.LOGS,
            "shop",
            ServiceScope.ALL,
            new RequestBuffer(inFlight, MAX_BYTES),
            "peer",
            "http"),
        _ -> notified.add("client"));
  }
}
