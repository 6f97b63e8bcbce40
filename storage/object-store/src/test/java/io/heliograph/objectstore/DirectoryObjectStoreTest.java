package io.heliograph.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DirectoryObjectStoreTest extends ObjectStoreContractTest {

  @TempDir Path temporary;

  private Path root() {
    return temporary.resolve("objects");
  }

  @Override
  protected ObjectStore open() throws IOException {
    return DirectoryObjectStore.open(root());
  }

  @Test
  void write_afterACrashedWriter_removesOnlyItsOldFiles() throws IOException {
    Path staged = Files.createDirectory(root().resolve(StagedFiles.DIRECTORY));
    Path young = Files.createFile(staged.resolve("young"));
    Instant longAgo = Instant.now().minus(StagedFiles.ABANDONED_AFTER.multipliedBy(2));
    Files.setLastModifiedTime(Files.createFile(staged.resolve("old")), FileTime.from(longAgo));

    store.create("k", bytes("v"));
    store.create("k", bytes("v"));

    assertThat(staged.toFile().list()).containsExactly(young.toFile().getName());
    assertThat(keysOf("")).containsExactly("k");
  }

  @Test
  void delete_ofTheLastObject_removesItsDirectories() throws IOException {
    store.create("a/b/c/1", bytes("v"));
    store.create("a/2", bytes("v"));
    store.delete("a/b/c/1");

    assertThat(root().resolve("a").toFile().list()).containsExactly("2");
  }

  @Test
  void writers_thatMakeAndRemoveTheSameDirectories_allSucceed() throws Exception {
    List<Callable<Void>> writers = new ArrayList<>();
    for (String key : List.of("a/b/c/1", "a/b/c/2", "a/b/d/3")) {
      ObjectStore own = open();
      writers.add(() -> {
        for (int i = 0; i < Integer.getInteger("heliograph.test.directoryWrites", 10); i++) {
          assertThat(own.create(key, bytes(key))).isTrue();
          assertThat(own.list("a/")).map(StoredObject::key).contains(key);
          own.delete(key);
        }
        return null;
      });
    }
    try (ExecutorService threads = Executors.newFixedThreadPool(writers.size())) {
      for (Future<Void> writer : threads.invokeAll(writers)) {
        writer.get();
      }
    }

    assertThat(root().toFile().list()).containsExactly(StagedFiles.DIRECTORY);
  }

  @Test
  void calls_whenTheDirectoryHasGone_failAndDoNotLookEmpty() throws IOException {
    Files.delete(root());

    assertThatIOException().isThrownBy(() -> store.list(""));
    assertThatIOException().isThrownBy(() -> store.get("k"));
    assertThatIOException().isThrownBy(() -> store.create("a/k", bytes("v")));
    assertThatIOException()
        .isThrownBy(() -> read("k", 0, 1))
        .isNotInstanceOf(NoSuchFileException.class);
    assertThat(root()).doesNotExist();
  }

  @Test
  void calls_onTheFileSystemOfCrashTests_work() throws IOException {
    store = DirectoryObjectStore.open(FaultFileSystem.create().path("/objects"));
    store.put("a/b/1", Content.of(bytes("one")));
    store.create("a/c/2", bytes("two"));
    store.create("a/c/3", bytes("three"));
    store.delete("a/c/2");

    assertThat(keysOf("")).containsExactly("a/b/1", "a/c/3");
    assertThat(keysOf("a/c/")).containsExactly("a/c/3");
    assertThat(read("a/b/1", 1, 2)).isEqualTo(bytes("ne"));
    assertThat(store.get("a/c/3")).contains(bytes("three"));
  }
}
