package io.heliograph.logindex.record;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.logindex.LogFields;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.PageFilter;
import io.heliograph.storage.filter.ValuePredicate;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.DecodeMeter;
import io.heliograph.storage.page.EncodedPage;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.testkit.Seeds;
import io.heliograph.wire.log.LogRecordView;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A search by templates finds the same bodies as a test of each body. */
class BodyTemplatesRandomizedTest {
  private static final int ROWS = 1_500;
  private static final String VARIABLE = "<>";

  /** Words that begin or end with hex digits, and separators that can join a variable. */
  private static final List<String> PLAIN =
      List.of(
          "failed",
          "FAILED",
          "accepted",
          "order",
          "Order",
          "face",
          "ms",
          "x",
          "ed",
          "a",
          " ",
          " ",
          " ",
          " ",
          "-",
          ".",
          "=",
          "_",
          VARIABLE,
          VARIABLE,
          VARIABLE,
          VARIABLE,
          "%",
          "\\",
          "\\u00",
          "\\u00e9",
          "\\u0130",
          "#0",
          "\n",
          "deadbeef-face-<>-<>-<>");

  private static final List<String> UNUSUAL =
      List.of("\u001b[<>m", "\u001b", "\u0000", "é", "\u0301", "fa\u0130led", "日本");

  /** Some complete an escape or a UUID, and some continue a word. */
  private static final List<String> VALUES =
      List.of("1", "20", "41", "12", "2fa", "ed5", "7acce", "abc1", "1234", "0123456789ab", "0a");

  private static final Pattern VARIABLES = Pattern.compile(VARIABLE);

  private final SplittableRandom random = Seeds.random("BodyTemplatesRandomizedTest");
  private final SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(1 << 30), () -> 0);
  private final List<String> bodies = new ArrayList<>();
  private final List<ReadableFile> files = new ArrayList<>();

  @TempDir private Path directory;

  @AfterEach
  void close() {
    files.forEach(ReadableFile::close);
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private void addRandomBodies(boolean isPlain) {
    List<String> templates = new ArrayList<>();
    while (templates.size() < ROWS / 10) {
      templates.add(
          IntStream.range(0, random.nextInt(12))
              .mapToObj(_ -> pick(isPlain || random.nextInt(20) > 0 ? PLAIN : UNUSUAL))
              .collect(Collectors.joining()));
    }
    String padding = "+".repeat(100);
    while (bodies.size() < ROWS) {
      int template = random.nextInt(templates.size());
      String text = VARIABLES.matcher(templates.get(template)).replaceAll(_ -> pick(VALUES));
      String unique = " " + bodies.size() + padding;
      bodies.add(template % 2 == 0 ? text + unique : unique + text);
    }
  }

  private RecordPage write() throws IOException {
    return write(bodies.stream().map(BodyTemplatesRandomizedTest::text).toList());
  }

  private RecordPage write(List<AnyValue> values) throws IOException {
    byte[][] page = new byte[1][];
    try (RecordRows rows = RecordRows.create()) {
      rows.beginAt(0, 1, 0);
      rows.scope(new byte[0]);
      for (AnyValue body : values) {
        ResourceLogs.Builder resource = ResourceLogs.newBuilder();
        resource
            .getResourceBuilder()
            .addAttributes(
                KeyValue.newBuilder()
                    .setKey("service.name")
                    .setValue(text("s" + random.nextInt(3))));
        rows.resource(resource.build().toByteArray());
        byte[] logRecord = LogRecord.newBuilder().setBody(body).build().toByteArray();
        rows.add(new LogRecordView().wrap(logRecord, 0, logRecord.length));
      }
      rows.cut((encoded, _, _, _, _) -> {
        page[0] = new byte[encoded.remaining()];
        encoded.duplicate().get(page[0]);
      });
    }
    files.add(ReadableFile.open(Files.write(directory.resolve("" + files.size()), page[0])));
    return new RecordPage(EncodedPage.open(files.getLast(), 0, page[0].length, DecodeMeter.NONE));
  }

  private static AnyValue text(String value) {
    return AnyValue.newBuilder().setStringValue(value).build();
  }

  private Filter filter() {
    String piece = "";
    while (piece.isEmpty()) {
      String body = pick(bodies).replace("+", "");
      int from = random.nextInt(body.length());
      piece = body.substring(from, Math.min(body.length(), from + random.nextInt(1, 12)));
    }
    String word =
        pick(
            List.of(
                "failed", "accepted", "order", "face", "ms", "x", "ed", "12ms", "é", "éx", "İed"));
    return switch (random.nextInt(8)) {
      case 0 -> new Filter.Word(LogFields.BODY, word);
      case 1 -> new Filter.Phrase(LogFields.BODY, piece + " " + word);
      case 2 -> new Filter.WordPrefix(LogFields.BODY, word + pick(List.of("", "a", "e")));
      case 3 ->
          new Filter.Regex(
              LogFields.BODY,
              pick(List.of(
                      ".*(?:%s|ms).*",
                      "(?i).*%s.*", ".*%s[0-9a]+.*", ".*\\b%s\\b.*", "%s.*", ".*%s$.*"))
                  .formatted(word));
      default -> new Filter.Substring(LogFields.BODY, piece, random.nextBoolean());
    };
  }

  private RowSet oneByOne(Filter filter) {
    ValuePredicate test = PageFilter.valuePredicate(filter);
    test.begin(budget);
    return RowSet.all(bodies.size())
        .where(row -> {
          byte[] body = bodies.get(row).getBytes(StandardCharsets.UTF_8);
          return test.text(body, 0, body.length);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anyTextSearch_equalsATestOfEachBody(boolean isPlain) throws IOException {
    addRandomBodies(isPlain);
    RecordPage page = write();
    assertThat(page.stringBodies().column().exampleCount()).isLessThan(ROWS / 2);

    for (int i = 0; i < 200; i++) {
      Filter filter = filter();
      assertThat(PageFilter.compile(filter).evaluate(page, budget))
          .as("%s", filter)
          .isEqualTo(oneByOne(filter));
    }
    for (int row = 0; row < ROWS; row++) {
      assertThat(AnyValue.parseFrom(page.body(row).unsafeArray())).isEqualTo(text(bodies.get(row)));
    }
  }

  @Test
  void bytesAmongTheStrings_areSearchedAsText() throws IOException {
    addRandomBodies(true);
    List<AnyValue> values = new ArrayList<>();
    for (String body : bodies) {
      ByteString bytes = ByteString.copyFromUtf8(body);
      values.add(
          random.nextInt(9) == 0 ? AnyValue.newBuilder().setBytesValue(bytes).build() : text(body));
    }
    RecordPage page = write(values);
    assertThat(page.stringBodies().column().exampleCount()).isLessThan(ROWS / 2);

    for (int i = 0; i < 50; i++) {
      Filter filter = filter();
      assertThat(PageFilter.compile(filter).evaluate(page, budget))
          .as("%s", filter)
          .isEqualTo(oneByOne(filter));
    }
  }

  @Test
  void commonWord_isFoundWithoutDecompressingItsLines() throws IOException {
    for (int row = 0; row < ROWS; row++) {
      bodies.add(
          "Orders#%x %s after %dms".formatted(row * 16 + 1, row % 2 == 0 ? "failed" : "sent", row)
              + " ".repeat(200));
    }
    for (Filter filter :
        List.of(
            new Filter.Substring(LogFields.BODY, "failed after", false),
            new Filter.Word(LogFields.BODY, "FAILED"),
            new Filter.Regex(LogFields.BODY, "(?i).*(failed|refused).*"))) {
      RecordPage page = write();

      assertThat(PageFilter.compile(filter).evaluate(page, budget).count()).isEqualTo(ROWS / 2);
      assertThat(page.stringBodies().column().hasCompressedParts()).as("%s", filter).isTrue();
    }
  }

  private RecordPage writeWithMap(AnyValue nested) throws IOException {
    addRandomBodies(true);
    List<AnyValue> values = new ArrayList<>(bodies.stream().map(body -> text(body)).toList());
    AnyValue array =
        AnyValue.newBuilder().setArrayValue(ArrayValue.newBuilder().addValues(nested)).build();
    KeyValue entry = KeyValue.newBuilder().setKey("lastEvent").setValue(array).build();
    values.add(
        AnyValue.newBuilder().setKvlistValue(KeyValueList.newBuilder().addValues(entry)).build());
    return write(values);
  }

  @Test
  void fewMaps_areRuledOutByTheirLetters() throws IOException {
    RecordPage page = writeWithMap(text("Order 12 filled, naïve"));

    assertThat(List.of("lastevent", "ORDER 12", "der 12 fill", "naïve", "12", "x"))
        .allMatch(page::mapsMayContain);
    assertThat(List.of("timeout", "order 12 failed")).noneMatch(page::mapsMayContain);
  }

  @Test
  void mapWithBytes_mayContainAnyTextAsBase64() throws IOException {
    AnyValue bytes = AnyValue.newBuilder().setBytesValue(ByteString.copyFromUtf8("x")).build();

    assertThat(writeWithMap(bytes).mapsMayContain("timeout")).isTrue();
  }

  @Test
  void examplesOutOfRange_makeTheSearchReadTheirBodies() throws IOException {
    addRandomBodies(true);
    BodiesOfType strings = write().stringBodies();
    BytesColumn column = strings.column();
    long[] examples = IntStream.of(column.examplesOfOthers()).asLongStream().toArray();
    for (int i = 0; i < examples.length; i += 1 + random.nextInt(3)) {
      examples[i] = random.nextBoolean() ? -1 - random.nextInt(9) : random.nextInt(ROWS, 1 << 30);
    }
    BytesColumn corrupt = column.withExamples(column.exampleCount(), () -> LongColumn.of(examples));

    for (int i = 0; i < 50; i++) {
      Filter filter = filter();
      ValuePredicate test = PageFilter.valuePredicate(filter);
      test.begin(budget);
      assertThat(strings.rowsOf(test.texts(corrupt, budget)))
          .as("%s", filter)
          .isEqualTo(oneByOne(filter));
    }
  }
}
