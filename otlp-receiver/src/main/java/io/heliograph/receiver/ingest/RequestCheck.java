package io.heliograph.receiver.ingest;

import io.heliograph.base.profile.RequestOutline;
import io.heliograph.ingestlog.Signal;
import io.heliograph.wire.MalformedOtlpException;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.validation.ItemValidator;
import io.heliograph.wire.validation.Validation;
import java.util.HexFormat;

/**
 * The result of validating a request. Immutable.
 *
 * @param accepted the number of valid items
 * @param rejected the number of rejected items
 * @param message why items were rejected, or which fields valid items lose; empty if neither
 *     applies
 * @param untimely the valid points that the store will drop for their timestamps, or a warning
 *     about those of spans and log records
 */
record RequestCheck(long accepted, long rejected, String message, DroppedItems untimely) {

  /**
   * Field numbers of the path to a span's trace ID: resource_spans, scope_spans, spans, trace_id.
   */
  private static final int[] TRACE_ID_PATH = {1, 2, 2, 1};

  private static final int TRACE_ID_BYTES = 16;

  private static final ThreadLocal<ItemValidator> VALIDATOR =
      ThreadLocal.withInitial(ItemValidator::new);

  /**
   * Validates a request in full depth.
   *
   * @param pointTimes the timestamps that data points may have
   * @throws MalformedOtlpException when the bytes are not protobuf
   */
  static RequestCheck of(
      Signal signal, byte[] bytes, int length, PointTimes pointTimes, long receivedUnixNanos) {
    if (signal == Signal.PROFILES) {
      // The translation has rejected invalid profiles.
      long items = countItems(signal, bytes, 0, length);
      return new RequestCheck(
          items, 0, "", untimely(signal, bytes, length, pointTimes, receivedUnixNanos));
    }
    Validation validation = validate(signal, bytes, 0, length);
    return new RequestCheck(
        validation.accepted(),
        validation.rejected(),
        message(validation),
        validation.hasEarlyItem()
                || validation.hasPointOutside(
                    pointTimes.startUnixNanos(), pointTimes.endUnixNanos())
            ? untimely(signal, bytes, length, pointTimes, receivedUnixNanos)
            : DroppedItems.NOTHING);
  }

  /** Reads the request again, which only those with a suspicious timestamp need. */
  private static DroppedItems untimely(
      Signal signal, byte[] bytes, int length, PointTimes pointTimes, long receivedUnixNanos) {
    ItemValidator validator = validator(length);
    return switch (signal) {
      case TRACES -> WrongTimestamps.ofSpans(validator, bytes, length, receivedUnixNanos);
      case LOGS -> WrongTimestamps.ofLogRecords(validator, bytes, length, receivedUnixNanos);
      case METRICS -> UntimelyPoints.in(validator, bytes, length, pointTimes);
      case PROFILES -> WrongTimestamps.ofProfiles(bytes, length, receivedUnixNanos);
    };
  }

  /** The number of valid and invalid items in a request. */
  static long countItems(Signal signal, byte[] bytes, int offset, int length) {
    if (signal == Signal.PROFILES) {
      return RequestOutline.of(bytes, offset, length).items();
    }
    Validation validation = validate(signal, bytes, offset, length);
    return validation.accepted() + validation.rejected();
  }

  private static Validation validate(Signal signal, byte[] bytes, int offset, int length) {
    ItemValidator validator = validator(length);
    return switch (signal) {
      case TRACES -> validator.traces(bytes, offset, length);
      case LOGS -> validator.logs(bytes, offset, length);
      case METRICS -> validator.metrics(bytes, offset, length);
      case PROFILES -> throw new IllegalArgumentException("translated profiles are not OTLP");
    };
  }

  /** A reused validator refers to its last request, which must not keep a large one in memory. */
  private static ItemValidator validator(int length) {
    return length > 1 << 20 ? new ItemValidator() : VALIDATOR.get();
  }

  /** Returns this result with some valid items counted as rejected. */
  RequestCheck without(long items, String reason) {
    return new RequestCheck(accepted - items, rejected + items, join(message, reason), untimely);
  }

  /** Whether all items are valid and lose no fields. */
  boolean isFullyValid() {
    return message.isEmpty();
  }

  /**
   * The outcome once the accepted items are durable, including the items that translation dropped.
   */
  IngestOutcome.Accepted outcome(DroppedItems omitted) {
    long dropped = Math.min(accepted, untimely.items());
    return new IngestOutcome.Accepted(
        accepted - dropped,
        rejected + omitted.items() + dropped,
        join(join(omitted.message(), message), untimely.message()));
  }

  static String join(String first, String second) {
    return first.isEmpty() || second.isEmpty() ? first + second : first + "; " + second;
  }

  private static String message(Validation validation) {
    String rejections = validation.errorMessage();
    if (validation.lostIds() == 0) {
      return rejections;
    }
    String lost =
        validation.lostIds()
            + " trace or span IDs are zero or have the wrong length; the items were stored without them";
    return join(rejections, lost);
  }

  /** The trace ID of the request's first span, in hexadecimal; empty where there is none. */
  static String firstTraceId(byte[] bytes, int length) {
    WireCursor cursor = new WireCursor().reset(bytes, 0, length);
    int offset = 0;
    int size = 0;
    for (int field : TRACE_ID_PATH) {
      if (!seek(cursor, field)) {
        return "";
      }
      offset = cursor.offset();
      size = cursor.length();
      cursor.reset(bytes, offset, size);
    }
    return size == TRACE_ID_BYTES ? HexFormat.of().formatHex(bytes, offset, offset + size) : "";
  }

  private static boolean seek(WireCursor cursor, int field) {
    while (cursor.nextField()) {
      if (cursor.fieldNumber() == field) {
        return true;
      }
    }
    return false;
  }
}
