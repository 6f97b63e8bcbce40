package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A real file system that can fill up: a tmpfs. */
record SmallVolume(Path root) implements AutoCloseable {

  /** Skips the test if mounting is not permitted. */
  static SmallVolume mount(Path root, int mebibytes) {
    assumeTrue(
        succeeds("mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "tmpfs", root.toString()),
        "mounting a tmpfs is not permitted here; it needs root on Linux");
    return new SmallVolume(root);
  }

  private static boolean succeeds(String... command) {
    try {
      return new ProcessBuilder(command)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start()
              .onExit()
              .join()
              .exitValue()
          == 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** Takes every free byte, as another process would. */
  Path fill() throws IOException {
    Path file = Files.createTempFile(root, "other", "");
    try (OutputStream out = Files.newOutputStream(file)) {
      assertThatThrownBy(
              () -> {
                while (true) {
                  out.write(new byte[1 << 16]);
                }
              })
          .isInstanceOf(IOException.class);
    }
    return file;
  }

  @Override
  public void close() {
    assertThat(succeeds("umount", "--lazy", root.toString())).isTrue();
  }
}
