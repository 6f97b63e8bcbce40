package io.heliograph.regex;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.regex.Program.Kind;
import java.util.Arrays;
import java.util.List;

/** Compiles an expression to a program, from back to front. Confined to one thread. */
final class Compiler {

  /**
   * The maximum number of nodes after repetitions are expanded, plus the ranges of the classes. It
   * bounds the compile time, the program's memory and the matching time per byte.
   */
  static final int SIZE_MAX = 10_000;

  private final Utf8Automaton utf8 = new Utf8Automaton();
  private Kind[] kinds = new Kind[16];
  private int[] arguments = new int[16];
  private int[] next = new int[16];
  private int count;
  private int size;

  private Compiler() {}

  /**
   * @param endsAnywhere whether arbitrary input may follow a match
   * @throws IllegalArgumentException if the program would be too large
   */
  static Program compile(RegexNode expression, boolean endsAnywhere) {
    Compiler compiler = new Compiler();
    int match = compiler.add(Kind.MATCH, 0, 0);
    int start = compiler.compile(expression, match);
    return new Program(
        Arrays.copyOf(compiler.kinds, compiler.count),
        Arrays.copyOf(compiler.arguments, compiler.count),
        Arrays.copyOf(compiler.next, compiler.count),
        compiler.utf8.states(),
        start,
        endsAnywhere);
  }

  /** Adds the steps of {@code node} before the step {@code then}; returns the first of them. */
  private int compile(RegexNode node, int then) {
    checkArgument(
        ++size + utf8.rangeCount() <= SIZE_MAX,
        "regular expression: more than %s elements after expanding repetitions"
            + " (expected: smaller counts, fewer classes)",
        SIZE_MAX);
    return switch (node) {
      case RegexNode.OneOf(CodePoints points) -> add(Kind.TAKE, utf8.start(points), then);
      case RegexNode.Assertion(Condition condition) ->
          add(Kind.CHECK, Condition.ALL.indexOf(condition), then);
      case RegexNode.Sequence(List<RegexNode> parts) -> {
        int first = then;
        for (RegexNode part : parts.reversed()) {
          first = compile(part, first);
        }
        yield first;
      }
      case RegexNode.Choice(List<RegexNode> parts) -> {
        int first = compile(parts.getLast(), then);
        for (RegexNode part : parts.subList(0, parts.size() - 1)) {
          first = add(Kind.FORK, first, compile(part, then));
        }
        yield first;
      }
      case RegexNode.Repeat repeat -> repeat(repeat, then);
    };
  }

  private int repeat(RegexNode.Repeat repeat, int then) {
    int first = then;
    int required = repeat.min();
    if (repeat.max() == RegexNode.UNBOUNDED) {
      int loop = add(Kind.FORK, then, then);
      int body = compile(repeat.part(), loop);
      next[loop] = body;
      first = required == 0 ? loop : body;
      required--;
    } else {
      for (int i = repeat.min(); i < repeat.max(); i++) {
        first = add(Kind.FORK, then, compile(repeat.part(), first));
      }
    }
    for (int i = 0; i < required; i++) {
      first = compile(repeat.part(), first);
    }
    return first;
  }

  private int add(Kind kind, int argument, int then) {
    if (count == kinds.length) {
      kinds = Arrays.copyOf(kinds, 2 * count);
      arguments = Arrays.copyOf(arguments, 2 * count);
      next = Arrays.copyOf(next, 2 * count);
    }
    kinds[count] = kind;
    arguments[count] = argument;
    next[count] = then;
    return count++;
  }
}
