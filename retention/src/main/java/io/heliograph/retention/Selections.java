package io.heliograph.retention;

import com.google.common.math.LongMath;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import io.heliograph.retention.Policy.Stage;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Selection;
import io.heliograph.storage.thinning.TraceSet;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Translates rules to the selections that the stores of spans and log records evaluate, for one
 * time range. TraceQL becomes a set of trace IDs. Confined to one thread.
 */
final class Selections {

  /** A stage as a store evaluates it: an item is removed if it is expired and not kept. */
  record Choice(Duration age, Selection expired, Selection kept) {}

  /** The tolerated distance between a log record and the start of a span of its trace. */
  private static final Duration REACH = Duration.ofMinutes(10);

  /** Bounds the search for earlier spans that are still running. */
  private static final Duration LONGEST_SPAN = Duration.ofDays(7);

  private final TimeRange range;
  private final Map<Rule, TraceSet> matches = new HashMap<>();

  private Selections(TimeRange range) {
    this.range = range;
  }

  /**
   * @param sources the shards on which the spans are, or the traces of the log records
   * @param isSample permits a shorter scan, which misses the log records and distant spans of long
   *     traces
   * @return a choice for each stage
   */
  static List<Choice> of(
      Shards shards,
      Call call,
      Collection<Integer> sources,
      RuleSignal signal,
      TimeRange range,
      List<Stage> stages,
      boolean isSample) {
    return of(
        scan -> {
          List<TraceMatches.Found> found =
              shards.on(call, sources, TraceMatches.FIND, _ -> scan).values();
          CompleteReads.require(call.shards().warnings(), List.of());
          return found;
        },
        signal,
        range,
        stages,
        isSample);
  }

  /** The same, with a function that runs the scans for traces. */
  static List<Choice> of(
      Function<TraceMatches.Request, List<TraceMatches.Found>> finder,
      RuleSignal signal,
      TimeRange range,
      List<Stage> stages,
      boolean isSample) {
    Selections selections = new Selections(range);
    List<Rule> rules = traceFilters(stages);
    if (!rules.isEmpty()) {
      selections
          .scans(signal, rules, isSample)
          .forEach(scan -> selections.match(scan, finder.apply(scan)));
    }
    return stages.stream().map(selections::choice).toList();
  }

  /** The rules for which traces must be scanned. */
  static List<Rule> traceFilters(List<Stage> stages) {
    return stages.stream()
        .flatMap(stage -> Stream.concat(stage.kept().stream(), stage.expired().stream()))
        .filter(rule -> rule.signal() == RuleSignal.TRACES && !rule.filter().isEmpty())
        .distinct()
        .toList();
  }

  /** A record is written during a span, which has started shortly before or is long. */
  private List<TraceMatches.Request> scans(RuleSignal signal, List<Rule> rules, boolean isSample) {
    if (signal == RuleSignal.TRACES) {
      return List.of(new TraceMatches.Request(range, Filter.ALL, rules, isSample));
    }
    long reach = (isSample ? TraceMatches.SAMPLE_REACH : REACH).toNanos();
    long start = LongMath.saturatedSubtract(range.startUnixNanos(), reach);
    long end = LongMath.saturatedAdd(range.endUnixNanos(), reach);
    long earliest = LongMath.saturatedSubtract(start, LONGEST_SPAN.toNanos());
    Filter isLong =
        Filter.compare(
            Field.intrinsic("duration"), Filter.Comparison.GREATER_OR_EQUAL, Value.of(reach));
    var near = new TraceMatches.Request(new TimeRange(start, end), Filter.ALL, rules, isSample);
    var earlier = new TraceMatches.Request(new TimeRange(earliest, start), isLong, rules, false);
    return isSample ? List.of(near) : List.of(near, earlier);
  }

  private void match(TraceMatches.Request scan, List<TraceMatches.Found> parts) {
    for (TraceMatches.Found found : parts) {
      for (int i = 0; i < scan.rules().size(); i++) {
        matches.merge(
            scan.rules().get(i),
            found.traces().get(i),
            (some, others) -> TraceMatches.union(Stream.of(some, others)));
      }
    }
  }

  private Choice choice(Stage stage) {
    return new Choice(
        stage.age(),
        stage.removesUnmatched() ? Selection.ALL : selection(stage.expired()),
        selection(stage.kept()));
  }

  private Selection selection(List<Rule> rules) {
    return new Selection(
        TraceMatches.union(rules.stream().map(rule -> matches.getOrDefault(rule, TraceSet.EMPTY))),
        rules.stream()
            .filter(rule -> rule.signal() == RuleSignal.TRACES && rule.filter().isEmpty())
            .mapToDouble(Rule::sampleRate)
            .max()
            .orElse(0),
        rules.stream()
            .filter(rule -> rule.signal() == RuleSignal.LOGS)
            .map(rule -> new Selection.Records(LogRuleFilters.of(rule.filter()), rule.sampleRate()))
            .toList());
  }
}
