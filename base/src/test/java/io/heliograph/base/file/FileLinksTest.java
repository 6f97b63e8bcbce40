package io.heliograph.base.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileLinksTest {

  private static final int THREADS = 4;

  @TempDir Path directory;

  @Test
  void deleteTree_withSymbolicLink_keepsItsTarget() throws Exception {
    Path kept = Files.createFile(Files.createDirectory(directory.resolve("other")).resolve("kept"));
    Path tree = Files.createDirectory(directory.resolve("tree"));
    Files.createSymbolicLink(tree.resolve("link"), directory.resolve("other"));

    FileLinks.deleteTree(tree);

    assertThat(tree).doesNotExist();
    assertThat(kept).exists();
  }

  @Test
  void deleteTree_bySeveralThreadsAtOnce_failsForNone() throws Exception {
    Path tree = directory.resolve("tree");
    CyclicBarrier start = new CyclicBarrier(THREADS);
    Callable<Boolean> deletion =
        () -> {
          start.await();
          FileLinks.deleteTree(tree);
          return Files.exists(tree);
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      for (int round = 0; round < 10; round++) {
        for (int i = 0; i < 100; i++) {
          Files.createFile(Files.createDirectories(tree.resolve("d" + i)).resolve("file"));
        }
        for (Future<Boolean> isLeft : threads.invokeAll(Collections.nCopies(THREADS, deletion))) {
          assertThat(isLeft.get()).isFalse();
        }
      }
    }
  }
}
