package io.heliograph.metricstore.head;

import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.PointShape.Presence;

/** Copies the plain numbers of a series from the head to a query, without building points. */
final class BufferedNumbers {

  private BufferedNumbers() {}

  /**
   * See {@link Generation#readNumbers}.
   *
   * @param last the series' last point; -1 if it has none
   */
  static boolean read(
      PointBuffer from, int last, long startUnixNanos, long endUnixNanos, NumberBuffer into) {
    int count = 0;
    int newest = -1;
    long laterTime = Long.MAX_VALUE;
    for (int point = last; point >= 0; point = from.previous(point)) {
      long time = from.time(point);
      if (time >= laterTime || !isPlain(from, point, last)) {
        return false;
      }
      laterTime = time;
      if (time >= startUnixNanos && time < endUnixNanos) {
        newest = Math.max(newest, point);
        count++;
      }
    }
    if (count > 0) {
      copy(from, newest, count, into);
    }
    return true;
  }

  private static boolean isPlain(PointBuffer from, int point, int last) {
    int presence = from.presence(point);
    return !from.isEncoded(point)
        && (presence == Presence.DOUBLE || presence == Presence.INT)
        && presence == from.presence(last)
        && from.flags(point) == 0
        && from.start(point) == from.start(last);
  }

  private static void copy(PointBuffer from, int newest, int count, NumberBuffer into) {
    long[] times = new long[count];
    long[] bits = into.reserve(count);
    for (int i = count - 1, point = newest; i >= 0; i--, point = from.previous(point)) {
      times[i] = from.time(point);
      bits[into.size() + i] = from.value(point);
    }
    into.commit(times, 0, count, from.start(newest), from.presence(newest) == Presence.INT);
  }
}
