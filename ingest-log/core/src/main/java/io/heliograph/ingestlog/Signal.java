package io.heliograph.ingestlog;

import io.heliograph.base.shard.Route;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A type of telemetry. Code that treats signals differently uses a {@code switch} expression
 * without a default, so that the compiler reports it when a signal is added.
 */
public enum Signal {
  /** {@code ExportTraceServiceRequest}. */
  TRACES(1, "traces", Route.SPANS),
  /** {@code ExportLogsServiceRequest}. */
  LOGS(2, "logs", Route.LOGS),
  /** {@code ExportMetricsServiceRequest}. */
  METRICS(3, "metrics", Route.POINTS),
  /** Profiles from any protocol, in the format of docs/format/profile-request.md. */
  PROFILES(10, "profiles", Route.LOGS);

  private final int code;
  private final String label;
  private final Route route;

  Signal(int code, String label, Route route) {
    this.code = code;
    this.label = label;
    this.route = route;
  }

  /** The display name, such as {@code traces}; also the name of its store and directory. */
  public String label() {
    return label;
  }

  /** The periods of the shard map that assign its data to shards. */
  public Route route() {
    return route;
  }

  /** The signals that share a route. */
  public static Stream<Signal> on(Route route) {
    return Stream.of(values()).filter(signal -> signal.route == route);
  }

  /**
   * The signal of a {@link #label}.
   *
   * @throws IllegalArgumentException if no signal has it
   */
  public static Signal ofLabel(String label) {
    return valueOf(label.toUpperCase(Locale.ROOT));
  }

  /** The labels of all signals. */
  public static List<String> labels() {
    return Stream.of(values()).map(Signal::label).toList();
  }

  /** The code of this signal and of its {@link FrameKind}, on disk and on the wire. */
  public int code() {
    return code;
  }

  /**
   * The signal of a {@link #code}.
   *
   * @throws IllegalArgumentException if no signal has it
   */
  public static Signal ofCode(int code) {
    for (Signal signal : values()) {
      if (signal.code == code) {
        return signal;
      }
    }
    throw new IllegalArgumentException(
        "unknown signal code: "
            + code
            + " (expected: one of "
            + Stream.of(values()).map(Signal::code).toList()
            + ")");
  }
}
