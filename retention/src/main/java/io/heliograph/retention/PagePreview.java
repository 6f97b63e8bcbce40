package io.heliograph.retention;

import io.grpc.StatusRuntimeException;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import io.heliograph.retention.PageSamples.Cell;
import io.heliograph.retention.PageSamples.Change;
import io.heliograph.retention.PageSamples.Sampled;
import io.heliograph.retention.Policy.Stage;
import io.heliograph.retention.Preview.Amount;
import io.heliograph.retention.Selections.Choice;
import io.heliograph.storage.budget.Attempt;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Estimates the effect of rules on spans or log records. It evaluates the planner's selections on
 * all items of a small range, and on the stored sample of a large one.
 *
 * <p>Time windows are sampled instead in three cases. Up to 16 million items, they have many more
 * items than the stored sample. Log records that follow a filter for traces need those traces, but
 * the two stored samples are independent. And a shard may lack the sample, or be too slow to read
 * it; as many windows are then read as the time allows. Confined to the thread of its call.
 */
final class PagePreview {

  static final int WINDOWS = 24;

  /** The number of items to examine, which takes a few seconds. */
  static final long ITEMS = 500_000;

  /** The stored sample has about one in 64 items, so it has half of the wanted ones from here. */
  private static final int STORED_FACTOR = 32;

  /** Coprime to the number of windows, so that the first ones are spread over the range too. */
  private static final int WINDOW_STRIDE = 7;

  /** A preview has up to four estimates of pages. Each may use this part of the remaining time. */
  private static final int TIME_PARTS = 6;

  /** The windows with items that are examined however long they take. */
  private static final int WINDOWS_MIN = 3;

  /**
   * If none of n items has a property, its share is below this divided by n, with 95% confidence.
   */
  private static final double UNSEEN_95 = 3;

  private final Shards shards;
  private final Call call;
  private final long nowUnixNanos;
  private final long items;

  /**
   * @param items see {@link #ITEMS}
   */
  PagePreview(Shards shards, Call call, long nowUnixNanos, long items) {
    this.shards = shards;
    this.call = call;
    this.nowUnixNanos = nowUnixNanos;
    this.items = items;
  }

  Preview.Effect estimate(Policy before, Policy after, Volume volume) {
    Change change = new Change(before, after, volume.stored(), nowUnixNanos, items);
    List<Stage> stages = change.stages();
    if (stages.isEmpty() && before.longest().equals(after.longest())) {
      double byteDays = volume.sizeBytes() * (after.longest().toNanos() / Preview.DAY_NANOS);
      return new Preview.Effect(
          Amount.NONE, Amount.NONE, Amount.NONE, byteDays, byteDays, 1, false);
    }
    if (after.signal() == RuleSignal.LOGS && !Selections.traceFilters(stages).isEmpty()) {
      long spans = Volume.of(shards, call, RuleSignal.TRACES, volume.stored()).items();
      return ofWindows(change, volume, volume.items() + spans);
    }
    return (volume.items() > STORED_FACTOR * items
            ? ofStoredSample(change, volume)
            : Optional.<Preview.Effect>empty())
        .orElseGet(() -> ofWindows(change, volume, volume.items()));
  }

  /** Empty if a shard takes too long. */
  private Optional<Preview.Effect> ofStoredSample(Change change, Volume volume) {
    Attempt attempt = new Attempt(call.budget().timeLeft().dividedBy(TIME_PARTS), false);
    try {
      return attempt
          .run(call.budget(), () -> shards.all(call, PageSamples.SAMPLE, change))
          .map(found -> Estimator.ofStored(found.values(), volume).effect());
    } catch (StatusRuntimeException e) {
      // Any other cause than the end of the attempt fails the read of the windows too.
      return Optional.empty();
    }
  }

  /**
   * @param scanned the items that all windows together would have
   */
  private Preview.Effect ofWindows(Change change, Volume volume, long scanned) {
    List<TimeRange> windows = windows(volume.stored(), (double) items / scanned);
    List<List<Cell>> sample = new ArrayList<>();
    Duration stopAt = call.budget().timeLeft().dividedBy(TIME_PARTS).multipliedBy(TIME_PARTS - 1);
    for (TimeRange window : windows) {
      if (sample.stream().filter(cells -> !cells.isEmpty()).count() >= WINDOWS_MIN
          && call.budget().timeLeft().compareTo(stopAt) < 0) {
        break;
      }
      List<Choice> choices =
          Selections.of(
              shards,
              call,
              shards.numbers(),
              change.after().signal(),
              window,
              change.stages(),
              windows.size() > 1);
      PageSamples.Request request = change.request(window, choices);
      sample.add(
          shards.all(call, PageSamples.MEASURE, request).values().stream()
              .flatMap(found -> found.cells().stream())
              .toList());
    }
    return new Estimator(sample, volume).effect();
  }

  /**
   * The windows that cover a share of a range. Random offsets avoid aliasing with periodic jobs.
   */
  static List<TimeRange> windows(TimeRange range, double share) {
    long step = (range.endUnixNanos() - range.startUnixNanos()) / WINDOWS;
    long width = (long) Math.ceil(step * share);
    if (width >= step) {
      return List.of(range);
    }
    SplittableRandom random = new SplittableRandom(WINDOWS);
    return LongStream.range(0, WINDOWS)
        .map(i -> i * WINDOW_STRIDE % WINDOWS)
        .map(i -> range.startUnixNanos() + i * step + random.nextLong(step - width))
        .mapToObj(start -> new TimeRange(start, start + width))
        .toList();
  }

  /** Scales the shares in a sample to the known totals: a ratio estimator for a cluster sample. */
  static final class Estimator {

    private final List<List<Cell>> windows;
    private final Volume volume;
    private final double rows;
    private final double meanBytes;

    /** Empty for time windows, whose cells have no weights. */
    private final Optional<Sampled> stored;

    Estimator(List<List<Cell>> windows, Volume volume) {
      this(windows, volume, Optional.empty());
    }

    /** The groups of a stored sample take the place of the windows. */
    static Estimator ofStored(List<Sampled> shards, Volume volume) {
      List<List<Cell>> groups =
          IntStream.range(0, PageSamples.GROUPS)
              .mapToObj(group ->
                  shards.stream().flatMap(it -> it.groups().get(group).cells().stream()).toList())
              .toList();
      long rows = shards.stream().mapToLong(Sampled::rows).sum();
      long weightMax = shards.stream().mapToLong(Sampled::weightMax).max().orElse(1);
      return new Estimator(groups, volume, Optional.of(new Sampled(List.of(), rows, weightMax)));
    }

    private Estimator(List<List<Cell>> windows, Volume volume, Optional<Sampled> stored) {
      this.stored = stored;
      this.windows = windows;
      this.volume = volume;
      this.rows = sum(Cell::rows);
      this.meanBytes = sum(Cell::bytes) / Math.max(1, sum(Cell::writtenRows));
    }

    Preview.Effect effect() {
      return new Preview.Effect(
          amount(cell -> cell.periods().isRemoved()),
          amount(cell -> cell.periods().afterNanos() < cell.periods().beforeNanos()),
          amount(cell -> cell.periods().afterNanos() > cell.periods().beforeNanos()),
          sum(cell -> bytes(cell) * cell.periods().beforeNanos()) / Preview.DAY_NANOS,
          sum(cell -> bytes(cell) * cell.periods().afterNanos()) / Preview.DAY_NANOS,
          windows.size() == 1
              ? 1
              : Math.min(1, stored.map(it -> (double) it.rows()).orElse(rows) / volume.items()),
          windows.size() > 1 && stored.isEmpty());
    }

    private Amount amount(Predicate<Cell> test) {
      double found = sum(cell -> test.test(cell) ? cell.rows() : 0);
      double bytes = sum(cell -> test.test(cell) ? bytes(cell) : 0);
      if (windows.size() == 1) {
        return new Amount(found, 0, bytes);
      }
      double share = found / Math.max(1, rows);
      double squares =
          windows.stream()
              .mapToDouble(cells ->
                  cells.stream()
                      .mapToDouble(it -> it.rows() * ((test.test(it) ? 1 : 0) - share))
                      .sum())
              .map(residual -> residual * residual)
              .sum();
      int freedom = windows.size() - 1;
      double deviation = Math.sqrt(squares * windows.size() / freedom);
      double unseen = UNSEEN_95 * stored.map(Sampled::weightMax).orElse(1L);
      double error = Math.max(t95(freedom) * deviation, unseen) / Math.max(1, rows);
      return new Amount(share * volume.items(), Math.min(1, error) * volume.items(), bytes);
    }

    /** Student's t for 95%, within 3% from two degrees of freedom on. */
    private static double t95(double freedom) {
      return 1.96 + 2.4 / freedom + 4.6 / (freedom * freedom);
    }

    /** The size of all items like those of a cell. Rows in memory count as written rows do. */
    private double bytes(Cell cell) {
      double sampled = cell.bytes() + (cell.rows() - cell.writtenRows()) * meanBytes;
      double share = meanBytes == 0 ? cell.rows() / rows : sampled / (rows * meanBytes);
      return share * volume.sizeBytes();
    }

    private double sum(ToDoubleFunction<Cell> value) {
      return windows.stream().flatMap(List::stream).mapToDouble(value).sum();
    }
  }
}
