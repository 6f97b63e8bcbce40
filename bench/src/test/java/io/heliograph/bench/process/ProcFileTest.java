package io.heliograph.bench.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcFileTest {

  private static final String STAT =
      "4711 (a (b) c) S 1 4711 4711 0 -1 4194304 9 0 0 0 250 37 0 0 20 0 31 0 100 1 2 3";

  @Test
  void cpuTime_isReadAfterANameWithParentheses() {
    assertThat(ProcFile.cpuNanos(STAT)).isEqualTo(2_500_000_000L + 370_000_000L);
    assertThat(ProcFile.command(STAT)).isEqualTo("a (b) c");
  }

  @Test
  void stolenTime_isTheEighthTotal() {
    assertThat(ProcFile.stolenNanos("cpu  1 2 3 4 5 6 7 250 9 10")).isEqualTo(2_500_000_000L);
    assertThat(ProcFile.stolenNanos("cpu  1 2 3 4")).isZero();
  }

  @Test
  void fields_areFoundByName(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("status"), "Name:\tjava\nVmHWM:\t  1024 kB\n");
    assertThat(ProcFile.field(file.toString(), "Name")).isEqualTo("java");
    assertThat(ProcFile.bytes(file.toString(), "VmHWM")).hasValue(1_048_576);
    assertThat(ProcFile.bytes(file.toString(), "Name")).isEmpty();
    assertThat(ProcFile.bytes(directory.resolve("none").toString(), "VmHWM")).isEmpty();
  }

  @Test
  void serverCommand_runsAnotherProgram_inTheSameJvm() {
    ServerCommandLine command =
        new ServerCommandLine(List.of("java", "-Xmx512m", "-cp", "a.jar", "-Dx=y", "Main"));
    List<String> words = command.hosting(ProcFileTest.class, List.of("one"));
    assertThat(words).startsWith("java", "-Xmx512m", "-Dx=y", "-cp");
    assertThat(words).endsWith(ProcFileTest.class.getName(), "one");
    assertThat(words).doesNotContain("a.jar", "Main");
  }
}
