package io.heliograph.gateway.zipkin;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zipkin2.Span;

/** Spans from Zipkin clients are returned as they were sent, for any content. */
class ZipkinRandomizedTest {

  private static final int SPANS = 500;

  @Test
  void spans_equalTheExportedSpans(@TempDir Path directory) throws IOException {
    RandomZipkinSpans random = new RandomZipkinSpans(Seeds.random("ZipkinRandomizedTest"));
    List<Span> spans = Stream.generate(random::next).limit(SPANS).toList();
    try (ZipkinServer server = ZipkinServer.open(directory, InstantSource.system())) {
      HttpStorage storage = new HttpStorage.Builder(server).build();
      storage.accept(spans).execute();

      for (Span span : spans) {
        assertThat(storage.getTrace(span.traceId()).execute()).containsExactly(span);
      }
    }
  }
}
