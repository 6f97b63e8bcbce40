package io.heliograph.cli.prometheus;

import io.heliograph.cli.prometheus.Steps.Position;
import io.heliograph.cli.prometheus.Steps.Step;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.transfer.ImportSource;
import io.heliograph.cli.transfer.TransferException;
import io.heliograph.promql.series.Labels;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A running Prometheus as the source of an import. Series and time identify a sample, so sending
 * one again is harmless. {@link LiveOverlap} handles the series that the target also gets in other
 * ways.
 */
final class PrometheusSource implements ImportSource {

  /** The import's start and end, the start of the remaining period, and the last metric done. */
  private static final Pattern POSITION =
      Pattern.compile("(\\d{1,13}) (\\d{1,13}) (\\d{1,13}) (.*)", Pattern.DOTALL);

  /** The lengths in windows by which the search for the first sample advances. */
  private static final List<Integer> STRIDES = List.of(8192, 512, 32, 1);

  private static final long NOTICE_INTERVAL_MILLIS = 30_000;
  private static final int LIMIT_WARNINGS_MAX = 10;

  /**
   * The data to import.
   *
   * @param identity the options that select it, as typed
   * @param stepBytes see {@link Steps#STEP_BYTES}
   */
  record Selection(String identity, Period period, long stepBytes, boolean skipsOverlap) {}

  private final Selection selection;
  private final PrometheusHistory history;
  private final TargetItems target;
  private final InstantSource clock;
  private final Consumer<String> notices;
  private final RecentItems recent = new RecentItems();
  private final Queue<Batch> batches = new ArrayDeque<>();
  private Map<String, byte[]> metadata = Map.of();
  private Period period;
  private Steps steps;
  private boolean isResumed;

  PrometheusSource(
      Selection selection,
      PrometheusHistory history,
      TargetItems target,
      InstantSource clock,
      Consumer<String> notices) {
    this.selection = selection;
    this.history = history;
    this.target = target;
    this.clock = clock;
    this.notices = notices;
    this.period = selection.period;
    this.steps = stepsFrom(new Position(period, ""));
  }

  private Steps stepsFrom(Position start) {
    return new Steps(history, selection.stepBytes, start);
  }

  @Override
  public String identity() {
    return selection.identity;
  }

  @Override
  public String noun() {
    return "sample";
  }

  @Override
  public String start(String position) throws IOException, InterruptedException {
    metadata = history.metadata();
    history.readConfiguration(notices);
    Matcher saved = POSITION.matcher(position);
    isResumed = saved.matches();
    if (isResumed) {
      period = new Period(Long.parseLong(saved.group(1)), Long.parseLong(saved.group(2)));
      Period remaining = new Period(Long.parseLong(saved.group(3)), period.endMillis());
      steps = stepsFrom(new Position(remaining, saved.group(4)));
    } else if (position.isEmpty()) {
      period = fromFirstSample(selection.period);
      steps = stepsFrom(new Position(period, ""));
    } else {
      throw new TransferException(
          "the state file has an invalid position; delete it to start over");
    }
    notices.accept("importing " + period + " from " + history);
    return text(steps.position());
  }

  private Period fromFirstSample(Period whole) throws IOException, InterruptedException {
    Period rest = whole;
    for (int stride : STRIDES) {
      while (!history.hasSamples(rest.head(stride * Steps.WINDOW_MILLIS))) {
        rest = rest.after(rest.head(stride * Steps.WINDOW_MILLIS));
        if (rest.lengthMillis() == 0) {
          throw new TransferException(
              history + " has no matching samples; check --match, --since and --until");
        }
      }
    }
    return rest;
  }

  private String text(Position position) {
    return period.startMillis()
        + " "
        + period.endMillis()
        + " "
        + position.remaining().startMillis()
        + " "
        + position.lastMetric();
  }

  @Override
  public Optional<Batch> next() throws IOException, InterruptedException {
    while (batches.isEmpty()) {
      Position before = steps.position();
      long nowMillis = clock.millis();
      Optional<Step> step = steps.next();
      if (step.isEmpty()) {
        return Optional.empty();
      }
      // After a resume, the recent items of the earlier run are unknown, so all are compared.
      if (!isResumed) {
        recent.add(step.get(), nowMillis);
      }
      addBatches(step.get(), before);
    }
    return Optional.of(batches.remove());
  }

  private void addBatches(Step step, Position before) throws IOException, InterruptedException {
    List<SourceSeries> series = step.series();
    if (mayOverlap(step)) {
      Labels external = history.externalLabels();
      series =
          series.stream()
              .map(new LiveOverlap(step, target.of(step, external), external)::missing)
              .toList();
    }
    List<WriteRequests.Request> requests = WriteRequests.of(series, metadata);
    for (int i = 0; i < requests.size(); i++) {
      Position end = i == requests.size() - 1 ? step.end() : before;
      WriteRequests.Request request = requests.get(i);
      batches.add(
          new Batch(
              WriteRequests.PATH,
              WriteRequests.HEADERS,
              request.body(),
              request.items(),
              text(end),
              progress(end)));
    }
  }

  private boolean mayOverlap(Step step) {
    return selection.skipsOverlap && !step.isOfExemplars() && !step.series().isEmpty();
  }

  private double progress(Position position) {
    return 1 - (double) position.remaining().lengthMillis() / period.lengthMillis();
  }

  /** Reads the source again, so that this also finds samples that the import did not send. */
  @Override
  public List<Count> compare() throws IOException, InterruptedException {
    Comparison comparison = new Comparison(recent);
    Steps all = stepsFrom(new Position(period, ""));
    long skipped = 0;
    Labels example = Labels.EMPTY;
    long noticeMillis = clock.millis();
    for (Optional<Step> next = all.next(); next.isPresent(); next = all.next()) {
      Step step = next.get();
      if (!step.series().isEmpty()) {
        var stored = target.of(step, history.externalLabels());
        LiveOverlap overlap = new LiveOverlap(step, stored, history.externalLabels());
        for (SourceSeries series : step.series()) {
          SourceSeries expected = mayOverlap(step) ? overlap.expected(series) : series;
          comparison.add(List.of(expected), stored);
          if (expected.items().size() < series.items().size()) {
            skipped += series.items().size() - expected.items().size();
            example = series.labels();
          }
        }
      }
      if (clock.millis() - noticeMillis >= NOTICE_INTERVAL_MILLIS) {
        noticeMillis = clock.millis();
        notices.accept("comparing: " + (int) (100 * progress(step.end())) + "%");
      }
    }
    if (skipped > 0) {
      notices.accept(
          "skipped %s at times when the target has their series from another exporter, such as %s; if that is other data, import again with --append"
              .formatted(Formats.count(skipped, noun()), example));
    }
    target.limitWarnings().stream().limit(LIMIT_WARNINGS_MAX).forEach(notices);
    return comparison.counts();
  }
}
