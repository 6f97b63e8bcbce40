package io.heliograph.ingestlog;

/**
 * The kind of a frame's content: telemetry, or a change that all stores must see in the same order.
 */
public enum FrameKind {
  /** An {@code ExportTraceServiceRequest}. */
  TRACES(1),
  /** An {@code ExportLogsServiceRequest}. */
  LOGS(2),
  /** An {@code ExportMetricsServiceRequest}. */
  METRICS(3),
  /** Carries only its receive time, so that time advances. Every consumer receives these. */
  TIME(4),
  /** Deletes rows of a tenant that came from earlier frames. See {@link DeletionPayload}. */
  DELETION(5),
  /** Writes or deletes a document. */
  DOCUMENT(6),
  /** Sets the number of lanes (indexing workers) for subsequent frames. */
  LANES(7),
  /** A cluster server reports its status, and claims, renews or releases the lease. */
  HEARTBEAT(8),
  /** Wraps another frame, which is valid only if its writer holds the lease at this offset. */
  FENCED(9);

  private final int code;

  FrameKind(int code) {
    this.code = code;
  }

  /** The kind of a signal's export requests. */
  public static FrameKind of(Signal signal) {
    return switch (signal) {
      case TRACES -> TRACES;
      case LOGS -> LOGS;
      case METRICS -> METRICS;
    };
  }

  /** Whether frames of this kind are OTLP export requests. */
  public boolean isExport() {
    return code <= METRICS.code;
  }

  /** The code of this kind on disk and on the wire; it never changes. */
  public int code() {
    return code;
  }

  /**
   * The kind of a {@link #code}.
   *
   * @throws IllegalArgumentException if no kind has it
   */
  public static FrameKind ofCode(int code) {
    return switch (code) {
      case 1 -> TRACES;
      case 2 -> LOGS;
      case 3 -> METRICS;
      case 4 -> TIME;
      case 5 -> DELETION;
      case 6 -> DOCUMENT;
      case 7 -> LANES;
      case 8 -> HEARTBEAT;
      case 9 -> FENCED;
      default ->
          throw new IllegalArgumentException("unknown frame kind: " + code + " (expected: 1 to 9)");
    };
  }
}
