package io.heliograph.logindex.record;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.logindex.LogFields;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.PageFilter;
import io.heliograph.storage.page.DecodeMeter;
import io.heliograph.storage.page.EncodedPage;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Format version 6 stays searchable. Its page has the strings of {@link #body}, and then the map
 * {@code {"lastEvent": ["Order 12 filled"]}}.
 */
class TemplatesGoldenTest {
  private static final int STRINGS = 400;

  private static String body(int row) {
    return "order %x1%s after %dms".formatted(row, row % 2 == 0 ? "failed" : " sent", row)
        + " ".repeat(200);
  }

  @Test
  void page_withTemplatesAndLetters_isSearched() throws IOException, URISyntaxException {
    Path path =
        Path.of(requireNonNull(getClass().getResource("/format/v6/log-record-page.bin")).toURI());
    try (ReadableFile file = ReadableFile.open(path)) {
      RecordPage page =
          new RecordPage(EncodedPage.open(file, 0, (int) Files.size(path), DecodeMeter.NONE));

      assertThat(page.stringBodies().column().exampleCount()).isEqualTo(2);
      for (String text : List.of("sent after", "failed", "a1failed", "after 39", "refused")) {
        assertThat(
                PageFilter.compile(new Filter.Substring(LogFields.BODY, text, false))
                    .evaluate(page, SearchBudget.unlimited(new MemoryBudget(1 << 20), () -> 0))
                    .toArray())
            .as(text)
            .isEqualTo(
                IntStream.range(0, STRINGS).filter(row -> body(row).contains(text)).toArray());
      }
      assertThat(List.of("lastevent", "order 12 FILLED")).allMatch(page::mapsMayContain);
      assertThat(page.mapsMayContain("timeout")).isFalse();
    }
  }
}
