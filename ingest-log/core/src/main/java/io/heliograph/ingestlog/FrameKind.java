package io.heliograph.ingestlog;

/** The kind of a frame's content: received data, or a change that all stores must see alike. */
public enum FrameKind {
  /** An {@code ExportTraceServiceRequest}. */
  TRACES(1),
  /** An {@code ExportLogsServiceRequest}. */
  LOGS(2),
  /** An {@code ExportMetricsServiceRequest}. */
  METRICS(3),
  /** Only that time has passed: its received time. Every consumer is given these. */
  TIME(4),
  /** Rows of a tenant are to be deleted, of all frames before this one. */
  DELETION(5),
  /** A document is put or deleted. */
  DOCUMENT(6),
  /** To how many lanes the frames behind it are dealt. */
  LANES(7),
  /** A server of several tells how it is, and claims, renews or gives up the lease. */
  HEARTBEAT(8),
  /** Another frame, which counts only if its writer still has the lease at this offset. */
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

  /** The number that stands for this kind on disk and on the wire; it never changes. */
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
      default -> throw new IllegalArgumentException("frame kind: " + code + " (expected: 1 to 9)");
    };
  }
}
