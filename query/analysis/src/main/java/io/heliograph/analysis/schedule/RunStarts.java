package io.heliograph.analysis.schedule;

import java.util.stream.Stream;

/**
 * The latest runs of a job, each in the slice in which it started. Unlike the periods of its other
 * activity, these are neither estimated nor joined, so the runs can be counted. Immutable.
 *
 * @param since the Unix nanoseconds from which the starts were read
 */
public record RunStarts(long since, Activity slices) {
  public static final RunStarts UNREAD = new RunStarts(Long.MAX_VALUE, Activity.NONE);

  public RunStarts plus(RunStarts other) {
    return new RunStarts(
        Math.min(since, other.since),
        Activity.of(Stream.concat(slices.periods().stream(), other.slices.periods().stream())));
  }
}
