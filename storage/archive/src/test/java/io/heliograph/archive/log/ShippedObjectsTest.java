package io.heliograph.archive.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Range;
import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.DirectoryObjectStore;
import io.heliograph.objectstore.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what is concluded from the keys alone. */
final class ShippedObjectsTest {

  @TempDir Path directory;
  private ObjectStore bucket;

  @BeforeEach
  void open() throws IOException {
    bucket = DirectoryObjectStore.open(directory);
  }

  @AfterEach
  void close() {
    bucket.close();
  }

  private String put(long from, long to, long settled) throws IOException {
    String key = "log/%019d-%019d-%d-1-1-%s.frames".formatted(from, to, settled, new UUID(1, 1));
    bucket.put(key, Content.of(new byte[1]));
    return key;
  }

  @Test
  void cleanup_deletesNoNeededFrame_andNothingOfTheLastBatch() throws IOException {
    String first = put(0, 10, 0);
    String second = put(10, 20, 10);
    put(20, 30, 20);
    put(30, 40, 20);
    ShippedObjects objects = ShippedObjects.list(bucket, "log/");

    assertThat(objects.keysBelow(19)).containsExactly(first);
    assertThat(objects.keysBelow(20)).containsExactly(first, second);
    assertThat(objects.keysBelow(40)).containsExactly(first, second);
  }

  @Test
  void shipper_resumesAtTheHoleThatACrashLeft_andKnowsThatEarlierFramesAreWhole()
      throws IOException {
    put(0, 10, 0);
    put(20, 30, 10);

    assertThat(ShippedObjects.list(bucket, "log/").contiguous())
        .isEqualTo(Range.closedOpen(0L, 10L));
  }

  @Test
  void listFrom_goesBackOnlyAsFarAsTheObjectWithTheOffset() throws IOException {
    put(0, 1_000_000, 0);
    String containing = put(1_000_000, 1_050_000, 1_000_000);
    String later = put(1_040_000, 1_060_000, 1_040_000);

    assertThat(ShippedObjects.listFrom(bucket, "log/", 1_040_000).all())
        .map(ShippedObject::key)
        .containsExactly(containing, later);
  }

  @ParameterizedTest
  @CsvSource({"5, 5, 5", "5, 9, 6"})
  void keyWithImpossibleOffsets_isAnError(long from, long to, long settled) throws IOException {
    String key = put(from, to, settled);

    assertThatThrownBy(() -> ShippedObjects.list(bucket, "log/")).hasMessageContaining(key);
  }

  @Test
  void verify_distinguishesLostFramesFromAnIncompleteUpload() throws IOException {
    put(0, 10, 0);
    put(20, 30, 20);
    put(40, 50, 30);
    List<String> findings = new ArrayList<>();

    assertThat(ShippedObjects.verify(bucket, "log/", findings::add)).isZero();

    assertThat(findings)
        .endsWith(
            "log/: no object has offsets [10, 20)",
            "log/: no object has offsets [30, 40), whose upload was incomplete");
  }
}
