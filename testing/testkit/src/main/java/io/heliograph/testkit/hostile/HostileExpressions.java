package io.heliograph.testkit.hostile;

import java.util.List;
import java.util.SplittableRandom;

/** Regular expressions that are expensive to compile or match. */
final class HostileExpressions {

  private static final List<String> ALL =
      List.of(
          "(a?){400}a{400}",
          "((a|a)*)*b",
          "(x+x+)+y",
          ".*.*.*.*.*.*.*.*order.*=.*",
          "(.*){200}x",
          "(.{0,100}o){10}",
          "(\\p{L}|\\p{N}|\\p{P}|\\s){300}",
          "[\\p{L}\\p{N}]{900}",
          "(?i)(order|payment|ship|cancel){200}",
          "(a{1000}){1000}",
          "((a{10}){0,900})",
          "\\x{10ffff}{1000}",
          "(a|b|c|d|e|f|g|h)*a(a|b|c|d|e|f|g|h){200}",
          "(".repeat(300) + "x" + ")*".repeat(300),
          "(".repeat(5_000),
          "(?:" + "word|".repeat(20_000) + "x)");

  private HostileExpressions() {}

  static String any(SplittableRandom random) {
    return ALL.get(random.nextInt(ALL.size()));
  }
}
