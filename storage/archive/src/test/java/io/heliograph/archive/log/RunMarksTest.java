package io.heliograph.archive.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.archive.log.RunMarks.Ending;
import io.heliograph.objectstore.DirectoryObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunMarksTest {

  @Test
  void stop_counts_only_at_its_offset_and_until_the_next_start(@TempDir Path directory)
      throws IOException {
    RunMarks marks = new RunMarks(DirectoryObjectStore.open(directory), 1);
    assertThat(marks.ending(7)).isEqualTo(Ending.UNRECORDED);
    marks.started(new UUID(1, 1));
    assertThat(marks.ending(7)).isEqualTo(Ending.OPEN);

    marks.stopped(7);
    assertThat(marks.ending(7)).isEqualTo(Ending.CLEAN);
    assertThat(marks.ending(6)).isEqualTo(Ending.OPEN);
    assertThat(marks.ending(8)).isEqualTo(Ending.OPEN);

    marks.started(new UUID(1, 1));
    assertThat(marks.ending(7)).isEqualTo(Ending.OPEN);
  }
}
