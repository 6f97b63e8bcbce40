package io.heliograph.base.profile;

import java.util.List;

/**
 * The samples of one type, from one process and interval. A snapshot without samples counts as zero
 * in an average.
 *
 * @param startUnixNanos 0 if the producer stated no time; the time of receipt then applies
 * @param durationNanos 0 if unknown
 * @param period the value of one observation, such as 10 ms of CPU time; 0 if unknown or not
 *     constant
 */
public record Profile(
    Origin origin,
    ProfileType type,
    long startUnixNanos,
    long durationNanos,
    long period,
    List<Sample> samples) {
  Profile with(List<Sample> others) {
    return new Profile(origin, type, startUnixNanos, durationNanos, period, others);
  }
}
