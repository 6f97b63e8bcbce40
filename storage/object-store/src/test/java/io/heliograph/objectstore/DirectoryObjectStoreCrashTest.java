package io.heliograph.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.fs.FileOperation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class DirectoryObjectStoreCrashTest {

  /** The keys that there are after each step of {@link #change}. */
  private static final List<List<String>> STATES =
      List.of(
          List.of(),
          List.of("a/b/1"),
          List.of("a/b/1", "a/c/2"),
          List.of("a/c/2"),
          List.of("a/b/3", "a/c/2"));

  private static final byte[] BYTES = new byte[5000];

  static {
    Arrays.fill(BYTES, (byte) 7);
  }

  private final SplittableRandom random = Seeds.random("DirectoryObjectStoreCrashTest");

  @Test
  void powerLoss_atEveryOperation_keepsCompletedWritesAndNoPartialOnes() throws IOException {
    for (int steps = 0, operation = 0; steps < STATES.size() - 1; operation++) {
      FaultFileSystem disk = FaultFileSystem.create();
      ObjectStore store = open(disk);
      disk.failOperation(disk.operations() + operation, DiskFault.CRASH);
      steps = change(store);
      for (int loss = 0; loss < 8; loss++) {
        assertThat(wholeObjects(disk.powerLoss(random.nextLong())))
            .isIn(STATES.subList(steps, Math.min(steps + 2, STATES.size())));
      }
    }
  }

  @Test
  void powerLoss_afterOthersHaveSeenAKilledWritersObject_keepsIt() throws IOException {
    FaultFileSystem first = FaultFileSystem.create();
    ObjectStore killed = open(first);
    first.failWhen(
        operation -> operation.kind() == FileOperation.Kind.FORCE_DIRECTORY, DiskFault.CRASH);
    assertThat(change(killed)).isZero();

    for (int loss = 0; loss < 16; loss++) {
      FaultFileSystem disk = first.processKill();
      ObjectStore store = open(disk);
      boolean isSeen =
          loss % 2 == 0 ? store.get("a/b/1").isPresent() : !store.create("a/b/1", BYTES);
      assertThat(isSeen).isTrue();
      assertThat(wholeObjects(disk.powerLoss(random.nextLong()))).containsExactly("a/b/1");
    }
  }

  @Test
  void create_whoseDirectoryAnotherProcessRemoves_makesItAgain() throws IOException {
    FaultFileSystem disk = FaultFileSystem.create();
    ObjectStore other = open(disk);
    other.create("a/b/old", BYTES);
    AtomicBoolean isFirst = new AtomicBoolean(true);
    disk.observe(operation -> {
      try {
        if (operation.kind() == FileOperation.Kind.LINK && isFirst.getAndSet(false)) {
          other.delete("a/b/old");
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });

    assertThat(open(disk).create("a/b/new", BYTES)).isTrue();

    assertThat(wholeObjects(disk.powerLoss(random.nextLong()))).containsExactly("a/b/new");
  }

  /** Returns how many steps have returned. */
  private static int change(ObjectStore store) {
    int steps = 0;
    try {
      store.create("a/b/1", BYTES);
      steps++;
      store.put("a/c/2", Content.of(BYTES));
      steps++;
      store.delete("a/b/1");
      steps++;
      store.create("a/b/3", BYTES);
      return steps + 1;
    } catch (IOException _) {
      return steps;
    }
  }

  private static List<String> wholeObjects(FaultFileSystem disk) throws IOException {
    ObjectStore store = open(disk);
    List<String> keys = new ArrayList<>();
    for (StoredObject object : store.list("")) {
      assertThat(store.get(object.key())).contains(BYTES);
      keys.add(object.key());
    }
    return keys;
  }

  private static ObjectStore open(FaultFileSystem disk) throws IOException {
    return DirectoryObjectStore.open(disk.path("/objects"));
  }
}
