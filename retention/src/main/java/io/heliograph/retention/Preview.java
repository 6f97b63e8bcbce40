package io.heliograph.retention;

import io.heliograph.api.v1.PreviewRetentionRequest;
import io.heliograph.api.v1.PreviewRetentionResponse;
import io.heliograph.api.v1.RetentionAmount;
import io.heliograph.api.v1.RetentionChange;
import io.heliograph.api.v1.RetentionEffect;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Estimates the effect of changes of rules. Confined to the thread of its call. */
final class Preview {

  static final double DAY_NANOS = Duration.ofDays(1).toNanos();

  /** The shortest time from which a day is extrapolated. */
  private static final long RATE_NANOS_MIN = Duration.ofMinutes(1).toNanos();

  /** An amount of data; {@code error} is that of the number of items. */
  record Amount(double items, double error, double bytes) {

    static final Amount NONE = new Amount(0, 0, 0);

    RetentionAmount times(double factor) {
      return RetentionAmount.newBuilder()
          .setItemCount(Math.round(items * factor))
          .setItemCountError((long) Math.ceil(error * factor))
          .setSizeBytes(Math.round(bytes * factor))
          .build();
    }
  }

  /**
   * The effect on the items of a time range.
   *
   * @param removed the items that are older than their new period, but not than their old one
   * @param byteDaysBefore the sum of the items' sizes times their old periods
   * @param examined the share of the items that was examined
   * @param hasWindows whether those items are from time windows
   */
  record Effect(
      Amount removed,
      Amount shortened,
      Amount extended,
      double byteDaysBefore,
      double byteDaysAfter,
      double examined,
      boolean hasWindows) {

    static final Effect NONE = new Effect(Amount.NONE, Amount.NONE, Amount.NONE, 0, 0, 1, false);
  }

  private final Shards shards;
  private final Call call;
  private final TenantRules rules;
  private final Set<String> notes = new LinkedHashSet<>();

  Preview(Shards shards, Call call, TenantRules rules) {
    this.shards = shards;
    // Without all shards, the figures would understate a loss.
    this.call = new Call(call.scope(), call.budget());
    this.rules = rules;
  }

  PreviewRetentionResponse of(PreviewRetentionRequest request) {
    Collection<Rule> changed = changed(request.getChangesList());
    var response =
        PreviewRetentionResponse.newBuilder().setDelayNanos(rules.limits().delay().toNanos());
    for (RuleSignal signal : RuleSignal.values()) {
      Policy before = rules.settling(signal, rules.saved().values());
      Policy after = rules.settling(signal, changed);
      if (request.getChangesCount() == 0 || !before.equals(after)) {
        response.addEffects(effect(before, after));
        notes.addAll(after.roundings());
      }
    }
    return response
        .addAllNotes(notes)
        .setStatistics(
            ApiConversions.sampledIf(
                response.getEffectsList().stream().anyMatch(it -> it.getExaminedRatio() < 1),
                ApiConversions.statistics(call.shards().warnings(), call.budget().statistics())))
        .build();
  }

  private Collection<Rule> changed(List<RetentionChange> changes) {
    Map<String, Rule> changed = rules.saved();
    for (int i = 0; i < changes.size(); i++) {
      RetentionChange change = changes.get(i);
      if (change.hasRule()) {
        Rule rule = Rule.of(change.getRule());
        rules.limits().check(rule.signal(), rule.period());
        // No document's name starts with this character.
        changed.put(change.getName().isEmpty() ? "#" + i : change.getName(), rule);
      } else if (changed.remove(change.getName()) == null) {
        throw ApiErrors.invalid(
            "changes[" + i + "].name", "no valid rule '" + change.getName() + "' to delete");
      }
      if (changed.size() > RetentionDocuments.RULES_MAX + changes.size() - 1 - i) {
        throw ApiErrors.invalid(
            "changes", "too many rules (expected: at most " + RetentionDocuments.RULES_MAX + ")");
      }
    }
    return changed.values();
  }

  private RetentionEffect effect(Policy before, Policy after) {
    long now = rules.nowUnixNanos();
    // The rate comes from data that the saved rules have not thinned yet.
    long rateNanos = Math.min((long) DAY_NANOS, before.rounded(Duration.ZERO).toNanos());
    Volume recent = Volume.of(shards, call, after.signal(), new TimeRange(now - rateNanos, now));
    double days = Math.max(RATE_NANOS_MIN, now - recent.stored().startUnixNanos()) / DAY_NANOS;
    Effect daily = estimate(before, after, recent);
    Effect stored = Effect.NONE;
    if (!before.equals(after)) {
      long oldest = now - before.longest().plusDays(1).toNanos();
      long newest = Math.max(oldest, now - after.rounded(Duration.ZERO).toNanos());
      stored =
          estimate(
              before,
              after,
              Volume.of(shards, call, after.signal(), new TimeRange(oldest, newest)));
    }
    if (recent.items() > 0 && days < 0.99) {
      notes.add(
          "figures per day for %s are extrapolated from %s"
              .formatted(
                  after.signal().text(),
                  Rule.text(Duration.ofMinutes(Math.round(days * 24 * 60)))));
    }
    double examined = Math.min(daily.examined, stored.examined);
    if (daily.hasWindows || stored.hasWindows) {
      notes.add(
          "figures for %s are estimated from up to %d time windows, and can miss a burst"
              .formatted(after.signal().text(), PagePreview.WINDOWS));
    }
    return RetentionEffect.newBuilder()
        .setSignal(after.signal().text())
        .setRemovedNow(stored.removed.times(1))
        .setShortenedPerDay(daily.shortened.times(1 / days))
        .setExtendedPerDay(daily.extended.times(1 / days))
        .setSavedBytes(Math.round((daily.byteDaysBefore - daily.byteDaysAfter) / days))
        .setReceivedBytesPerDay(Math.round(recent.sizeBytes() / days))
        .setProjectedBytes(Math.round(daily.byteDaysAfter / days))
        .setExaminedRatio(examined)
        .build();
  }

  private Effect estimate(Policy before, Policy after, Volume volume) {
    if (volume.items() == 0) {
      return Effect.NONE;
    }
    return after.signal() == RuleSignal.METRICS
        ? new SeriesPreview(shards, call, rules.nowUnixNanos()).estimate(before, after, volume)
        : new PagePreview(shards, call, rules.nowUnixNanos(), PagePreview.ITEMS)
            .estimate(before, after, volume);
  }
}
