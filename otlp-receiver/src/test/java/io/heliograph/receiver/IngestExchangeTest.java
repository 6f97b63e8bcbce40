package io.heliograph.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.http.HttpExport;
import io.heliograph.receiver.http.IngestExchange;
import io.heliograph.receiver.ingest.InFlightBytes;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.receiver.ingest.IngestPolicy;
import io.heliograph.receiver.ingest.Ingestion;
import io.heliograph.receiver.ingest.RequestLimits;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

final class IngestExchangeTest {

  private static final int MAX_BYTES = 1 << 10;

  private final InFlightBytes inFlight = new InFlightBytes(1 << 20);
  private final Ingestion ingestion =
      new Ingestion(
          new RecordingLog(),
          new RequestLimits(MAX_BYTES, Duration.ofMinutes(1)),
          inFlight,
          IngestPolicy.NONE,
          _ -> {},
          InstantSource.system());

  @Test
  void step_thatFailsUnexpectedly_asksForARetry_andReleasesItsMemory() throws InterruptedException {
    List<IngestOutcome> outcomes = new ArrayList<>();
    HttpExport export =
        HttpExport.translated(
            Signal.LOGS,
            "http",
            List.of(),
            (body, target) -> {
              target.append(body.array(), body.offset(), body.length());
              throw new UnsatisfiedLinkError("no codec");
            },
            outcome -> {
              outcomes.add(outcome);
              return HttpResponse.of(503);
            });
    HttpRequest request = HttpRequest.of(HttpMethod.POST, "/", MediaType.PLAIN_TEXT, "body");
    BlockingQueue<Runnable> work = new LinkedBlockingQueue<>();

    new IngestExchange(
            ServiceRequestContext.of(request), request, "shop", export, ingestion, work::add)
        .start();

    assertThatThrownBy(work.take()::run).hasMessage("no codec");
    assertThat(outcomes).singleElement().isInstanceOf(IngestOutcome.Rejected.class);
    assertThat(inFlight.reservedBytes()).isZero();
  }
}
