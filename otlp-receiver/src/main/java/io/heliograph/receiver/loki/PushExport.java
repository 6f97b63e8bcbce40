package io.heliograph.receiver.loki;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.http.HttpExport;
import io.heliograph.receiver.http.HttpExport.Step;
import io.heliograph.receiver.http.HttpExport.Translation;
import io.heliograph.receiver.ingest.DroppedItems;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.receiver.loki.PartialPushes.Push;
import io.heliograph.receiver.translation.TextResponses;
import io.heliograph.wire.Slice;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One push. A retry of a partly accepted push gets the same response, and nothing is stored again.
 */
final class PushExport {

  private final String tenant;
  private final Translation translation;
  private final PartialPushes partialPushes;
  private DroppedItems omitted = DroppedItems.NOTHING;

  /** Set if lines of this push were dropped and it is not a retry. */
  private @Nullable Push partial;

  /**
   * @param partialPushes shared by all clients
   */
  PushExport(String tenant, Translation translation, PartialPushes partialPushes) {
    this.tenant = tenant;
    this.translation = translation;
    this.partialPushes = partialPushes;
  }

  /**
   * @param protocol the name that the ingest feed shows
   * @param decompression empty if the body is not compressed
   */
  HttpExport export(String protocol, List<Step> decompression) {
    return HttpExport.translated(
        Signal.LOGS, protocol, decompression, this::translate, this::toResponse);
  }

  private DroppedItems translate(Slice body, RequestBuffer target) throws IOException {
    DroppedItems before = partialPushes.find(tenant, body);
    if (before != null) {
      return before;
    }
    omitted = translation.translate(body, target);
    if (omitted.items() > 0) {
      partial = Push.of(tenant, body);
    }
    return omitted;
  }

  /** Remembers a partial push only once it is durable, because otherwise a retry must be stored. */
  private HttpResponse toResponse(IngestOutcome outcome) {
    Push push = partial;
    if (push != null && outcome instanceof IngestOutcome.Accepted) {
      partialPushes.add(push, omitted);
    }
    return TextResponses.of(outcome, HttpStatus.NO_CONTENT);
  }
}
