package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLockTest {

  @TempDir Path root;

  @Test
  void second_server_stays_out_when_a_lock_file_is_removed() throws IOException {
    try (DataDirectory first = DataDirectory.open(root)) {
      Files.delete(root.resolve("LOCK"));
      assertThatThrownBy(() -> DataDirectory.open(root)).hasMessageContaining("in use");

      assertThat(first.renewLock()).isTrue();
      Files.delete(root.resolve("owner"));
      assertThatThrownBy(() -> DataDirectory.open(root)).hasMessageContaining("in use");
    }
  }

  @Test
  void server_notices_that_another_has_taken_the_directory() throws IOException {
    try (DataDirectory first = DataDirectory.open(root)) {
      DataDirectory.deleteLock(root);

      try (DataDirectory _ = DataDirectory.open(root)) {
        assertThat(first.renewLock()).isFalse();
      }
    }
  }
}
