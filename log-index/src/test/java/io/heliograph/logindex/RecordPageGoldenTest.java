package io.heliograph.logindex;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.log.LogPosition;
import io.heliograph.logindex.record.RecordEncoder;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.storage.page.DecodeMeter;
import io.heliograph.storage.page.EncodedPage;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Format version 1 stays readable: the page contains the request stored next to it. */
class RecordPageGoldenTest {

  private static final long RECEIVED_UNIX_NANOS = 1_700_000_000_000_000_000L;
  private static final long OFFSET = 7;

  private static Path golden(String name) throws URISyntaxException {
    URL url = Objects.requireNonNull(RecordPageGoldenTest.class.getResource("/format/v1/" + name));
    return Path.of(url.toURI());
  }

  @Test
  void page_ofEveryKindOfRecord_isRead() throws IOException, URISyntaxException {
    LogsData request =
        LogsData.parseFrom(Files.readAllBytes(golden("log-record-page-request.bin")));
    List<ModelRecord> sent =
        LogIndexFixture.model(request, new LogPosition(0, OFFSET), RECEIVED_UNIX_NANOS);
    Path path = golden("log-record-page.bin");
    try (ReadableFile file = ReadableFile.open(path)) {
      EncodedPage encoded = EncodedPage.open(file, 0, (int) Files.size(path), DecodeMeter.NONE);
      RecordPage page = new RecordPage(encoded);
      assertThat(page.rowCount()).isEqualTo(sent.size());
      for (int row = 0; row < sent.size(); row++) {
        assertRow(page, row, sent.get(row));
      }
    }
  }

  private static void assertRow(RecordPage page, int row, ModelRecord sent) throws IOException {
    RecordEncoder encoder = new RecordEncoder(page);
    ResourceLogs resource = ResourceLogs.parseFrom(page.origins().resource(page.resourceRow(row)));
    ScopeLogs scope = ScopeLogs.parseFrom(page.origins().scope(page.scopeRow(row)));
    assertThat(page.offset(row)).isEqualTo(OFFSET);
    assertThat(page.index(row)).isEqualTo(sent.id().index());
    assertThat(page.orderTimes().at(row)).isEqualTo(sent.orderUnixNanos());
    assertThat(LogRecord.parseFrom(encoder.record(row).toArray())).isEqualTo(sent.record());
    assertThat(resource.getResource()).isEqualTo(sent.resource());
    assertThat(resource.getSchemaUrl()).isEqualTo(sent.resourceSchemaUrl());
    assertThat(scope.getScope()).isEqualTo(sent.scope());
    assertThat(scope.getSchemaUrl()).isEqualTo(sent.scopeSchemaUrl());
  }
}
