package io.heliograph.logindex;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.heliograph.base.text.Escapes;
import io.heliograph.base.text.FixFields;
import io.heliograph.logindex.body.RecordLevel;
import io.heliograph.logindex.pattern.MessageTemplates;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.wire.log.LogRecordView;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Passes arbitrary lines to the parsers of FIX messages, escapes, levels and headers. */
final class LogLineFuzzer {
  private static final List<String> PIECES =
      List.of(
          "8=FIX.4.4",
          "8=FIX.4.4|9=1|",
          "8=FIX.4.4\\u000135=",
          "|58=",
          "|10=",
          "|",
          "\\u0001",
          "\\u003d",
          "\\u001b[",
          "\\",
          "#0",
          "%",
          "^",
          "=",
          "7",
          "8",
          " ",
          " ",
          "\n",
          "\"",
          "{",
          "\"}",
          "[",
          "]",
          ":",
          "INFO",
          "E",
          "LOG_",
          "a.",
          "-",
          "é",
          "\"msg\":\"",
          "HTTP/1.1\" ",
          "|1=a".repeat(60),
          "y".repeat(250));

  @FuzzTest(maxDuration = "5m")
  void anyLine_isParsed(byte[] line) {
    check(line);
  }

  @Test
  void anyMixOfSyntax_isParsed() {
    SplittableRandom random = Seeds.random("LogLineFuzzer");
    for (int round = 0; round < Rounds.of(2_000, 200_000); round++) {
      check(
          random
              .ints(random.nextInt(16), 0, PIECES.size())
              .mapToObj(PIECES::get)
              .collect(Collectors.joining())
              .getBytes(UTF_8));
    }
  }

  private static void check(byte[] line) {
    FixFields fields = FixFields.ofFragments();
    fields.reset(line, 0, line.length);
    for (int end = 0; fields.next(); end = fields.valueEnd()) {
      assertThat(List.of(end + 1, fields.valueStart(), fields.valueEnd(), line.length)).isSorted();
    }
    assertThat(Escapes.blanked(line, 0, line.length)).hasSameSizeAs(line);
    byte[] record = Requests.at(1, new String(line, UTF_8)).toByteArray();
    assertThat(RecordLevel.found(new LogRecordView().wrap(record, 0, record.length)))
        .isBetween(0, 24);
    assertThat(MessageTemplates.patterns(List.of(new MessageTemplates().of(line, 0, line.length))))
        .hasSize(1);
  }
}
