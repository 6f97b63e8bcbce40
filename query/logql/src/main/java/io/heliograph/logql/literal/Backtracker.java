package io.heliograph.logql.literal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.logql.literal.RegexSubset.Anchor;
import io.heliograph.logql.literal.RegexSubset.Choice;
import io.heliograph.logql.literal.RegexSubset.Part;
import io.heliograph.logql.literal.RegexSubset.Run;
import io.heliograph.logql.literal.RegexSubset.Save;
import io.heliograph.logql.literal.RegexSubset.Sequence;
import io.heliograph.regex.ByteSearch;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches an expression of {@link RegexSubset} by backtracking, with RE2's leftmost-first
 * semantics. It gives up when it would have to classify a byte outside ASCII, or after a number of
 * steps that is linear in the length of the text. Confined to one thread.
 */
final class Backtracker {

  enum Result {
    MATCH,
    NO_MATCH,
    /** The backtracker gave up. */
    UNKNOWN
  }

  private static final int STEPS_PER_BYTE = 16;
  private static final int STEPS_MIN = 256;

  /** Matches the rest of the expression at a position. */
  @FunctionalInterface
  private interface Step {
    boolean matches(int at);
  }

  private final int[] slots;
  private final Step first;
  private final boolean isAnchored;

  /** The literal that every match begins with; null if there is none. */
  private final @Nullable ByteSearch prefix;

  private byte[] text = new byte[0];
  private int begin;
  private int end;

  /** Negative after giving up. */
  private long stepsLeft;

  /**
   * @param slots receives the saved positions of a match; -1 for the others
   */
  Backtracker(Part expression, int[] slots) {
    this.slots = slots;
    List<Part> parts = flatten(expression).toList();
    List<Part> withoutSaves = parts.stream().filter(part -> !(part instanceof Save)).toList();
    byte[] literal = literalAt(withoutSaves, 0);
    this.prefix = literal.length == 0 ? null : ByteSearch.of(literal, false);
    this.isAnchored = !withoutSaves.isEmpty() && withoutSaves.getFirst() == Anchor.BEGIN;
    this.first = compile(parts, 0, at -> true);
  }

  Result find(byte[] source, int from, int to) {
    text = source;
    begin = from;
    end = to;
    stepsLeft = STEPS_MIN + (long) STEPS_PER_BYTE * (to - from);
    Arrays.fill(slots, -1);
    int last = isAnchored ? from : to;
    for (int at = start(from); at >= 0 && at <= last; at = start(at + 1)) {
      boolean isMatch = first.matches(at);
      if (stepsLeft < 0) {
        return Result.UNKNOWN;
      }
      if (isMatch) {
        return Result.MATCH;
      }
    }
    return Result.NO_MATCH;
  }

  /** The next position at which a match can start; -1 if there is none. */
  private int start(int from) {
    return prefix == null ? from : prefix.find(text, from, end);
  }

  private static Stream<Part> flatten(Part part) {
    return part instanceof Sequence(List<Part> parts)
        ? parts.stream().flatMap(Backtracker::flatten)
        : Stream.of(part);
  }

  /** Returns the literal characters that start at an index of the parts. */
  private static byte[] literalAt(List<Part> parts, int from) {
    StringBuilder literal = new StringBuilder();
    for (Part part : parts.subList(from, parts.size())) {
      if (!(part instanceof Run run) || run.min() != 1 || run.max() != 1 || run.literal() < 0) {
        break;
      }
      literal.append((char) run.literal());
    }
    return literal.toString().getBytes(UTF_8);
  }

  private Step compile(List<Part> parts, int from, Step then) {
    if (from == parts.size()) {
      return then;
    }
    byte[] literal = literalAt(parts, from);
    Step next = compile(parts, from + Math.max(1, literal.length), then);
    if (literal.length > 0) {
      return at -> --stepsLeft >= 0 && startsWith(literal, at) && next.matches(at + literal.length);
    }
    return switch (parts.get(from)) {
      case Run run -> run.isGreedy() ? at -> greedy(run, at, next) : at -> lazy(run, at, next);
      case Choice(List<Part> alternatives) -> choice(alternatives, next);
      case Save(int slot) -> at -> save(slot, at, next);
      case Anchor anchor -> at -> holds(anchor, at) && next.matches(at);
      case Sequence(List<Part> inner) -> compile(inner, 0, next);
    };
  }

  private boolean startsWith(byte[] literal, int at) {
    if (end - at < literal.length) {
      return false;
    }
    for (int i = 0; i < literal.length; i++) {
      if (text[at + i] != literal[i]) {
        return false;
      }
    }
    return true;
  }

  private Step choice(List<Part> alternatives, Step next) {
    Step[] steps =
        alternatives.stream()
            .map(alternative -> compile(flatten(alternative).toList(), 0, next))
            .toArray(Step[]::new);
    return at -> {
      for (int i = 0; i < steps.length && --stepsLeft >= 0; i++) {
        if (steps[i].matches(at)) {
          return true;
        }
      }
      return false;
    };
  }

  private boolean greedy(Run run, int from, Step next) {
    for (int at = skip(run, from, run.max()); at - from >= run.min() && --stepsLeft >= 0; at--) {
      if (next.matches(at)) {
        return true;
      }
    }
    return false;
  }

  private boolean lazy(Run run, int from, Step next) {
    int at = skip(run, from, run.min());
    while (at - from >= run.min() && --stepsLeft >= 0) {
      if (next.matches(at)) {
        return true;
      }
      if (at - from == run.max() || skip(run, at, 1) == at) {
        return false;
      }
      at++;
    }
    return false;
  }

  /** The position after at most {@code count} characters of a run's class. */
  private int skip(Run run, int from, int count) {
    boolean[] characters = run.characters();
    int limit = from + Math.min(count, end - from);
    int at = from;
    while (at < limit && text[at] >= 0 && characters[text[at]]) {
      at++;
    }
    stepsLeft = at < limit && text[at] < 0 ? -1 : stepsLeft - (at - from);
    return at;
  }

  private boolean save(int slot, int at, Step next) {
    int before = slots[slot];
    slots[slot] = at;
    if (next.matches(at)) {
      return true;
    }
    slots[slot] = before;
    return false;
  }

  private boolean holds(Anchor anchor, int at) {
    return switch (anchor) {
      case BEGIN -> at == begin;
      case END -> at == end;
      case WORD_BOUNDARY -> (at > begin && isWord(text[at - 1])) != (at < end && isWord(text[at]));
    };
  }

  private static boolean isWord(byte character) {
    return character == '_' || (character >= 0 && Character.isLetterOrDigit(character));
  }
}
