package io.heliograph.logindex;

import static io.heliograph.logindex.Requests.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.heliograph.logindex.pattern.LogPatterns;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogPatternsTest {

  private static final int UNRELATED = 70_000;

  @TempDir private Path directory;
  private LogIndexFixture fixture;

  @BeforeEach
  void open() {
    fixture = new LogIndexFixture(LogIndexConfig.DEFAULT, directory);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private LogPatterns patterns(int limit) {
    return new IndexReads(fixture.index(), fixture.budget())
        .patterns(TimeRange.ALL, Filter.ALL, limit, 10, Sampling.NONE);
  }

  private List<String> templates(String... bodies) {
    List<LogRecord> records = new ArrayList<>();
    for (String body : bodies) {
      records.add(at(records.size(), body));
    }
    fixture.send(Requests.of("gateway", records));
    return patterns(100).patterns().stream().map(MessagePattern::template).toList();
  }

  @Test
  void numbersTimesAndIds_areOneWildcardEach() {
    assertThat(
            templates(
                "2026-01-02T10:11:12.123Z user 7 at 10.0.0.1:8080 took -1.5s",
                "2026-01-03T00:00:00.000Z user 12 at 10.1.2.3:9090 took 12ms"))
        .containsExactly("<*> user <*> at <*> took <*>");
  }

  @Test
  void wordsWithFewValues_splitPatternsAndOthersVary() {
    List<String> bodies = new ArrayList<>();
    for (char name = 'a'; name <= 'z'; name++) {
      bodies.add("order of " + name + "lex accepted");
      bodies.add("order of " + name + "lex rejected");
    }
    assertThat(templates(bodies.toArray(String[]::new)))
        .containsExactly("order of <*> accepted", "order of <*> rejected");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [Sun Dec 06 23:59:11 2026] up     | [Mon Dec 07 00:00:11 2026] up    | [<*>] up
          Jun 30 23:59:11 up                | Jul  1 00:00:11 up               | <*> up
          at Thu, 31 Dec 2026 23:59:11 GMT  | at Fri, 01 Jan 2027 00:00:11 GMT | at <*> GMT
          [30/Apr/2026:23:59:11 +0100] up   | [01/May/2026:00:00:11 -0500] up  | [<*>] up
          due Friday, May 1, 11:59 AM sharp | due Monday, JUNE 1, 1:00 PM sharp | due <*> sharp
          closed on saturday                | closed on sunday                 | closed on <*>
          block blk_-7 lost                 | block blk_1234 lost              | block <*> lost
          moved 1,-2                        | moved -1,2                       | moved <*>
          profit -$5.20                     | profit $7                        | profit <*>
          rows:    5                        | rows: 1200                       | rows: <*>
          peer fe80::c6b3:1ff left          | peer aa:bb:cc:0d:ee:ff left      | peer <*> left
          freed 900 B of memory             | freed 1.5 KB of memory           | freed <*> <*> of memory
          """)
  void datesSignsAddressesAndUnits_doNotSplitAPattern(String one, String other, String template) {
    assertThat(templates(one, other)).containsExactly(template);
  }

  @Test
  void wordsThatResembleDatesUnitsOrAddresses_areKept() {
    String[] bodies = {
      "May not be null",
      "order 5 may fail",
      "Decoded 5 rows",
      "using plan B",
      "using plan S",
      "Feed::add failed"
    };

    assertThat(templates(bodies))
        .containsExactlyInAnyOrder(
            Stream.of(bodies).map(body -> body.replace("5", "<*>")).toArray(String[]::new));
  }

  @Test
  void manyPathsOfDifferentDepth_areOneVariable_andFewAreNot() {
    List<String> bodies =
        new ArrayList<>(List.of("served /orders/7 from cache", "served /login from cache"));
    for (int depth = 0; depth < 6; depth++) {
      bodies.add("cannot open /var/" + "old/".repeat(depth) + "app.log: denied");
      bodies.add("cannot open /var/" + "old/".repeat(depth) + "app.log: missing");
    }

    assertThat(templates(bodies.toArray(String[]::new)))
        .containsExactlyInAnyOrder(
            "cannot open /var/<*>.log: denied",
            "cannot open /var/<*>.log: missing",
            "served /orders/<*> from cache",
            "served /login from cache");
  }

  @Test
  void everyRecordHasAPattern_whateverItsBody() {
    List<LogRecord> records = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      KeyValueList.Builder map = KeyValueList.newBuilder();
      map.addValuesBuilder().setKey("message").getValueBuilder().setStringValue("order filled");
      map.addValuesBuilder().setKey("order").getValueBuilder().setStringValue("ORD-" + i);
      map.addValuesBuilder().setKey("final").getValueBuilder().setBoolValue(i == 0);
      records.add(at(i, "").toBuilder().setBody(AnyValue.newBuilder().setKvlistValue(map)).build());
    }
    records.add(at(3, "").toBuilder().clearBody().setEventName("app.started").build());
    records.add(at(4, "").toBuilder().setBody(AnyValue.newBuilder().setDoubleValue(1.5)).build());
    fixture.send(Requests.of("gateway", records));

    assertThat(patterns(10).patterns())
        .extracting(MessagePattern::template, MessagePattern::count)
        .containsExactly(
            tuple("{\"message\":\"order filled\",\"order\":\"ORD-<*>\",\"final\":<*>}", 3L),
            tuple("app.started", 1L),
            tuple("<*>", 1L));
  }

  @Test
  void stackTraces_doNotSplitAPattern_butOtherLinesDo() {
    assertThat(
            templates(
                "order 1 failed\njava.io.IOException: closed\n\tat a.B.c(B.java:7)",
                "order 2 failed\nTraceback (most recent call last):\n  File \"a.py\", line 7",
                "order 3 failed\ngoroutine 1 [running]:\nmain.run()\n\t/app/main.go:7",
                "order 5 failed\n#0 0x55d0 in firm::run() at main.cc:7",
                "order 4 failed\nat the venue",
                "failed:\r\nError: closed\r\n    at run (a.js:7)"))
        .containsExactly(
            "order <*> failed…",
            "failed:\r\nError: closed\r\n    at run (a.js:<*>)",
            "order <*> failed\nat the venue");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027-01-04 09:30:00.123 INFO [main] gateway - %s",
        "Jan  4 09:30:00 db-a.example.org shop[7]: %s",
        "{\"level\":\"info\",\"app\":\"shop\",\"msg\":\"%s\"}",
        "level=info app=shop msg=\"%s\""
      })
  void shortMessages_stayApartAfterAHeader(String form) {
    Stream<String> messages =
        Stream.of(
            "order was rejected",
            "cache warmed up",
            "lost the connection",
            "new day started",
            "config file reloaded",
            "user logged in",
            "disk almost full");
    assertThat(templates(messages.map(form::formatted).toArray(String[]::new))).hasSize(7);
  }

  @Test
  void hostsAndThreads_doNotSplitAPattern_butLevelsTagsAndProseDo() {
    assertThat(
            templates(
                "Jan  4 09:30:00 alpha sshd[7]: closed",
                "Jan  4 09:30:00 web123 sshd[8]: closed",
                "09:30:00 INFO [main] a.Cart - full",
                "09:30:00 INFO [IO worker 2] a.Cart - full",
                "09:30:00 WARN [main] a.Cart - full",
                "09:30:00 INFO [BUY] sent",
                "09:30:00 INFO [SELL] sent",
                "5 orders rejected: late",
                "5 quotes rejected: late"))
        .containsExactlyInAnyOrder(
            "<*> sshd[<*>]: closed",
            "<*> INFO [<*>] a.Cart - full",
            "<*> WARN [main] a.Cart - full",
            "<*> INFO [BUY] sent",
            "<*> INFO [SELL] sent",
            "<*> orders rejected: late",
            "<*> quotes rejected: late");
  }

  @ParameterizedTest
  @ValueSource(strings = {"|", "\u0001", "\\u0001", "^A", "#001"})
  void fixMessages_haveAPatternForEachType(String separator) {
    List<String> bodies = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    for (String type : List.of("0", "5", "A", "D", "F", "G", "H", "AE")) {
      String form =
          ("in 8=FIX.4.4|9=#n|35=" + type + "|55=#s|58=took #n ms|10=#n| ok")
              .replace("|", separator);
      bodies.add(form.replace("#n", "7").replace("#s", "ACME"));
      bodies.add(form.replace("#n", "120").replace("#s", "EUR/USD".repeat(100)));
      expected.add(form.replaceAll("#[ns]", "<*>"));
    }
    assertThat(templates(bodies.toArray(String[]::new)))
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  @Test
  void accessLog_hasAPatternForEachStatus() {
    assertThat(
            templates(
                Stream.of(200, 200, 201, 302, 400, 404, 500)
                    .map(status -> "\"GET /cart HTTP/1.1\" " + status + " 512")
                    .toArray(String[]::new)))
        .hasSize(6)
        .contains("\"GET /cart HTTP/<*>\" 500 <*>");
  }

  @Test
  void longStrings_areComparedByPrefix() {
    String begin = "stack ".repeat(100);
    assertThat(templates(begin + "one", begin + "two")).containsExactly("stack ".repeat(85) + "…");
  }

  /**
   * With more patterns than are kept, the frequent one is exact and the response reports the
   * omissions.
   */
  @Test
  @Tag("slow")
  void twentyThousandKinds_areAllCounted() {
    sendUnrelated(20_000);

    LogPatterns patterns = patterns(1);

    assertThat(patterns.statistics().complete()).isTrue();
    assertThat(patterns.kinds()).isEqualTo(20_001);
  }

  private void sendUnrelated(int count) {
    List<LogRecord> records = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      StringBuilder body = new StringBuilder("x");
      for (int rest = i; rest > 0; rest /= 6) {
        body.append(".!?&#%".charAt(rest % 6)).append('x');
      }
      records.add(at(i, body.toString()));
      records.add(at(i, "heartbeat " + i));
    }
    fixture.send(Requests.of("gateway", records));
  }

  @Test
  @Tag("slow")
  void tooManyKinds_areMarked() {
    sendUnrelated(UNRELATED);

    LogPatterns patterns = patterns(1);

    assertThat(patterns.patterns().getFirst().template()).isEqualTo("heartbeat <*>");
    assertThat(patterns.patterns().getFirst().count()).isEqualTo(UNRELATED);
    assertThat(patterns.total()).isEqualTo(2 * UNRELATED);
    assertThat(patterns.statistics().complete()).isFalse();
  }
}
