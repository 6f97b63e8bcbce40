package io.heliograph.storage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Where stretches of the log partitions end, exclusively: the frames that were applied, that a
 * search may see, that the log may forget. Immutable.
 *
 * @param positions one for each partition that has any such frame
 */
public record LogEnds(List<LogPosition> positions) {

  /** No frame at all. */
  public static final LogEnds NONE = new LogEnds(List.of());

  public LogEnds {
    positions = List.copyOf(positions);
  }

  /** The first offset of the partition that is beyond the end; 0 if all are. */
  public long end(int partition) {
    for (LogPosition end : positions) {
      if (end.partition() == partition) {
        return end.offset();
      }
    }
    return 0;
  }

  /** These ends, but for one that is at least at {@code least}. */
  public LogEnds reaching(LogPosition least) {
    List<LogPosition> ends = new ArrayList<>(positions);
    ends.removeIf(end -> end.partition() == least.partition());
    ends.add(new LogPosition(least.partition(), Math.max(end(least.partition()), least.offset())));
    ends.sort(Comparator.comparingInt(LogPosition::partition));
    return new LogEnds(ends);
  }

  /** How many frames there are before the ends, were the offsets dense. */
  public long frames() {
    return positions.stream().mapToLong(LogPosition::offset).sum();
  }

  /** Whether {@code other} has every frame that is before the ends here. */
  public boolean isWithin(LogEnds other) {
    return positions.stream().allMatch(end -> end.offset() <= other.end(end.partition()));
  }
}
