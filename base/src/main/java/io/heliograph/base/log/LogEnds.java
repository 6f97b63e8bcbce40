package io.heliograph.base.log;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An exclusive end offset for each log partition. Describes a prefix of the log, such as the frames
 * that are applied, visible to a search, or safe to delete. Immutable.
 *
 * @param positions one for each partition that has frames in the prefix
 */
public record LogEnds(List<LogPosition> positions) {

  /** The empty prefix. */
  public static final LogEnds NONE = new LogEnds(List.of());

  public LogEnds {
    positions = List.copyOf(positions);
  }

  /** Returns the partition's exclusive end offset, or 0 if it has none. */
  public long end(int partition) {
    for (LogPosition end : positions) {
      if (end.partition() == partition) {
        return end.offset();
      }
    }
    return 0;
  }

  /** Returns a copy in which the end of the given partition is at least {@code minEnd}. */
  public LogEnds reaching(LogPosition minEnd) {
    List<LogPosition> ends = new ArrayList<>(positions);
    ends.removeIf(end -> end.partition() == minEnd.partition());
    ends.add(
        new LogPosition(minEnd.partition(), Math.max(end(minEnd.partition()), minEnd.offset())));
    ends.sort(Comparator.comparingInt(LogPosition::partition));
    return new LogEnds(ends);
  }

  /** The number of frames before the ends, assuming that offsets have no gaps. */
  public long frames() {
    return positions.stream().mapToLong(LogPosition::offset).sum();
  }

  /** Whether {@code other} covers every frame that this prefix covers. */
  public boolean isWithin(LogEnds other) {
    return positions.stream().allMatch(end -> end.offset() <= other.end(end.partition()));
  }
}
