package io.heliograph.analysis.state;

import com.google.common.collect.Maps;
import io.heliograph.analysis.schedule.Activity;
import io.heliograph.analysis.schedule.ActivityKey;
import io.heliograph.analysis.schedule.WeeklyPattern;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import io.heliograph.tracestore.red.Steps;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Reads this time of the earlier days in slots, for silent services without recorded activity.
 * Their hourly steps hide a lunch break from 11:30 to 12:25, because both hours have work.
 */
final class ShortPauses {

  private ShortPauses() {}

  static void read(Reading reading, Map<Subject, ServiceWork> subjects) {
    Map<Subject, ServiceWork> silent =
        Map.copyOf(Maps.filterValues(subjects, work -> isUncertain(reading, work)));
    if (silent.isEmpty()) {
      return;
    }
    ServiceBatch batch =
        reading.stored.select(silent.keySet().stream().map(one -> one.node().name()).toList());
    List<TimeRange> ranges =
        IntStream.rangeClosed(1, 7).mapToObj(days -> hoursAround(reading, days)).toList();
    ActivityReads reads = new ActivityReads(reading);
    for (TimeRange range : ranges) {
      var _ =
          reading.entries(new Listing<>(List.of(), reads.read(batch, range)), new Steps(range, 0));
    }
    Map<ActivityKey, Activity> found = reads.activities();
    silent.forEach((subject, work) -> {
      ServiceId service = reading.stored.names().idOf(subject.node().name());
      work.refine((kind, hours) -> {
        Activity slots = found.get(new ActivityKey(service, subject.environment(), kind, ""));
        return slots == null ? hours : slots.with(hours);
      });
    });
  }

  private static boolean isUncertain(Reading reading, ServiceWork work) {
    return (!reading.known.isCurrent() || work.known().recorded().isEmpty())
        && work.histories().stream()
            .anyMatch(one ->
                one.kind() != WorkKind.RUNS
                    && ServiceReads.isSilent(one)
                    && one.pause().activity().periods().getFirst().start()
                        < reading.timeline.end - Timeline.DAY);
  }

  private static TimeRange hoursAround(Reading reading, int daysAgo) {
    long time =
        UnixNanos.of(
            Instant.EPOCH
                .plusNanos(reading.timeline.end)
                .atZone(reading.calendar.zone())
                .minusDays(daysAgo)
                .toInstant());
    return new TimeRange(
        (time - WeeklyPattern.MARGIN) / Timeline.HOUR * Timeline.HOUR,
        Math.ceilDiv(time + WeeklyPattern.MARGIN, Timeline.HOUR) * Timeline.HOUR);
  }
}
