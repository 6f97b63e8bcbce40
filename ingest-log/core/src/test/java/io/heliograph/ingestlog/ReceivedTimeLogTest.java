package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.AppendResult.Reason;
import io.heliograph.ingestlog.AppendResult.Rejected;
import io.heliograph.ingestlog.LogEntry.Delivered;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.TestLogs;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReceivedTimeLogTest {

  private final FileIngestLog delegate = TestLogs.open(FaultFileSystem.create().path("/log"));
  private final IngestLog log = new ReceivedTimeLog(delegate, unixNanos -> unixNanos + 5);

  @AfterEach
  void close() {
    delegate.close();
  }

  @Test
  void receiveTimes_areCorrected_exceptInHeartbeats() {
    for (FrameKind kind : List.of(FrameKind.LOGS, FrameKind.HEARTBEAT)) {
      log.append(new IngestFrame(kind, "t", 100, 0, new byte[0], 0, 0, null), _ -> {});
    }
    TestLogs.append(delegate, 0);

    assertThat(delegate.endOffset(0)).isEqualTo(3);
    try (LogReader reader = log.openReader(0, 0)) {
      assertThat(((Delivered) reader.poll(Duration.ZERO)).frame().receivedUnixNanos())
          .isEqualTo(105);
      assertThat(((Delivered) reader.poll(Duration.ZERO)).frame().receivedUnixNanos())
          .isEqualTo(100);
    }
  }

  @Test
  void everythingElse_isThatOfTheDelegate() throws InterruptedException {
    TestLogs.fill(delegate, 9);
    log.truncateBefore(0, 8);
    Rejected backlog = new Rejected(Reason.BACKLOG, Duration.ZERO);
    IngestLog busy =
        new ForwardingLog(delegate) {
          @Override
          public Optional<Rejected> rejection() {
            return Optional.of(backlog);
          }
        };

    assertThat(log.incarnation()).isEqualTo(delegate.incarnation());
    assertThat(log.partitions()).isOne();
    assertThat(log.payloadBytesMax()).isEqualTo(delegate.payloadBytesMax());
    assertThat(log.startOffset(0)).isEqualTo(8);
    assertThat(log.endOffset(0)).isEqualTo(9);
    assertThat(log.acknowledgedOffset(0, Duration.ZERO)).hasValue(9);
    assertThat(log.statistics()).isEqualTo(delegate.statistics());
    assertThat(new ReceivedTimeLog(busy, unixNanos -> unixNanos).rejection()).contains(backlog);
  }
}
