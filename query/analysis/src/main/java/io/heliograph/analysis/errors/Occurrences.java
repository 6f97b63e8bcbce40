package io.heliograph.analysis.errors;

import static io.heliograph.analysis.errors.scan.ExceptionReads.PROPAGATION_NANOS;

import com.carrotsearch.hppc.sorting.IndirectSort;
import com.google.common.math.LongMath;
import com.google.common.primitives.Ints;
import io.heliograph.analysis.errors.fingerprint.Fingerprint;
import io.heliograph.analysis.errors.scan.GroupSample;
import io.heliograph.analysis.errors.scan.Recording;
import io.heliograph.analysis.errors.scan.Recordings;
import io.heliograph.storage.budget.SearchBudget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Turns recordings into occurrences, so that an exception that was recorded twice counts once. */
final class Occurrences {

  /** Estimated memory per recording. */
  private static final int RECORDING_BYTES = 250;

  private static final int BITS_PER_KEY = 16;

  /** In a sample, a pair can be this many spans apart. Then about 3 % of the pairs are missed. */
  private static final int SAMPLED_PAIR_GAPS = 16;

  private static final int FEW_STACK_TRACES = 16;

  private static final Comparator<Occurrence> MOST_FRAMES_FIRST =
      Comparator.<Occurrence, Boolean>comparing(one -> one.source().fingerprint().isCustom())
          .thenComparing(one -> one.source().fingerprint().isThrowSite())
          .thenComparingInt(one -> one.source().fingerprint().cause().length())
          .thenComparingInt(one -> one.source().fingerprint().depth())
          .reversed()
          .thenComparing(Occurrence.BY_TIME);

  private record Sampled(Fingerprint fingerprint, int level) {}

  private Occurrences() {}

  /** Returns the occurrences by group ID, in any order. */
  static Map<String, List<Occurrence>> of(Collection<GroupSample> samples, SearchBudget budget) {
    List<Occurrence> all = new ArrayList<>();
    List<Sampled> sampled =
        samples.stream()
            .filter(sample -> sample.level() > 0)
            .map(sample -> new Sampled(fingerprint(sample), sample.level()))
            .toList();
    for (GroupSample sample : samples) {
      int level = level(sample, sampled);
      for (Recordings each : sample.at(level).sources()) {
        budget.reserve((long) RECORDING_BYTES * each.list().size());
        for (Recording recording : each.list()) {
          all.add(new Occurrence(each.source(), recording, level));
        }
      }
    }

    Map<String, List<Occurrence>> byGroup = new HashMap<>();
    for (Occurrence one : withoutUntracedCopies(withoutTracedCopies(all, budget))) {
      byGroup.computeIfAbsent(one.source().groupId(), _ -> new ArrayList<>()).add(one);
    }
    return byGroup;
  }

  /* A shorter recording is recognized only if the longer one is in the sample too. */
  private static int level(GroupSample sample, List<Sampled> sampled) {
    Fingerprint own = fingerprint(sample);
    int level = sample.level();
    for (Sampled other : sampled) {
      if (other.fingerprint().continues(own)) {
        level = Math.max(level, other.level());
      }
    }
    return level;
  }

  private static Fingerprint fingerprint(GroupSample sample) {
    return sample.sources().stream()
        .map(each -> each.source().fingerprint())
        .max(Comparator.comparingInt(Fingerprint::depth).thenComparing(Fingerprint::toString))
        .orElseThrow();
  }

  /** Most keys occur once. A bit per hash finds those far more cheaply than a map of all keys. */
  private static List<Occurrence> withoutTracedCopies(List<Occurrence> all, SearchBudget budget) {
    int bits = Ints.saturatedCast((long) BITS_PER_KEY * all.size() + 1);
    BitSet seen = new BitSet(bits);
    BitSet repeated = new BitSet(bits);
    int[] bitOfEach = new int[all.size()];
    Arrays.setAll(bitOfEach, i -> Math.floorMod(all.get(i).recording().key().hashCode(), bits));
    for (int bit : bitOfEach) {
      (seen.get(bit) ? repeated : seen).set(bit);
    }
    List<Occurrence> result = new ArrayList<>(all.size());
    Map<Recording.Key, List<Occurrence>> byKey = new HashMap<>();
    for (int i = 0; i < bitOfEach.length; i++) {
      Occurrence one = all.get(i);
      if (repeated.get(bitOfEach[i]) && one.recording().key().hasTrace()) {
        byKey.computeIfAbsent(one.recording().key(), _ -> new ArrayList<>(2)).add(one);
      } else {
        result.add(one);
      }
    }
    byKey.values().forEach(sameKey -> result.addAll(withoutShorter(sameKey, budget)));
    return result;
  }

  /** Adds each recording of one trace to the one with the most frames that covers it. */
  private static List<Occurrence> withoutShorter(List<Occurrence> sameKey, SearchBudget budget) {
    sameKey.sort(MOST_FRAMES_FIRST);
    List<Occurrence> kept = new ArrayList<>();
    for (Occurrence one : sameKey) {
      // The search is quadratic if a trace has one message with thousands of stack traces.
      if (kept.size() > FEW_STACK_TRACES) {
        budget.checkTimeToFinish();
      }
      int index = 0;
      while (index < kept.size()
          && !kept.get(index).source().fingerprint().covers(one.source().fingerprint())) {
        index++;
      }
      if (index == kept.size()) {
        kept.add(one);
      } else {
        kept.set(index, kept.get(index).with(kept.get(index).recording().plus(one.recording())));
      }
    }
    return kept;
  }

  /** Pairs log records without trace context with unlogged exceptions of spans, by time. */
  private static List<Occurrence> withoutUntracedCopies(List<Occurrence> all) {
    Map<Long, List<Occurrence>> logged = new HashMap<>();
    for (Occurrence one : all) {
      if (!one.recording().key().hasTrace()) {
        logged.computeIfAbsent(one.recording().key().content(), _ -> new ArrayList<>()).add(one);
      }
    }
    List<Occurrence> result = new ArrayList<>(all.size());
    Map<Long, List<Occurrence>> unlogged = new HashMap<>();
    for (Occurrence one : all) {
      Recording.Key key = one.recording().key();
      if (!one.recording().isInLog() && logged.containsKey(key.content())) {
        unlogged.computeIfAbsent(key.content(), _ -> new ArrayList<>()).add(one);
      } else if (key.hasTrace()) {
        result.add(one);
      }
    }
    logged.forEach((content, records) -> {
      List<Occurrence> spans = unlogged.get(content);
      if (spans == null) {
        result.addAll(records);
      } else {
        pair(sortedByTime(records), sortedByTime(spans), result);
      }
    });
    return result;
  }

  /** Compares a copy of the times, because following the references misses the CPU's caches. */
  private static List<Occurrence> sortedByTime(List<Occurrence> all) {
    long[] times = all.stream().mapToLong(Occurrence::unixNanos).toArray();
    int[] order =
        IndirectSort.mergesort(
            0,
            times.length,
            (left, right) ->
                times[left] == times[right]
                    ? Occurrence.BY_TIME.compare(all.get(left), all.get(right))
                    : Long.compare(times[left], times[right]));
    return Arrays.stream(order).mapToObj(all::get).toList();
  }

  /** Both lists are sorted by time, and have at least one element. */
  private static void pair(
      List<Occurrence> records, List<Occurrence> spans, List<Occurrence> result) {
    long window = window(spans);
    int next = 0;
    for (Occurrence record : records) {
      int unpaired = record.recording().count();
      while (unpaired > 0
          && next < spans.size()
          && spans.get(next).unixNanos() - record.unixNanos() <= window) {
        Occurrence span = spans.get(next++);
        boolean isNear = record.unixNanos() - span.unixNanos() <= window;
        result.add(isNear ? span.with(span.recording().logged()) : span);
        unpaired -= isNear ? 1 : 0;
      }
      if (unpaired > 0) {
        result.add(record.with(record.recording().withCount(unpaired)));
      }
    }
    result.addAll(spans.subList(next, spans.size()));
  }

  /**
   * The distance up to which a log record pairs with one of some spans, which are sorted by time. A
   * sample rarely has both recordings of an exception, so there a record pairs with a similar one.
   */
  private static long window(List<Occurrence> spans) {
    if (spans.getFirst().level() == 0) {
      return PROPAGATION_NANOS;
    }
    long meanGap = (spans.getLast().unixNanos() - spans.getFirst().unixNanos()) / spans.size();
    return Math.max(PROPAGATION_NANOS, LongMath.saturatedMultiply(SAMPLED_PAIR_GAPS, meanGap));
  }
}
