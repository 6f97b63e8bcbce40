package io.heliograph.base.profile;

import io.heliograph.base.profile.wire.ProfileException;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The quantity that a profile measures. Producers' names for the same quantity are unified, and all
 * times are in nanoseconds.
 *
 * @param name such as {@code cpu} or {@code alloc_space}
 * @param unit such as {@code nanoseconds}, {@code bytes} or {@code count}
 */
public record ProfileType(String name, String unit, Aggregation aggregation) {
  public static final String NANOSECONDS = "nanoseconds";
  public static final String BYTES = "bytes";
  public static final String COUNT = "count";

  /** How the successive profiles of one process combine. */
  public enum Aggregation {
    /** Each has the amount of its own interval, such as CPU time. */
    SUM(0),
    /** Each is a snapshot, such as the memory in use. Snapshots of 20 and 22 MB mean 21 MB. */
    AVERAGE(1),
    /** Each has the total since the process started. Totals of 600 and 613 MB mean 13 MB. */
    CUMULATIVE(2);

    private final int code;

    Aggregation(int code) {
      this.code = code;
    }

    /** The stored number, which never changes. */
    public int code() {
      return code;
    }

    /** The name in an export. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    public static Aggregation ofCode(long code) {
      return Stream.of(values())
          .filter(each -> each.code == code)
          .findFirst()
          .orElseThrow(() -> new ProfileException("unknown aggregation " + code));
    }
  }

  public static ProfileType sum(String name, String unit) {
    return new ProfileType(name, unit, Aggregation.SUM);
  }

  public ProfileType with(Aggregation other) {
    return new ProfileType(name, unit, other);
  }
}
