package io.heliograph.storage.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.storage.engine.stripe.StripeFloor;
import io.heliograph.storage.index.PageIndexWriter;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A store with an intact file of another version is not opened, and nothing in it is changed. */
class UnknownVersionTest {

  private final Path directory = FaultFileSystem.create().path("/store");
  private final Path sealed = directory.resolve("a/0-00000000000000000020");
  private final Path live = directory.resolve("a/0-00000000000000000030");
  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-01-01T00:00:00Z"));

  private TextStore open() {
    return new TextStore(directory, clock);
  }

  /** In addition to the modified partitions, there is one that startup would quarantine. */
  @BeforeEach
  void write() throws IOException {
    try (TextStore store = open()) {
      apply(store, 0, 20);
      seal(store);
      apply(store, 20, 30);
      seal(store);
      apply(store, 30, 40);
      store.store.checkpoint();
      StripeFloor.write(directory.resolve("a"), 0, 10);
    }
    Files.delete(directory.resolve("a/0-00000000000000000000/pages"));
  }

  private void apply(TextStore store, long from, long to) {
    for (long offset = from; offset < to; offset++) {
      store.apply("a", offset, UnixNanos.of(clock.instant()));
    }
  }

  private void seal(TextStore store) {
    clock.advance(Duration.ofHours(2));
    store.pass(UnixNanos.of(clock.instant()));
    store.runMaintenance();
    store.store.work();
  }

  @Test
  void page_file_of_a_sealed_partition() throws IOException {
    Path pages = sealed.resolve("pages");
    byte[] content = Files.readAllBytes(pages);
    little(content).putShort(4, (short) 4).putInt(28, (int) checksum(new CRC32C(), content, 28));
    Files.write(pages, content);
    assertRejected("unsupported format version of " + pages + ": 4 (expected: 1 to 3)");
  }

  @Test
  void manifest() throws IOException {
    Path manifest = sealed.resolve("manifest.json");
    String content = Files.readString(manifest).replace("\"version\" : 1", "\"version\" : 4");
    String members = content.substring(0, content.lastIndexOf(",\n"));
    long crc = checksum(new CRC32C(), members.getBytes(ISO_8859_1), members.length());
    Files.writeString(manifest, members + ",\n  \"crc32c\" : " + crc + "\n}\n");
    assertRejected("unsupported format version of " + manifest + ": 4 (expected: 1 to 3)");
  }

  @Test
  void commit_of_a_live_partition() throws IOException {
    Path index = live.resolve("index");
    try (PageIndexWriter writer = PageIndexWriter.open(index)) {
      writer.commit(Map.of("format", "99"));
    }
    assertRejected("unsupported format version of " + index + ": 99 (expected: 5)");
  }

  @Test
  void index_of_another_lucene() throws IOException {
    Path commit;
    try (Stream<Path> files = Files.list(live.resolve("index"))) {
      commit = files.filter(file -> file.toString().contains("segments_")).findAny().orElseThrow();
    }
    byte[] content = Files.readAllBytes(commit);
    int end = content.length - Long.BYTES;
    // The version follows the magic number and the length-prefixed name "segments".
    ByteBuffer.wrap(content).putInt(13, 1_000).putLong(end, checksum(new CRC32(), content, end));
    Files.write(commit, content);
    assertRejected("unsupported format version of " + live.resolve("index") + ": ", "1000");
  }

  @Test
  void manifest_of_the_store() throws IOException {
    Path manifest = directory.resolve("manifest");
    byte[] content = Files.readAllBytes(manifest);
    int end = content.length - 4;
    little(content).putInt(4, 4).putInt(end, (int) checksum(new CRC32C(), content, end));
    Files.write(manifest, content);
    assertRejected("unsupported format version of " + manifest + ": 4 (expected: 3)");
  }

  @Test
  void floor() throws IOException {
    Path floor = directory.resolve("a/floor-0");
    byte[] content = Files.readAllBytes(floor);
    little(content).putInt(4, 2).putInt(16, (int) checksum(new CRC32C(), content, 16));
    Files.write(floor, content);
    assertRejected(floor);
  }

  private static ByteBuffer little(byte[] content) {
    return ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static long checksum(Checksum checksum, byte[] content, int length) {
    checksum.update(content, 0, length);
    return checksum.getValue();
  }

  private void assertRejected(Path file) throws IOException {
    assertRejected("unsupported format version of " + file + ": 2 (expected: 1)");
  }

  private void assertRejected(String... message) throws IOException {
    Map<Path, String> before = contents();
    assertThatThrownBy(this::open)
        .isInstanceOf(UnknownVersionException.class)
        .hasMessageContainingAll(message);
    assertThat(contents()).isEqualTo(before);
  }

  private Map<Path, String> contents() throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        contents.put(file, Files.readString(file, ISO_8859_1));
      }
    }
    return contents;
  }
}
