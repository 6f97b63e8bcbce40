package io.heliograph.cli.prometheus;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.Maps;
import io.heliograph.promql.syntax.LabelMatcher;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a history in steps of bounded size: by two-hour windows, oldest first, and within a window
 * by metric name. A window ends with its exemplars. The time order keeps the target's count of
 * series close to the source's, and copies the samples first that expire first.
 */
final class Steps {

  /** That of Prometheus's blocks, and of the target's cardinality limits. */
  static final long WINDOW_MILLIS = Duration.ofHours(2).toMillis();

  /** About 500,000 float samples. */
  static final long STEP_BYTES = 8 << 20;

  /** Prometheus looks up a list of up to 256 names, instead of testing every name. */
  private static final int NAMES_MAX = 200;

  /**
   * The work that remains.
   *
   * @param lastMetric in the first window, the metrics up to this name are done; empty for none
   */
  record Position(Period remaining, String lastMetric) {}

  /** The series that one step has read, and the position after it. */
  record Step(List<SourceSeries> series, Period period, boolean isOfExemplars, Position end) {}

  /**
   * @param names empty for the exemplars
   */
  private record Read(List<String> names, Period period, Position end) {}

  private final PrometheusHistory history;
  private final long stepBytes;
  private final Deque<Read> planned = new ArrayDeque<>();
  private Position position;

  Steps(PrometheusHistory history, long stepBytes, Position start) {
    this.history = history;
    this.stepBytes = stepBytes;
    this.position = start;
  }

  /** The position after the last step. */
  Position position() {
    return position;
  }

  Optional<Step> next() throws IOException, InterruptedException {
    if (position.remaining.lengthMillis() <= 0) {
      return Optional.empty();
    }
    if (planned.isEmpty()) {
      plan(position.remaining.head(WINDOW_MILLIS));
    }
    Read read = planned.remove();
    List<SourceSeries> series =
        read.names.isEmpty()
            ? history.exemplars(read.period)
            : history.samples(named(read.names), read.period);
    position = read.end;
    return Optional.of(new Step(series, read.period, read.names.isEmpty(), read.end));
  }

  private void plan(Period window) throws IOException, InterruptedException {
    String done = position.lastMetric;
    Map<String, Long> sizes =
        Maps.filterKeys(history.sizes(window), name -> done.isEmpty() || name.compareTo(done) > 0);
    List<String> names = new ArrayList<>();
    long bytes = 0;
    for (Map.Entry<String, Long> metric : sizes.entrySet()) {
      if (bytes + metric.getValue() > stepBytes || names.size() == NAMES_MAX) {
        plan(List.copyOf(names), bytes, window);
        names.clear();
        bytes = 0;
      }
      names.add(metric.getKey());
      bytes += metric.getValue();
    }
    plan(names, bytes, window);
    planned.add(new Read(List.of(), window, new Position(position.remaining.after(window), "")));
  }

  /** A metric that exceeds a step is read in several periods. */
  private void plan(List<String> names, long bytes, Period window) {
    Position before = planned.isEmpty() ? position : planned.getLast().end;
    for (Period period : window.split(Math.ceilDiv(bytes, stepBytes))) {
      boolean isLast = period.endMillis() == window.endMillis();
      planned.add(
          new Read(
              names, period, isLast ? new Position(position.remaining, names.getLast()) : before));
    }
  }

  /** Matches exactly these metrics. */
  static LabelMatcher named(Collection<String> names) {
    return oneOf(LabelMatcher.METRIC_NAME, names);
  }

  static LabelMatcher oneOf(String label, Collection<String> values) {
    return new LabelMatcher(
        label,
        LabelMatcher.Kind.REGEX,
        values.stream()
            .map(value -> value.replaceAll("[\\\\.+*?()|\\[\\]{}^$]", "\\\\$0"))
            .collect(joining("|")));
  }
}
