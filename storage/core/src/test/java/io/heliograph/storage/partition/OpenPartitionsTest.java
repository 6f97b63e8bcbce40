package io.heliograph.storage.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.page.DecodeMeter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Two partitions may be open. The files are real, because only those are mapped. */
class OpenPartitionsTest {

  private final OpenPartitions limit = new OpenPartitions(2);
  private final List<SealedPartition> partitions = new ArrayList<>();

  @TempDir private Path root;

  @AfterEach
  void close() {
    partitions.stream().filter(SealedPartition::isCurrent).forEach(SealedPartition::close);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void partitionThatIsRead_staysOpen_andTheOthersTakeTurns() throws IOException {
    SealedPartition read = open("a", 1);
    SealedPartition unread = open("b", 2);
    assertThat(texts(read)).hasSize(1);

    open("c", 1);
    assertThat(mapped()).containsExactlyInAnyOrder("a", "c");

    assertThat(texts(unread)).containsExactly("page-0", "page-1");
    assertThat(mapped()).hasSize(2).contains("b");
    close();
    assertThat(mapped()).isEmpty();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void smallCommit_ofALivePartition_addsOneMapping() throws IOException {
    try (LivePartition live = TestPartitions.live(Files.createDirectory(root.resolve("a")), 1)) {
      for (int page = 1; page < 3; page++) {
        TestPartitions.addPage(live, page);
        live.commit(101 + page, TestPartitions.FRAMES, false);
      }

      assertThat(mappings()).hasSize(3);
    }
  }

  @Test
  void concurrentReads_ofMorePartitionsThanMayBeOpen_getTheirOwnPages() throws IOException {
    for (int pages = 1; pages <= 4; pages++) {
      open("t" + pages, pages);
    }

    IntStream.range(0, 60)
        .parallel()
        .forEach(read -> assertThat(texts(partitions.get(read % 4))).hasSize(read % 4 + 1));
  }

  @Test
  void readerOfADroppedPartition_reopensIt() throws IOException {
    SealedPartition dropped = open("a", 2);
    dropped.reader().retain();
    dropped.drop(Runnable::run);
    displace();

    assertThat(texts(dropped)).containsExactly("page-0", "page-1");
    dropped.reader().release();
    assertThat(root.resolve("a")).isEmptyDirectory();
  }

  @Test
  void readerOfAReplacedPartition_reopensTheOldFiles() throws IOException {
    SealedPartition old = open("a", 3);
    old.reader().retain();
    PartitionFiles.offer(write("rewrite", 1), old.reader().directory());
    partitions.add(old.replaceByRewritten(Runnable::run, RemotePartitions.NONE));
    displace();

    assertThat(texts(old)).containsExactly("page-0", "page-1", "page-2");
    old.reader().release();
  }

  @Test
  void partitionThatAnotherOwnerHasReplaced_failsInsteadOfReadingItsSuccessor() throws IOException {
    SealedPartition stale = open("a", 1);
    displace();
    Path manifest = stale.reader().directory().resolve("manifest.json");
    Files.write(manifest, Files.readAllBytes(write("rewrite", 2).resolve("manifest.json")));

    assertThatThrownBy(() -> texts(stale))
        .isInstanceOf(StorageUnavailableException.class)
        .hasRootCauseMessage("the partition was replaced");
  }

  @Test
  void fileThatIsLostWhileClosed_isReportedAsCorrupt() throws IOException {
    SealedPartition partition = open("a", 1);
    displace();
    Files.delete(partition.reader().pageFile().path());

    assertThatThrownBy(() -> texts(partition)).isInstanceOf(CorruptFileException.class);
  }

  private Path write(String name, int pages) throws IOException {
    SealedPartition sealed =
        TestPartitions.sealed(Files.createDirectory(root.resolve(name)), pages);
    sealed.close();
    return sealed.reader().directory();
  }

  private SealedPartition open(String name, int pages) throws IOException {
    partitions.add(SealedPartition.open(write(name, pages), true, RemotePartitions.NONE, limit));
    return partitions.getLast();
  }

  /** Closes the files of all partitions so far. */
  private void displace() throws IOException {
    Path other = write("other", 1);
    for (int count = 0; count < 2; count++) {
      partitions.add(SealedPartition.open(other, true, RemotePartitions.NONE, limit));
    }
  }

  private static List<String> texts(SealedPartition partition) {
    List<String> texts = new ArrayList<>();
    for (PageAddress page : partition.reader().pages()) {
      texts.add(
          partition.reader().open(page, DecodeMeter.NONE).bytes(TestPartitions.TEXT).at(0).utf8());
    }
    return texts;
  }

  private List<String> mapped() throws IOException {
    return mappings().stream().distinct().toList();
  }

  /** The name of its partition for each memory mapping. */
  private List<String> mappings() throws IOException {
    String prefix = root.toRealPath() + "/";
    return Files.readAllLines(Path.of("/proc/self/maps")).stream()
        .filter(line -> line.contains(prefix))
        .map(line -> line.substring(line.indexOf(prefix) + prefix.length()).split("/", -1)[0])
        .toList();
  }
}
