package io.heliograph.access.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.tls.TestCa;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReloadedTest {

  private final TestCa first = TestCa.create("first");
  private final TestCa second = TestCa.create("second");
  private int made;

  @Test
  void change_isLoadedOnceStable_andAnInvalidOneIsTriedOnce(@TempDir Path directory)
      throws IOException {
    Path file = first.write(directory, "ca");
    Reloaded<List<X509Certificate>> reloaded =
        new Reloaded<>(
            List.of(new PemFile("s", file)),
            texts -> {
              made++;
              return texts.getFirst().certificates();
            });

    // A partly written bundle can look complete.
    Files.writeString(file, second.certificatePem());
    reloaded.poll();
    assertThat(reloaded.current()).containsExactly(first.certificate());
    Files.writeString(file, second.certificatePem() + first.certificatePem());
    poll(reloaded);
    assertThat(reloaded.current()).containsExactly(second.certificate(), first.certificate());

    Files.writeString(file, first.certificatePem().substring(0, 100));
    poll(reloaded);
    Files.delete(file);
    poll(reloaded);
    assertThat(reloaded.current()).hasSize(2);
    assertThat(made).isEqualTo(3);

    second.write(directory, "ca");
    poll(reloaded);
    assertThat(reloaded.current()).containsExactly(second.certificate());
  }

  private static void poll(Reloaded<?> reloaded) {
    for (int i = 0; i < 4; i++) {
      reloaded.poll();
    }
  }
}
