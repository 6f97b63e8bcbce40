package io.heliograph.analysis.state;

import io.heliograph.analysis.schedule.Activity;
import io.heliograph.analysis.schedule.ActivityDocuments;
import io.heliograph.analysis.schedule.ActivityKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.call.Call;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Copies the activity of services from their rollups into documents, every two hours. States read
 * the hours since from the rollups. Confined to the thread of the leader's check.
 *
 * <p>A run is exported when it ends, so a long one can arrive after its start was read. Each period
 * is therefore read again a day later.
 */
public final class ActivityRecorder {

  private static final long PERIOD = 2 * Timeline.HOUR;
  private static final long DELAY = 20 * WorkSteps.MINUTE;

  /** The history that is read for a tenant without stored activity. */
  private static final long BACKFILL = 8 * Timeline.DAY;

  /** A backfill continues in the next check after so many slots, so notifications do not wait. */
  private static final int SLOTS_MAX = 100_000;

  private static final int PAGES_MAX = 500;

  private final WorkStates states;

  /** A tenant without spans has no document that shows the progress. */
  private final Map<String, Long> progress = new HashMap<>();

  private final Set<String> withDeletion = ConcurrentHashMap.newKeySet();
  private final Map<String, Long> pausedUntil = new HashMap<>();

  public ActivityRecorder(WorkStates states, DocumentStore documents) {
    this.states = states;
    documents.deletions().listen(withDeletion::add);
  }

  /** Records the periods that are complete. Most calls find none. */
  public void record(Call call, long unixNanos) throws InterruptedException {
    String tenant = call.tenant();
    long end = (unixNanos - DELAY) / PERIOD * PERIOD;
    if (withDeletion.remove(tenant)) {
      // The trace stores may still have the deleted spans.
      pausedUntil.put(tenant, unixNanos + DELAY / 2);
    }
    if (progress.getOrDefault(tenant, 0L) == end
        || unixNanos < Math.max(Timeline.TIME_MIN, pausedUntil.getOrDefault(tenant, 0L))) {
      return;
    }
    ActivityDocuments documents = states.activities();
    long start =
        Math.max(
            end - BACKFILL,
            Math.max(documents.read(tenant).until(), progress.getOrDefault(tenant, 0L)));
    // The clock can also go back.
    long until = start > end ? end - PERIOD : start;
    Reading reading = states.readInBackground(call, unixNanos);
    Map<ActivityKey, Activity> found = new HashMap<>();
    if (until == end - PERIOD) {
      var _ = read(reading, until - Timeline.DAY, found);
    }
    for (long slots = 0;
        until < end && slots < SLOTS_MAX && (until <= start || hasTime(call));
        until += PERIOD) {
      slots += read(reading, until, found);
    }
    if (until != start
        && call.budget().exceeded().isEmpty()
        && call.shards().warnings().isEmpty()) {
      documents.add(tenant, found, until, () -> withDeletion.contains(tenant));
      start = withDeletion.contains(tenant) ? start : until;
    }
    progress.put(tenant, start);
  }

  /** Where rollups lack narrow slices, spans are scanned. */
  private static boolean hasTime(Call call) {
    return call.budget().statistics().pagesDecoded() < PAGES_MAX;
  }

  /** Corrupt or lost spans are recorded as a pause, which never makes work due. */
  private static long read(Reading reading, long start, Map<ActivityKey, Activity> found) {
    return ServiceBatches.read(
            reading.stored,
            ServiceBatch.ALL,
            Integer.MAX_VALUE,
            batch -> {
              ActivityReads reads = new ActivityReads(reading);
              var _ = reads.read(batch, new TimeRange(start, start + PERIOD));
              reads
                  .activities()
                  .forEach((key, activity) -> found.merge(key, activity, Activity::with));
              return List.of(reads.slotCount());
            })
        .stream()
        .mapToLong(Long::longValue)
        .sum();
  }
}
