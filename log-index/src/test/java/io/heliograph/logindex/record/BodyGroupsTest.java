package io.heliograph.logindex.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.logindex.LogFields;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.PageFilter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.page.DecodeMeter;
import io.heliograph.storage.page.EncodedPage;
import io.heliograph.wire.log.LogRecordView;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A page whose records alternate between pods stores the bodies of each service together. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BodyGroupsTest {
  private static final int ROWS = 8_000;
  private static final int SERVICES = 8;

  /** Two for each service, and one without a service. */
  private static final int PODS = 2 * SERVICES + 1;

  private ReadableFile file;
  private int length;

  private static String service(int row) {
    return row % PODS == PODS - 1 ? "" : "service-" + row % PODS % SERVICES;
  }

  private static KeyValue attribute(String key, String value) {
    return KeyValue.newBuilder()
        .setKey(key)
        .setValue(AnyValue.newBuilder().setStringValue(value))
        .build();
  }

  /** The first bodies repeat across services, so that values share entries. */
  private static AnyValue body(int row) {
    String text = "order " + (row < 600 ? row % 7 : row) + " was routed to its venue. ".repeat(8);
    KeyValueList.Builder map = KeyValueList.newBuilder().addValues(attribute("message", text));
    return switch (row % 5) {
      case 0 -> AnyValue.newBuilder().setIntValue(row).build();
      case 1, 2 -> AnyValue.newBuilder().setKvlistValue(map).build();
      default -> AnyValue.newBuilder().setStringValue(text).build();
    };
  }

  @BeforeAll
  void writePage(@TempDir Path directory) throws IOException {
    byte[][] page = new byte[1][];
    try (RecordRows rows = RecordRows.create()) {
      rows.beginAt(0, 1, 0);
      rows.scope(new byte[0]);
      for (int row = 0; row < ROWS; row++) {
        ResourceLogs.Builder resource = ResourceLogs.newBuilder();
        resource.getResourceBuilder().addAttributes(attribute("k8s.pod.name", "" + row % PODS));
        if (!service(row).isEmpty()) {
          resource.getResourceBuilder().addAttributes(attribute("service.name", service(row)));
        }
        rows.resource(resource.build().toByteArray());
        byte[] logRecord = LogRecord.newBuilder().setBody(body(row)).build().toByteArray();
        rows.add(new LogRecordView().wrap(logRecord, 0, logRecord.length));
      }
      rows.cut((encoded, _, _, _, _) -> {
        page[0] = new byte[encoded.remaining()];
        encoded.duplicate().get(page[0]);
      });
    }
    length = page[0].length;
    file = ReadableFile.open(Files.write(directory.resolve("page"), page[0]));
  }

  @AfterAll
  void close() {
    file.close();
  }

  private RecordPage open() {
    return new RecordPage(EncodedPage.open(file, 0, length, DecodeMeter.NONE));
  }

  @Test
  void everyRecord_hasItsBody() throws IOException {
    RecordPage page = open();

    for (int row = 0; row < ROWS; row++) {
      assertThat(AnyValue.parseFrom(page.body(row).unsafeArray())).isEqualTo(body(row));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"service-0", "service-4", "service-7"})
  void textSearch_inOneService_leavesOtherPartsCompressed(String service) {
    RecordPage page = open();
    Filter filter =
        Filter.and(
            Filter.equal(LogFields.SERVICE, Value.of(service)),
            new Filter.Substring(LogFields.BODY, "3 was", false));

    int[] found =
        PageFilter.compile(filter)
            .evaluate(page, SearchBudget.unlimited(new MemoryBudget(1 << 30), () -> 0))
            .toArray();

    assertThat(found)
        .isNotEmpty()
        .containsExactly(
            IntStream.range(0, ROWS)
                .filter(row -> service(row).equals(service))
                .filter(row -> body(row).toString().contains("3 was"))
                .toArray());
    assertThat(page.stringBodies().column().hasCompressedParts()).isTrue();
    assertThat(page.mapBodies().column().hasCompressedParts()).isTrue();
  }
}
