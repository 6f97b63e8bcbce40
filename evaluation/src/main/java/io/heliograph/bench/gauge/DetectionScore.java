package io.heliograph.bench.gauge;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Scores a detector's output against the labels. Both are treated as intervals, so flagging a whole
 * event counts as one detection, and flagging everything detects nothing.
 *
 * @param events the number of labelled events
 * @param found the events for which a flagged interval began between one step before the event and
 *     two steps after it
 * @param falseMarks the flagged intervals that match no event
 */
record DetectionScore(int events, int found, int falseMarks, double weeks) {

  static final DetectionScore NONE = new DetectionScore(0, 0, 0, 0);

  private static final double WEEK_SECONDS = 604_800;

  /** The initial fraction of a series that is used only for training. */
  private static final double TRAINING_FRACTION = 0.15;

  /** The maximum gap, in steps, across which two intervals are merged. */
  private static final int EVENT_GAP = 4;

  private static final int MARK_GAP = 6;
  private static final int EARLY_STEPS = 1;
  private static final int LATE_STEPS = 2;

  /** An interval of steps, with both ends inclusive. */
  private record Interval(int first, int last) {}

  static DetectionScore of(LabelledSeries series, boolean[] isMarked) {
    int from = (int) (TRAINING_FRACTION * isMarked.length);
    List<Interval> events = intervals(series.isWrong(), from, EVENT_GAP);
    List<Interval> marks = intervals(isMarked, from, MARK_GAP);
    long found = events.stream().filter(event -> marks.stream().anyMatch(beganIn(event))).count();
    Predicate<Interval> matchesEvent =
        mark -> events.stream().anyMatch(event -> beganIn(event).test(mark));
    long falseMarks = marks.stream().filter(matchesEvent.negate()).count();
    double weeks = (isMarked.length - from) * series.stepSeconds() / WEEK_SECONDS;
    return new DetectionScore(events.size(), (int) found, (int) falseMarks, weeks);
  }

  private static Predicate<Interval> beganIn(Interval event) {
    return mark -> mark.first >= event.first - EARLY_STEPS && mark.first <= event.last + LATE_STEPS;
  }

  private static List<Interval> intervals(boolean[] isIn, int from, int gap) {
    List<Interval> all = new ArrayList<>();
    for (int i = from; i < isIn.length; i++) {
      if (isIn[i]) {
        boolean isSame = !all.isEmpty() && i - all.getLast().last <= gap;
        int first = isSame ? all.removeLast().first : i;
        all.add(new Interval(first, i));
      }
    }
    return all;
  }

  DetectionScore plus(DetectionScore other) {
    return new DetectionScore(
        events + other.events,
        found + other.found,
        falseMarks + other.falseMarks,
        weeks + other.weeks);
  }
}
