package io.heliograph.wire.zipkin;

import java.util.List;

/** Zipkin's kinds of spans, by their names in its JSON, with their numbers in OTLP. */
public enum ZipkinKind {
  /** Local, or not known. OTLP's INTERNAL. */
  NONE(1),
  CLIENT(3),
  SERVER(2),
  PRODUCER(4),
  CONSUMER(5);

  public static final List<ZipkinKind> ALL = List.of(values());

  private final int otlpNumber;

  ZipkinKind(int otlpNumber) {
    this.otlpNumber = otlpNumber;
  }

  /** The kind with a number in Zipkin's protobuf; {@link #NONE} if it is not known. */
  public static ZipkinKind ofNumber(long number) {
    return switch (Math.clamp(number, 0, Integer.MAX_VALUE)) {
      case 1 -> CLIENT;
      case 2 -> SERVER;
      case 3 -> PRODUCER;
      case 4 -> CONSUMER;
      default -> NONE;
    };
  }

  /** The kind with a number in OTLP; {@link #NONE} if it is neither a call nor a message. */
  public static ZipkinKind ofOtlp(int number) {
    return ALL.stream().filter(kind -> kind.otlpNumber == number).findFirst().orElse(NONE);
  }

  /**
   * Whether the span is the calling side, so that {@link ZipkinKeys#CALLED_SERVICE} names the
   * remote service.
   */
  public boolean isCaller() {
    return this == CLIENT || this == PRODUCER;
  }

  /** The number in OTLP. */
  public int otlpNumber() {
    return otlpNumber;
  }
}
