package io.heliograph.cluster.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotsTest {

  private final AtomicLong nanoTime = new AtomicLong();
  private final Path root;
  private final Path file;

  SnapshotsTest(@TempDir Path root) throws IOException {
    this.root = root;
    this.file = Files.writeString(root.resolve("pages"), "committed, not yet");
  }

  private Map<String, Long> link(FileLinks links) throws IOException {
    links.link(file);
    links.limit(file, "committed".length());
    return Map.of("logs", 7L);
  }

  private Snapshots open() {
    return Snapshots.open(root, this::link, nanoTime::get);
  }

  @Test
  void file_that_grows_and_is_deleted_is_served_up_to_its_noted_length() throws Exception {
    try (Snapshots snapshots = open()) {
      SnapshotList list = snapshots.take();
      Files.writeString(file, "more", APPEND);
      Files.delete(file);

      assertThat(list.files()).containsExactly(new SnapshotList.Entry("pages", 9));
      assertThat(snapshots.read(list.id(), 0, 3, 6)).hasValue("mitted".getBytes(UTF_8));
      for (long[] beyond :
          new long[][] {{0, 3, 7}, {0, -1, 1}, {0, 0, -1}, {0, Long.MAX_VALUE, 1}, {1, 0, 0}}) {
        assertThatThrownBy(
                () -> snapshots.read(list.id(), (int) beyond[0], beyond[1], (int) beyond[2]))
            .isInstanceOf(IllegalArgumentException.class);
      }
    }
    assertThat(root.resolve(Snapshots.DIRECTORY)).isEmptyDirectory();
  }

  @Test
  void one_more_than_the_limit_is_rejected_until_one_is_released() throws Exception {
    try (Snapshots snapshots = open()) {
      UUID first = snapshots.take().id();
      for (int taken = 1; taken < Snapshots.COUNT_MAX; taken++) {
        snapshots.take();
      }
      assertThatThrownBy(snapshots::take)
          .hasMessageStartingWith("too many snapshots are being fetched");

      snapshots.release(first);

      assertThat(snapshots.take().offsets()).containsEntry("logs", 7L);
      assertThat(snapshots.read(first, 0, 0, 1)).isEmpty();
    }
  }

  @Test
  void only_the_snapshot_of_a_idle_fetcher_expires() throws Exception {
    try (Snapshots snapshots = open()) {
      UUID silent = snapshots.take().id();
      UUID read = snapshots.take().id();
      nanoTime.addAndGet(Snapshots.SILENCE_MAX.toNanos());
      assertThat(snapshots.read(read, 0, 0, 1)).isPresent();
      nanoTime.incrementAndGet();

      snapshots.expire();

      assertThat(snapshots.read(silent, 0, 0, 1)).isEmpty();
      assertThat(snapshots.read(read, 0, 0, 1)).isPresent();
      assertThat(FileLinks.children(root.resolve(Snapshots.DIRECTORY))).hasSize(1);
    }
  }

  @Test
  void neither_an_earlier_process_nor_a_failure_leaves_links() throws Exception {
    Files.createLink(Files.createDirectories(root.resolve("snapshots/old")).resolve("pages"), file);
    Snapshots.Source failing =
        links -> {
          links.link(file);
          throw new CorruptFileException(file, 0, "set aside");
        };

    try (Snapshots snapshots = Snapshots.open(root, failing, nanoTime::get)) {
      assertThatThrownBy(snapshots::take)
          .isInstanceOf(IOException.class)
          .hasMessageContaining("set aside");
      assertThat(root.resolve(Snapshots.DIRECTORY)).isEmptyDirectory();
    }
  }
}
