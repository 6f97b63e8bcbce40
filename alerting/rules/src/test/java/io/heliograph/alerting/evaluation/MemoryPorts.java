package io.heliograph.alerting.evaluation;

import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.alerting.query.VectorSample;
import io.heliograph.alerting.rulefile.RuleFile;
import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.MemorySeries;
import io.heliograph.promql.series.SeriesText;
import io.heliograph.promql.series.SeriesText.Value;
import io.heliograph.promql.series.Staleness;
import io.heliograph.testkit.VirtualClock;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Rule ports backed by in-memory series. They record their output. */
public final class MemoryPorts implements ResultWriter {

  public static final RuleSettings SETTINGS =
      RuleSettings.of(Map.of("region", "eu"), URI.create("http://localhost:4319"));

  public final VirtualClock clock = new VirtualClock(Instant.EPOCH);
  public final List<RuleAlerts> notified = new ArrayList<>();
  private final MemorySeries series = new MemorySeries();

  /** Samples that are written but not yet queryable. */
  private final List<RuleSample> pending = new ArrayList<>();

  /** The reason that writes fail; empty while they succeed. */
  private Optional<String> rejection = Optional.empty();

  public RulePorts ports() {
    return new RulePorts(
        SeriesAccess.of(series),
        this,
        () -> timeout -> apply(),
        result ->
            Optional.of(result).filter(one -> !one.alerts().isEmpty()).ifPresent(notified::add),
        clock);
  }

  /** Parses the groups in a rule file's text. */
  public static List<RuleGroup> groups(String text) {
    return RuleFile.parse(
        "rules.yml", text, new RuleFile.Options(Duration.ofMinutes(1), false), _ -> {});
  }

  /** Puts a series with a sample at each minute. */
  public void put(String text) {
    SeriesText parsed = SeriesText.parse(text);
    for (int minute = 0; minute < parsed.values().size(); minute++) {
      long time = minute * 60_000L;
      parsed.values().get(minute).ifPresent(value -> series.put(parsed.labels(), time, value, 0));
    }
  }

  void reject(String reason) {
    rejection = Optional.of(reason);
  }

  void accept() {
    rejection = Optional.empty();
  }

  @Override
  public Optional<String> defect(RuleSample sample) {
    return Optional.empty();
  }

  @Override
  public Optional<String> write(List<RuleSample> samples) {
    if (rejection.isEmpty()) {
      pending.addAll(samples);
    }
    return rejection;
  }

  /** Makes all written samples queryable. */
  public boolean apply() {
    for (RuleSample sample : pending) {
      if (sample.value() instanceof VectorSample.Value.FloatValue(double number)) {
        series.put(sample.labels(), sample.unixMillis(), new Value.FloatValue(number), 0);
      }
    }
    pending.clear();
    return true;
  }

  /** A series' value at a minute: a number, {@code end}, or {@code -} for no sample. */
  public String at(String labels, double minute) {
    apply();
    Labels found = SeriesText.labels(labels);
    return series
        .valueAt(found, Math.round(minute * 60_000))
        .map(value -> ((Value.FloatValue) value).value())
        .map(number -> Staleness.isMarker(number) ? "end" : number.toString())
        .orElse("-");
  }
}
