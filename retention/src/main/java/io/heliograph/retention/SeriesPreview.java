package io.heliograph.retention;

import com.google.common.collect.Streams;
import io.heliograph.metricstore.deletion.SeriesRules;
import io.heliograph.query.call.Call;
import io.heliograph.query.promql.SeriesThinner;
import io.heliograph.query.promql.SeriesThinner.Removal;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.Shards;
import io.heliograph.retention.Preview.Amount;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Estimates the effect of rules on metrics, from the indexes. It compares the amounts that two
 * policies remove at each age, so a change that swaps series shows only the difference. Confined to
 * the thread of its call.
 */
final class SeriesPreview {

  record Request(TimeRange range, SeriesRules rules) {}

  static final ShardCall<Request, Removal> REMOVAL =
      ShardCall.of(
          "retention.series-removal",
          Request.class,
          Removal.class,
          (shard, call, request) ->
              SeriesThinner.preview(shard, call, request.range, request.rules));

  private final Shards shards;
  private final Call call;
  private final long nowUnixNanos;
  private final Map<Request, Amount> known = new HashMap<>();

  SeriesPreview(Shards shards, Call call, long nowUnixNanos) {
    this.shards = shards;
    this.call = call;
    this.nowUnixNanos = nowUnixNanos;
  }

  Preview.Effect estimate(Policy before, Policy after, Volume volume) {
    List<Duration> ages =
        Streams.concat(
                Stream.of(Duration.ZERO, before.longest(), after.longest()),
                before.ages().stream(),
                after.ages().stream())
            .distinct()
            .sorted()
            .toList();
    TimeRange all = volume.stored();
    boolean isRecent = all.startUnixNanos() >= nowUnixNanos - Preview.DAY_NANOS;
    Amount removed = Amount.NONE;
    Amount shortened = Amount.NONE;
    Amount extended = Amount.NONE;
    double byteDaysBefore = 0;
    double byteDaysAfter = 0;
    for (int i = 0; i + 1 < ages.size(); i++) {
      Duration age = ages.get(i);
      TimeRange ofAge = new TimeRange(at(ages.get(i + 1), all), at(age, all));
      Amount due = excess(removal(after, age, ofAge), removal(before, age, ofAge));
      removed = new Amount(removed.items() + due.items(), 0, removed.bytes() + due.bytes());
      if (isRecent) {
        Amount old = removal(before, age, all);
        Amount changed = removal(after, age, all);
        shortened = larger(shortened, excess(changed, old));
        extended = larger(extended, excess(old, changed));
        double days = ages.get(i + 1).minus(age).toNanos() / Preview.DAY_NANOS;
        byteDaysBefore += (volume.sizeBytes() - old.bytes()) * days;
        byteDaysAfter += (volume.sizeBytes() - changed.bytes()) * days;
      }
    }
    return new Preview.Effect(
        removed, shortened, extended, byteDaysBefore, byteDaysAfter, 1, false);
  }

  private long at(Duration age, TimeRange range) {
    return Math.clamp(nowUnixNanos - age.toNanos(), range.startUnixNanos(), range.endUnixNanos());
  }

  /** The points of a range that a policy has removed once they have an age. */
  private Amount removal(Policy policy, Duration age, TimeRange range) {
    List<Duration> passed = policy.ages().stream().filter(it -> it.compareTo(age) <= 0).toList();
    if (range.startUnixNanos() == range.endUnixNanos()) {
      return Amount.NONE;
    }
    if (age.compareTo(policy.longest()) >= 0) {
      Volume all = Volume.of(shards, call, RuleSignal.METRICS, range);
      return new Amount((double) all.items(), 0, (double) all.sizeBytes());
    }
    return passed.isEmpty()
        ? Amount.NONE
        : known.computeIfAbsent(
            new Request(range, policy.stage(passed.getLast()).ofSeries()), this::read);
  }

  private Amount read(Request request) {
    Removal sum =
        shards.all(call, REMOVAL, request).values().stream().reduce(Removal.NONE, Removal::plus);
    sum.warnings().forEach(call.shards()::warn);
    return new Amount((double) sum.pointCount(), 0, (double) sum.sizeBytes());
  }

  private static Amount excess(Amount amount, Amount other) {
    return new Amount(
        Math.max(0, amount.items() - other.items()),
        0,
        Math.max(0, amount.bytes() - other.bytes()));
  }

  private static Amount larger(Amount amount, Amount other) {
    return amount.items() >= other.items() ? amount : other;
  }
}
