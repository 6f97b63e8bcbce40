package io.heliograph.ingestlog.file.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.AppendResult.Rejected;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.TestLogs;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogVerifierTest {

  private final FaultFileSystem fs = FaultFileSystem.create();
  private final Path directory = fs.path("/log");
  private final List<String> findings = new ArrayList<>();

  /** Writes 20 frames: 8, 8 and 4 per segment. */
  private List<Path> threeSegments() {
    try (FileIngestLog log = TestLogs.open(directory)) {
      TestLogs.fill(log, 20);
    }
    return TestLogs.segments(directory);
  }

  private long verify() throws IOException {
    findings.clear();
    return LogVerifier.verify(directory, findings::add);
  }

  private static String finding(Path file, long position, String detail) {
    return "corrupt file " + file + " at offset " + position + ": " + detail;
  }

  @Test
  void intactLog_hasNoFindings_andIsNotChanged() throws IOException {
    assertThat(verify()).as("no directory").isZero();
    threeSegments();
    long operations = fs.operations();

    assertThat(verify()).isEqualTo(20);
    assertThat(findings).isEmpty();
    assertThat(fs.operations()).isEqualTo(operations);
  }

  @Test
  void corruptFrames_areReportedWithFilePositionAndLength() throws IOException {
    List<Path> segments = threeSegments();
    TestLogs.corruptPayload(fs, segments.get(2), 1);
    TestLogs.corruptHeader(fs, segments.get(0), 2);
    TestLogs.corruptPayload(fs, segments.get(0), 3);

    assertThat(verify()).isEqualTo(17);
    assertThat(findings)
        .containsExactly(
            finding(segments.get(2), TestLogs.positionOf(1), "1024 bytes are not valid frames"),
            finding(segments.get(0), TestLogs.positionOf(2), "2048 bytes are not valid frames"));
  }

  @Test
  void segment_thatLostWholeFramesAtItsEnd_isReported() throws IOException {
    Path oldest = threeSegments().getFirst();
    TestLogs.truncate(oldest, TestLogs.positionOf(7));

    assertThat(verify()).isEqualTo(19);
    assertThat(findings)
        .containsExactly(
            finding(oldest, TestLogs.positionOf(7), "1024 bytes are not valid frames"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 75, 76, 4096, 8191})
  void corruptCopyOfAHeader_isReported_andLosesNoFrame(int position) throws IOException {
    Path middle = threeSegments().get(1);
    fs.flipBit(middle, position * 8L);

    assertThat(verify()).isEqualTo(20);
    assertThat(findings)
        .containsExactly(finding(middle, position, "a copy of the header is corrupt"));
  }

  @Test
  void segment_withoutAHeaderOrMissing_isReported_andTheOthersAreRead() throws IOException {
    Path middle = threeSegments().get(1);

    TestLogs.truncate(middle, 76);
    verify();
    assertThat(findings).contains(finding(middle, 76, "a copy of the header is corrupt"));

    TestLogs.truncate(middle, 75);
    assertThat(verify()).isEqualTo(12);
    assertThat(findings).contains(finding(middle, 0, "no intact header: both copies are corrupt"));

    Files.delete(middle);
    assertThat(verify()).isEqualTo(12);
    assertThat(findings).containsExactly("missing file " + middle);
  }

  @Test
  void remainsOfFailedWrites_areNeitherFramesNorFindings() throws IOException {
    try (FileIngestLog log = TestLogs.open(directory)) {
      TestLogs.fill(log, 2);
      fs.failOperation(fs.operations() + 1, DiskFault.IO_ERROR);
      assertThat(log.append(TestFrames.frame(2)).join()).isInstanceOf(Rejected.class);
      TestLogs.fill(log, 1);
    }
    assertThat(TestLogs.segments(directory).getFirst())
        .satisfies(failed -> assertThat(Files.size(failed)).isGreaterThan(TestLogs.positionOf(2)));

    assertThat(verify()).isEqualTo(3);
    assertThat(findings).isEmpty();
  }

  @Test
  void quarantinedData_isReported() throws IOException {
    TestLogs.corruptPayload(fs, threeSegments().getLast(), 0);
    TestLogs.open(directory, 2).close();

    verify();

    assertThat(findings)
        .contains("corrupt ingest log data in quarantine: /log/quarantine/3-8192.bytes");
  }

  @Test
  void frame_withCorrectChecksums_butAnOldOffsetOrImpossibleLength_isCorrupt() throws IOException {
    for (byte[] wrong :
        List.of(
            CraftedFrames.intact(0),
            CraftedFrames.frame(1, FrameKind.LOGS, "t", -1, true),
            CraftedFrames.frame(1, FrameKind.LOGS, "t", IngestFrame.PAYLOAD_BYTES_MAX + 1, true))) {
      CraftedFrames.writeLog(
          directory,
          CraftedFrames.intact(0),
          wrong,
          CraftedFrames.frame(
              2, FrameKind.LOGS, "t".repeat(65), IngestFrame.PAYLOAD_BYTES_MAX, true));

      assertThat(verify()).isEqualTo(2);
      assertThat(findings).singleElement().asString().endsWith("72 bytes are not valid frames");
    }
  }
}
