package io.heliograph.base.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileErrorsTest {

  @TempDir Path directory;

  @Test
  void storageError_namesTheReason_andEachPathOnce() {
    IOException failure = new FileSystemException("/d/a", null, "Read-only file system");

    assertThat(new StorageUnavailableException("cannot write: /d/a", failure))
        .hasMessage("cannot write: /d/a: read-only file system");
    StorageUnavailableException inner = new StorageUnavailableException("cannot open: /d", failure);
    assertThat(inner).hasMessage("cannot open: /d: /d/a: read-only file system");
    assertThat(new StorageUnavailableException("failed: " + inner.getMessage(), inner))
        .hasMessage("failed: cannot open: /d: /d/a: read-only file system");
  }

  @Test
  void reason_isFoundInTheRootCause() {
    Path missing = directory.resolve("a");
    assertThat(FileErrors.describe(catchThrowable(() -> Files.size(missing))))
        .isEqualTo(missing + ": no such file or directory");
    assertThat(FileErrors.reason(new UncheckedIOException(new IOException("Too many open files"))))
        .startsWith("too many open files (the limit is set by ulimit -n");
  }

  @Test
  void deniedAccess_namesTheOwnerTheModeAndTheUser() throws IOException {
    Path file = Files.createFile(directory.resolve("a"));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("---------"));

    assertThat(FileErrors.reason(new AccessDeniedException(file.toString())))
        .startsWith(
            "permission denied (the file belongs to " + Files.getOwner(file).getName() + ":")
        .endsWith(
            "mode ---------, and this process runs as " + System.getProperty("user.name") + ")");
  }
}
