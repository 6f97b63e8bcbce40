package io.heliograph.receiver.routing;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.heliograph.base.limit.SeriesRoom;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireCursor;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Supplier;

/**
 * The points that this server has sent to one shard and that its known room does not include yet.
 * Each counts as a new series. Thread-safe.
 */
final class UnappliedPoints {
  /**
   * The server-wide limit counts 256 bytes of labels and index terms, which this much can cause.
   */
  private static final int PAYLOAD_BYTES_PER_SERIES = 64;

  /**
   * One frame.
   *
   * @param weight how much it can use of the server-wide limit
   */
  record Entry(String tenant, int points, int weight, boolean isAdmitted) {}

  private record Durable(Entry entry, long offset) {}

  private final Multiset<String> points = HashMultiset.create();
  private final Multiset<String> weights = HashMultiset.create();
  private final Queue<Durable> durable =
      new PriorityQueue<>(Comparator.comparingLong(Durable::offset));
  private long admittedWeight;

  /**
   * Counts a frame, and decides whether it is admitted. A tenant's admitted frames count twice
   * against the shared room, so that half of it remains for the others.
   */
  Entry add(IngestFrame frame, Supplier<SeriesRoom> rooms, int servers) {
    String tenant = frame.tenant();
    int count = countPoints(frame.payload(), frame.payloadOffset(), frame.payloadLength(), -1);
    int weight = Math.max(count, frame.payloadLength() / PAYLOAD_BYTES_PER_SERIES);
    synchronized (this) {
      // Under the lock, so that no other thread removes frames that this room does not include.
      SeriesRoom room = rooms.get();
      while (!durable.isEmpty() && durable.element().offset < room.appliedOffset()) {
        remove(durable.remove().entry);
      }
      points.add(tenant, count);
      weights.add(tenant, weight);
      boolean isAdmitted =
          points.count(tenant) <= room.of(tenant) / servers
              && weights.count(tenant) + admittedWeight <= room.shared() / servers;
      admittedWeight += isAdmitted ? weight : 0;
      return new Entry(tenant, count, weight, isAdmitted);
    }
  }

  synchronized void end(Entry entry, AppendResult result) {
    if (result instanceof AppendResult.Appended appended) {
      durable.add(new Durable(entry, appended.position().offset()));
    } else {
      remove(entry);
    }
  }

  private void remove(Entry entry) {
    points.remove(entry.tenant, entry.points);
    weights.remove(entry.tenant, entry.weight);
    admittedWeight -= entry.isAdmitted ? entry.weight : 0;
  }

  /**
   * @param depth the message's level among the {@link RequestLevels}; -1 for the request
   */
  private static int countPoints(byte[] bytes, int offset, int length, int depth) {
    int count = 0;
    WireCursor fields = new WireCursor().reset(bytes, offset, length);
    while (fields.nextField()) {
      int tag = fields.tag();
      if (depth < 0 ? tag == OtlpTag.Request.RESOURCE : RequestLevels.leadsToItems(depth, tag)) {
        count +=
            depth == RequestLevels.COUNT - 1
                ? 1
                : countPoints(bytes, fields.offset(), fields.length(), depth + 1);
      }
    }
    return count;
  }
}
