package io.heliograph.alerting.evaluation;

import io.heliograph.alerting.query.RuleMemory;
import io.heliograph.alerting.query.VectorSample;
import io.heliograph.promql.series.Labels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Decides how many of a rule's results fit into its memory. Confined to the group's thread.
 *
 * <p>Example: a rule returns 200,000 series, and has room for 25,000 alerts. It fires for that
 * many, and reports the rest as omitted. An alert that exists always continues, because dropping it
 * would look like a recovery.
 *
 * <p>The size of an alert includes its copies outside the rule: its series, its episode for the
 * incidents, and the last notification of each receiver.
 */
final class RuleRoom {
  /** A rule without results, with its thread and its status. */
  private static final long RULE_BYTES = 4_000;

  private static final long ALERT_BYTES = 2_500;
  private static final long NOTIFICATION_BYTES = 1_000;
  private static final long SERIES_BYTES = 300;

  /** A label or annotation in one map, without its text. */
  private static final long PAIR_BYTES = 80;

  /** The rule, the episode and the stored incident each have their own strings. */
  private static final int TEXT_COPIES = 3;

  /** A rule without alerts can always have one of this size. */
  private static final long GUARANTEED_BYTES = 16_000;

  /** The series of a recording rule do not fit. */
  static final class FullException extends RuntimeException {
    private static final long serialVersionUID = 1;

    FullException(int series) {
      super("its %d series do not fit into the memory of rules".formatted(series));
    }
  }

  /**
   * @param omitted the number of results without an alert
   */
  record Admitted(List<Alert> alerts, int omitted) {}

  private final RuleMemory memory;
  private final AlertListener listener;

  RuleRoom(RuleMemory memory, AlertListener listener) {
    this.memory = memory;
    this.listener = listener;
    memory.use(RULE_BYTES);
  }

  /**
   * Turns results into alerts while these fit.
   *
   * @param known the rule's alerts so far
   * @param labels the labels of a result's alert
   * @param complete a result's alert with its annotations, which can take long to expand
   */
  <T> Admitted admit(
      List<Alert> known,
      List<T> results,
      Function<T, Labels> labels,
      BiFunction<T, Labels, Alert> complete) {
    Map<Labels, Alert> byLabels = HashMap.newHashMap(known.size());
    known.forEach(alert -> byLabels.put(alert.labels(), alert));
    long bytes = use(known);
    List<Alert> admitted = new ArrayList<>();
    boolean isFull = false;
    for (T result : results) {
      Labels identity = labels.apply(result);
      Alert earlier = byLabels.get(identity);
      if (earlier == null && isFull) {
        continue;
      }
      Alert alert = complete.apply(result, identity);
      boolean isUnchanged = earlier != null && earlier.annotations().equals(alert.annotations());
      long growth = isUnchanged ? 0 : sizeBytes(alert) - (earlier == null ? 0 : sizeBytes(earlier));
      if (bytes == RULE_BYTES && growth <= GUARANTEED_BYTES) {
        memory.use(bytes + growth);
      }
      if (growth == 0 || memory.tryUse(bytes + growth)) {
        bytes += growth;
        admitted.add(alert);
      } else if (earlier != null) {
        admitted.add(
            new Alert(
                identity, earlier.annotations(), alert.value(), alert.activeAt(), alert.phase()));
      } else {
        isFull = true;
      }
    }
    return new Admitted(admitted, results.size() - admitted.size());
  }

  /** Counts alerts that exist, and returns the size of the rule. */
  long use(List<Alert> alerts) {
    long bytes = RULE_BYTES + alerts.stream().mapToLong(this::sizeBytes).sum();
    memory.use(bytes);
    return bytes;
  }

  private long sizeBytes(Alert alert) {
    long pairs = PAIR_BYTES * (alert.labels().size() + alert.annotations().size());
    long text = alert.labels().textLength() + textLength(alert.annotations());
    return ALERT_BYTES
        + TEXT_COPIES * (pairs + Character.BYTES * text)
        + listener.receiverCount(alert.labels()) * (NOTIFICATION_BYTES + pairs);
  }

  private static long textLength(Map<String, String> pairs) {
    return pairs.entrySet().stream()
        .mapToLong(one -> one.getKey().length() + one.getValue().length())
        .sum();
  }

  /**
   * Reserves the series of a recording rule. A part of them would make sums wrong.
   *
   * @throws FullException if they do not all fit
   */
  void reserve(List<VectorSample> series) {
    long bytes =
        series.stream()
            .map(VectorSample::labels)
            .mapToLong(labels -> SERIES_BYTES + labels.sizeBytes() + labels.textLength())
            .sum();
    if (bytes <= GUARANTEED_BYTES) {
      memory.use(RULE_BYTES + bytes);
    } else if (!memory.tryUse(RULE_BYTES + bytes)) {
      throw new FullException(series.size());
    }
  }

  void release() {
    memory.use(0);
  }
}
