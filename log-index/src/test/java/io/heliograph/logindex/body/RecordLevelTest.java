package io.heliograph.logindex.body;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.wire.log.LogRecordView;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.logs.v1.LogRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Realistic lines, one per log format. */
class RecordLevelTest {

  private static final int TRACE = 1;
  private static final int DEBUG = 5;
  private static final int WARN = 13;
  private static final int ERROR = 17;

  private static long severity(LogRecord.Builder logRecord) {
    byte[] message = logRecord.build().toByteArray();
    return RecordLevel.found(new LogRecordView().wrap(message, 0, message.length));
  }

  private static AnyValue text(String text) {
    return AnyValue.newBuilder().setStringValue(text).build();
  }

  private static LogRecord.Builder line(String line) {
    return LogRecord.newBuilder().setBody(text(line));
  }

  private static KeyValue attribute(String key, AnyValue value) {
    return KeyValue.newBuilder().setKey(key).setValue(value).build();
  }

  @ParameterizedTest
  @CsvSource({
    "WARNING, 13",
    "Error, 17",
    "Information, 9",
    "CRITICAL, 21",
    "notice, 10",
    "SEVERE, 17",
    "' warn ', 13",
    "ERROR2, 18",
    "info4, 12",
    "LOG, 0",
    "'', 0"
  })
  void severityText_isALevelByItsName(String text, int severity) {
    assertThat(severity(LogRecord.newBuilder().setSeverityText(text))).isEqualTo(severity);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '`',
      value = {
        "{\"lvl\":1,\"level\":\"warning\",\"msg\":\"An error was retried\"} → 13",
        "{\"level\":50,\"time\":1790000000000,\"msg\":\"no stock\"} → 17",
        "{\"@timestamp\":\"2026-10-02\",\"log\":{\"level\":\"ERROR\"},\"message\":\"x\"} → 17",
        "{\"log.level\":\"info\",\"message\":\"error\"} → 9",
        "{\"level\":\"\\u001b[32minfo\\u001b[39m\",\"message\":\"x\"} → 9",
        "{\"message\":\"cut off\",\"level\":\"debug\",\"thread\":\"ma → 5",
        "2026-10-02T09:30:00.1Z stderr F {\"severity\":\"ERROR\",\"message\":\"x\"} → 17",
        "{\"pid\":7,\"level\":40} → 13",
        "{\"log\":{\"level\":40}} → 13",
        "{\"level\":50,\"stack\":\"cut off → 17",
        "ts=2 level=error msg=\"no stock\" → 17",
        "time=\"2026-10-02 09:30\" lvl=\"warn\" msg=x → 13",
        "2026-10-02 09:30:00.123 DEBUG --- [   scheduling-1] shop.Picker : picked → 5",
        "09:30:00.123 [main] WARN  shop.Stock - low → 13",
        "2026-10-02 09:30:00.123 | INFO     | shop:main:1 - up → 9",
        "[2026-10-02T09:30:00,123][WARN ][o.e.c.Node] [n1] slow → 13",
        "2026/10/02 09:30:00 [error] 31#31: *1 open() failed → 17",
        "[Fri Oct 02 09:30:00 2026] [core:error] [pid 7] no file → 17",
        "ERROR:root:no stock → 17",
        "warn: Microsoft.AspNetCore[3] → 13",
        "E1002 09:30:00.123456       1 reflector.go:12] failed → 17",
        "<11>Oct  2 09:30:00 db su: no terminal → 17",
        "<34>1 2026-10-02T09:30:00Z db su - - - INFO failed → 21",
        "<30>Oct  2 09:30:00 db cron[7]: started → 9",
        "<30>Oct  2 09:30:00 db shop[7]: level=error → 17",
        "{\"_PID\":\"7\",\"MESSAGE\":\"no disk\",\"PRIORITY\":\"4\"} → 13",
        "{\"level\":3,\"short_message\":\"no stock\"} → 17",
        "{\"@t\":\"2026-10-02\",\"@mt\":\"No {Item}\",\"@l\":\"Fatal\"} → 21",
        "{\"@t\":\"2026-10-02\",\"@m\":\"Sold\"} → 9",
        "{\"t\":{\"$date\":\"2026\"},\"s\":\"D2\",  \"c\":\"NETWORK\",  \"id\":7,\"ctx\":\"conn1\",\"msg\":\"x\"} → 5",
        "2026-10-02T09:30:00.123+0200 W NETWORK  [conn1] slow → 13",
        "E20270104 09:30:00.123456  4411 book.cc:88] x → 17",
        "09:30:00.123456789 [4411] book.cpp:88             LOG_ERROR     root x → 17",
        "09:30:00.1 [4411] book.cpp:88 LOG_TRACE_L2 root x → 1",
        "[2027-01-04 09:30:00,123: WARNING/MainProcess] x → 13",
        "[2027-01-04 09:30:00] production.ERROR: x → 17",
        "2027.01.04 09:30:00.123456 [ 4411 ] {} <Error> executeQuery: x → 17",
        "01-04 09:30:00.123  4411  4420 E Orders: x → 17",
        "W/Orders( 4411): x → 13",
        "2027-01-04T09:30:00Z E! [inputs.cpu] x → 17",
        "[09:30:00] [W] x → 13",
        "2027-01-04 09:30:00 [error    ] x → 17",
        "2027-01-04 09:30:00.1|Warn|Shop.Cart|x → 13",
        "2027-01-04 09:30:00, Error                 CBS x → 17",
        "ERRO[0007] x → 17",
        "Jan  4 09:30:00 box daemon.err shop[7]: x → 17",
        "ts=1|level=warn|msg=x → 13",
        "09:30:00\u00a0ERROR\u00a0x → 17",
        "npm ERR! code ENOENT → 17",
        "2026-10-02 09:30:00 UTC [7] FATAL:  the database system is starting up → 21",
        "\u001b[2m2026-10-02\u001b[0;39m \u001b[32m INFO\u001b[0;39m started → 9",
      })
  void level_isDetectedInTheLine(String line, int severity) {
    assertThat(severity(line(line))).isEqualTo(severity);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"status\":200,\"referer\":\"https://shop.example/logs?level=error\",\"took\":0.8}",
        "{\"message\":\"level=error\",\"level\":7}",
        "10.0.0.1 - - \"GET /ERROR?level=error HTTP/1.1\" 200",
        "GET https://shop.example/logs?level=error",
        "{\"time\":1790000000000,\"side\":\"bid\",\"level\":50,\"price\":1.08}",
        "<192>too great",
        "<1,2> is a pair",
        "{\"priority\":3}",
        "{\"s\":\"F\",\"c\":12.5,\"t\":1}",
        "{\"@t\":\"2026-10-02\",\"@mt\":\"The level was cut off",
        "7 I AM here",
        "I/O error: disk",
        "I said: no",
        "09:30:00 error while reading",
        "called log.error: twice",
        "state is Status.ERROR now",
        "E12345678 is an order",
        "one of info|error|debug",
        "An error occurred",
        "error while reading",
        "panic is no answer",
        "the order that nobody ever has asked us for is now in ERROR",
        "Configuration: debug",
        ""
      })
  void nameOfALevelElsewhere_isNone(String line) {
    assertThat(severity(line(line))).isZero();
  }

  @Test
  void explicitSeverity_takesPrecedence() {
    LogRecord.Builder logRecord = line("ERROR no stock");
    assertThat(severity(logRecord)).isEqualTo(ERROR);
    logRecord.addAttributes(attribute("Level", text("debug")));
    assertThat(severity(logRecord)).isEqualTo(DEBUG);
    assertThat(severity(logRecord.clone().setSeverityText("odd"))).isZero();
    assertThat(severity(logRecord.setSeverityText("Warn"))).isEqualTo(WARN);
  }

  @Test
  void level_isDetectedInAMapBody() {
    AnyValue ten = AnyValue.newBuilder().setIntValue(10).build();
    KeyValueList map = KeyValueList.newBuilder().addValues(attribute("level", ten)).build();
    LogRecord.Builder logRecord =
        LogRecord.newBuilder().setBody(AnyValue.newBuilder().setKvlistValue(map));
    assertThat(severity(logRecord)).isZero();

    logRecord.getBodyBuilder().getKvlistValueBuilder().addValues(attribute("msg", text("x")));
    assertThat(severity(logRecord)).isEqualTo(TRACE);
    assertThat(severity(line("x").addAttributes(attribute("level", ten)))).isEqualTo(TRACE);
  }

  @Test
  void level_ofAKnownFormat_isDetectedInAttributesAndAfterLongFields() {
    AnyValue four = AnyValue.newBuilder().setDoubleValue(4).build();
    LogRecord.Builder gelf = line("x").addAttributes(attribute("level", four));
    assertThat(severity(gelf)).isZero();
    assertThat(severity(gelf.addAttributes(attribute("short_message", text("x"))))).isEqualTo(WARN);
    assertThat(severity(line("x").addAttributes(attribute("PRIORITY", text("3")))))
        .isEqualTo(ERROR);
    assertThat(severity(line("{\"MESSAGE\":\"" + "y".repeat(2_000) + "\",\"PRIORITY\":\"7\"}")))
        .isEqualTo(DEBUG);
  }

  @Test
  void level_isDetectedOnlyAtTheStart() {
    assertThat(severity(line("x=" + "y".repeat(900) + " level=warn"))).isEqualTo(WARN);
    assertThat(severity(line("x=" + "y".repeat(1_100) + " level=warn"))).isZero();
  }
}
