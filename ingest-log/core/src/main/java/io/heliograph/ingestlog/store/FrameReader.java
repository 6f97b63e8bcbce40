package io.heliograph.ingestlog.store;

import com.google.common.util.concurrent.AtomicLongMap;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.storage.LogPosition;
import io.heliograph.wire.MalformedOtlpException;
import io.heliograph.wire.validation.ItemValidator;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows a store the items of its frames: the items that the receiver counted as accepted, by the
 * same validator. docs/format/ingest-log.md says which there are in a frame that can't be read.
 *
 * <p>Such a frame is counted, and the store goes on behind it: stopped, it would come to the same
 * frame at each start. Thread-safe.
 */
public final class FrameReader {

  private static final Logger LOG = LoggerFactory.getLogger(FrameReader.class);

  /** The validator's method for the store's signal, such as {@code ItemValidator::traces}. */
  @FunctionalInterface
  public interface Items<V> {

    /** Shows the valid items of a request to {@code visitor}. */
    void show(ItemValidator validator, byte[] payload, int offset, int length, V visitor);
  }

  private static final ThreadLocal<ItemValidator> VALIDATORS =
      ThreadLocal.withInitial(ItemValidator::new);

  private final AtomicLongMap<String> leftOut = AtomicLongMap.create();

  /** Shows the frame's items to {@code visitor}, in order and each once. */
  public <V> void read(IngestFrame frame, LogPosition position, Items<V> items, V visitor) {
    if (!frame.isOtlp()) {
      leaveOut("unknown_format", frame, position, "payload format " + frame.formatVersion());
      return;
    }
    try {
      items.show(
          VALIDATORS.get().trusting(frame.isValidOtlp()),
          frame.payload(),
          frame.payloadOffset(),
          frame.payloadLength(),
          visitor);
    } catch (MalformedOtlpException e) {
      leaveOut("malformed", frame, position, e.toString());
    }
  }

  /** Counts a frame that is left out because the store has as many tenants as it may have. */
  public void refuseTenant(IngestFrame frame, LogPosition position) {
    leaveOut("tenant_limit", frame, position, "too many tenants");
  }

  /** Counts a frame that asks for a change in a way that only another version knows. */
  void refuseChange(IngestFrame frame, LogPosition position, Exception reason) {
    leaveOut("unknown_format", frame, position, reason.toString());
  }

  /** Logs the first, second, fourth, eighth and so on: there may be a whole log of such frames. */
  private void leaveOut(String reason, IngestFrame frame, LogPosition position, String detail) {
    long count = leftOut.incrementAndGet(reason);
    if (Long.bitCount(count) == 1) {
      LOG.error("frame left out, number {}: {} at {}: {}", count, frame, position, detail);
    }
  }

  /** Frames that were left out, wholly or in part, by reason. Any thread. */
  public Map<String, Long> leftOut() {
    return Map.copyOf(leftOut.asMap());
  }
}
