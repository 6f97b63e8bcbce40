package io.heliograph.alerting.delivery;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Decides which of the due groups are sent to a receiver next, and when. Times are non-negative
 * nanoseconds. Confined to one thread at a time.
 */
final class OutboxQueue {

  /*
   * The cause of a failure can be the receiver or the message, so both back off. The receiver's
   * backoff keeps 1,000 due groups from sending 1,000 requests to a receiver that is down. The
   * group's backoff lets the others pass a message that is always rejected. A group that became due
   * after the failed request started waits for neither, but it does wait for a Retry-After.
   */

  /** Groups that would wait longer than this for the rate limit share a summary. */
  private static final Duration QUEUE_TIME_MAX = Duration.ofSeconds(5);

  /** The groups of one message. */
  record Batch(MessageSource source, List<String> groupIds) {}

  private record Key(MessageSource source, String groupId) {}

  private static final class Due {
    final Key key;
    boolean isUrgent;
    int count;
    int failures;
    long retryAt;

    /** The number of batches that had been taken when the group became due or urgent. */
    long addedAfter;

    Due(Key key, long addedAfter) {
      this.key = key;
      this.addedAfter = addedAfter;
    }
  }

  private final DeliveryPolicy delivery;

  private final boolean takesSummaries;

  /** The due groups, by the time since they were added or last tried. */
  private final SequencedMap<Key, Due> groups = new LinkedHashMap<>();

  private SendRate rate;
  private int count;
  private long batches;
  private int failures;
  private long backoffUntil;
  private long retryAfterUntil;

  /**
   * The most groups in the next summary. If a mail filter rejects one alert's text, a summary of
   * all 100 due groups never arrives. So the next ones have 50, 25 and so on, until one is
   * accepted.
   */
  private int summaryGroupsMax = Integer.MAX_VALUE;

  OutboxQueue(Destination destination, DeliveryPolicy delivery) {
    this.delivery = delivery;
    this.rate = SendRate.of(destination);
    this.takesSummaries = destination.isReadByPeople();
  }

  /**
   * Adds a group, or updates it in its place.
   *
   * @param groupCount the group's share of {@link #count}
   */
  void put(MessageSource source, String groupId, boolean isUrgent, int groupCount) {
    Due due = groups.computeIfAbsent(new Key(source, groupId), key -> new Due(key, batches));
    if (isUrgent && !due.isUrgent) {
      due.addedAfter = batches;
      due.retryAt = 0;
    }
    due.isUrgent = isUrgent;
    count += groupCount - due.count;
    due.count = groupCount;
  }

  void remove(MessageSource source, String groupId) {
    Due due = groups.remove(new Key(source, groupId));
    count -= due == null ? 0 : due.count;
  }

  SendRate rate() {
    return rate;
  }

  void use(SendRate shared) {
    rate = shared;
  }

  int count() {
    return count;
  }

  /** The earliest time of the next message; {@link Long#MAX_VALUE} if no group is due. */
  long readyAt() {
    return groups.values().stream().mapToLong(this::readyAt).min().orElse(Long.MAX_VALUE);
  }

  private long readyAt(Due due) {
    long allowedAt = Math.max(rate.allowedAt(due.isUrgent), retryAfterUntil);
    return Math.max(allowedAt, Math.max(due.retryAt, isNew(due) ? 0 : backoffUntil));
  }

  private boolean isNew(Due due) {
    return due.addedAfter == batches;
  }

  /** Selects the next groups, which stay in the queue. {@link #readyAt} must have passed. */
  Batch next(long now) {
    List<Due> ready = groups.values().stream().filter(due -> readyAt(due) <= now).toList();
    Due first = ready.stream().filter(this::goesFirst).findFirst().orElseGet(ready::getFirst);
    batches++;
    int groupsMax = takesSummaries && wouldQueue(first, now) ? summaryGroupsMax : 1;
    Stream<Key> others =
        groups.keySet().stream()
            .filter(key -> key.source.equals(first.key.source) && !key.equals(first.key));
    Stream<Key> keys = Stream.concat(Stream.of(first.key), others).limit(groupsMax);
    return new Batch(first.key.source, keys.map(Key::groupId).toList());
  }

  /** While requests fail, an urgent group that has failed takes turns with the others. */
  private boolean goesFirst(Due due) {
    return due.isUrgent && (failures == 0 || due.failures == 0);
  }

  /** Urgent groups get messages of their own, if that leaves one for a summary of the others. */
  private boolean wouldQueue(Due first, long now) {
    long urgent = groups.values().stream().filter(due -> due.isUrgent).count();
    long messages = first.isUrgent ? Math.min(urgent + 1, groups.size()) : groups.size();
    return messages > rate.capacity(first.isUrgent, now, QUEUE_TIME_MAX);
  }

  /** Records the outcome of a request, and moves its groups to the end. */
  void onResult(Batch batch, DeliveryResult result, long now) {
    rate.take(now);
    failures = result.isAccepted() ? 0 : failures + 1;
    backoffUntil = retryAt(failures, result, now);
    retryAfterUntil = now + result.retryAfter().toNanos();
    summaryGroupsMax =
        result.isAccepted() || result.isRetryable()
            ? Integer.MAX_VALUE
            : Math.ceilDiv(batch.groupIds.size(), 2);
    for (String groupId : batch.groupIds) {
      Due due = groups.get(new Key(batch.source, groupId));
      if (due != null) {
        due.failures = result.isComplete() ? 0 : due.failures + 1;
        due.retryAt = retryAt(due.failures, result, now);
        groups.putLast(due.key, due);
      }
    }
  }

  private long retryAt(int failureCount, DeliveryResult result, long now) {
    return failureCount == 0 ? 0 : now + delivery.pauseNanos(failureCount, result);
  }
}
