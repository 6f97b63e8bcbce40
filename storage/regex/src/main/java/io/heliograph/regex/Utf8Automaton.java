package io.heliograph.regex;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One acyclic deterministic automaton for the UTF-8 encodings of several code point sets. Equal
 * states are merged, so the classes of an expression share most of their states. Confined to one
 * thread.
 */
final class Utf8Automaton {

  /** No code point of the set begins with these bytes. */
  static final int NO_MATCH = -1;

  /** The bytes are a code point of the set. */
  static final int ACCEPTED = -2;

  /** Code points that UTF-8 cannot encode. */
  private static final CodePoints SURROGATES = CodePoints.range(0xd800, 0xdfff);

  /** For each state, pairs of the last byte of a byte range and the next state. */
  private final List<int[]> states = new ArrayList<>();

  private final Map<List<Integer>, Integer> numbers = new HashMap<>();
  private final Map<CodePoints, Integer> starts = new HashMap<>();

  /** For each number of remaining bytes, the state that accepts any continuation bytes. */
  private final int[] acceptAllStates = {ACCEPTED, NO_MATCH, NO_MATCH, NO_MATCH};

  private int rangeCount;

  /** Collects the target state of each byte, in byte order. */
  private static final class Targets {

    private final List<Integer> ranges = new ArrayList<>();

    void add(int value, int target) {
      int last = ranges.size() - 1;
      if (last > 0 && ranges.get(last) == target) {
        ranges.set(last - 1, value);
      } else {
        ranges.add(value);
        ranges.add(target);
      }
    }
  }

  /** The number of ranges in all distinct sets so far, as a measure of their cost. */
  int rangeCount() {
    return rangeCount;
  }

  int[][] states() {
    return states.toArray(int[][]::new);
  }

  /** The state before the first byte of a code point of {@code points}. */
  int start(CodePoints points) {
    return starts.computeIfAbsent(points, this::makeStart);
  }

  private int makeStart(CodePoints points) {
    rangeCount += points.rangeCount();
    CodePoints two = points.within(0x80, 0x7ff);
    CodePoints three = points.within(0x800, 0xffff).without(SURROGATES);
    CodePoints four = points.within(0x10000, Character.MAX_CODE_POINT);
    Targets targets = new Targets();
    for (int lead = 0; lead < 0x80; lead++) {
      targets.add(lead, points.contains(lead) ? ACCEPTED : NO_MATCH);
    }
    targets.add(0xc1, NO_MATCH);
    for (int lead = 0xc2; lead < 0xe0; lead++) {
      targets.add(lead, tail(two, (lead & 0x1f) << 6, 1));
    }
    for (int lead = 0xe0; lead < 0xf0; lead++) {
      targets.add(lead, tail(three, (lead & 0xf) << 12, 2));
    }
    for (int lead = 0xf0; lead < 0xf5; lead++) {
      targets.add(lead, tail(four, (lead & 7) << 18, 3));
    }
    targets.add(0xff, NO_MATCH);
    return number(targets);
  }

  /** The state that expects {@code bytes} more bytes, for the code points from {@code first}. */
  private int tail(CodePoints points, int first, int bytes) {
    int last = first + (1 << (6 * bytes)) - 1;
    if (!points.containsAny(first, last)) {
      return NO_MATCH;
    }
    boolean acceptsAll = points.containsAll(first, last);
    if (acceptsAll && acceptAllStates[bytes] != NO_MATCH) {
      return acceptAllStates[bytes];
    }
    Targets targets = new Targets();
    targets.add(0x7f, NO_MATCH);
    if (bytes == 1) {
      for (int point = first; point <= last; point++) {
        boolean isAccepted = points.contains(point);
        point = Math.min(points.endOfRun(point), last);
        targets.add(0x80 + point - first, isAccepted ? ACCEPTED : NO_MATCH);
      }
    } else {
      for (int i = 0; i < 64; i++) {
        targets.add(0x80 + i, tail(points, first + (i << (6 * (bytes - 1))), bytes - 1));
      }
    }
    targets.add(0xff, NO_MATCH);
    int state = number(targets);
    if (acceptsAll) {
      acceptAllStates[bytes] = state;
    }
    return state;
  }

  private int number(Targets targets) {
    Integer known = numbers.get(targets.ranges);
    if (known != null) {
      return known;
    }
    states.add(targets.ranges.stream().mapToInt(Integer::intValue).toArray());
    numbers.put(targets.ranges, states.size() - 1);
    return states.size() - 1;
  }
}
