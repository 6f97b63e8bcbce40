package io.heliograph.bench.cause;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A row of {@code labels.csv}: one recording.
 *
 * @param root the service into which the fault was injected; empty if the recording has no fault
 * @param covered the recorded seconds since the injection, as in {@code -40:20 79:139}
 */
record RecordedFault(String day, String name, String root, String kind, String covered) {

  /** The length of the pieces from which healthy time is assembled. */
  static final int STEP_SECONDS = 10;

  /** The name of a day starts with that of its system, as in {@code tt-2023-01-29}. */
  String system() {
    return Splitter.on('-').splitToList(day).getFirst();
  }

  boolean hasFault() {
    return !root.isEmpty();
  }

  /** Whether this repeats an earlier code fault, which was not removed between the injections. */
  boolean continues(RecordedFault earlier) {
    return root.equals(earlier.root)
        && kind.equals(earlier.kind)
        && List.of("return", "exception").contains(kind);
  }

  /** The starts of the wholly recorded steps before the injection. */
  IntStream healthySteps() {
    return IntStream.iterate(
            hasFault() ? -60 : -600,
            second -> second < (hasFault() ? 0 : 600),
            second -> second + STEP_SECONDS)
        .filter(second ->
            Splitter.on(' ').splitToStream(covered).anyMatch(part -> covers(part, second)));
  }

  private static boolean covers(String part, int second) {
    List<String> ends = Splitter.on(':').splitToList(part);
    return Integer.parseInt(ends.getFirst()) <= second
        && second + STEP_SECONDS <= Integer.parseInt(ends.getLast()) + 1;
  }
}
