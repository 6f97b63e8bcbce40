package io.heliograph.tracestore.red;

/** Distinguishes the runs of a job from the other spans of the same kind. */
public enum SpanRole {
  /** Either of the others, in the result of a query that does not ask for roles. */
  UNKNOWN,
  /** An {@linkplain #isInternal internal} span without a parent. */
  RUN,
  /** Any other span. */
  OTHER;

  private static final int SERVER = 2;
  private static final int CONSUMER = 5;

  /** Whether an OTLP span kind is none of server, client, producer and consumer. */
  public static boolean isInternal(int kind) {
    return kind < SERVER || kind > CONSUMER;
  }
}
