package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.FileLinks;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.retry.RequestDigests;
import io.heliograph.server.mode.Mode;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** The stores remember more spans than their memory holds. */
final class DigestFilesTest {

  private final VirtualClock clock = new VirtualClock(Instant.parse("2027-01-15T08:00:00Z"));

  @Test
  void spanInAFile_countsOnceAfterAPowerLoss_andSnapshotsHaveThatFile() throws Exception {
    FaultFileSystem disk = FaultFileSystem.create();
    try (SteppedStorage first = open(disk)) {
      first.append(List.of(spans(LongStream.of(1, 2), true)));
      // Invalid spans get digests too, and are cheap to apply.
      for (long id = 10; id < 500_000; id += 50_000) {
        first.append(List.of(spans(LongStream.range(id, id + 50_000), false)));
      }
      first.append(List.of(spans(LongStream.of(3), true)));
      first.settle();
      first.storage().traces().consumer().checkpoint(0, first.storage().ingestLog().endOffset(0));
      disk = disk.powerLoss(1);
    }

    try (SteppedStorage second = open(disk)) {
      second.append(List.of(spans(LongStream.of(3, 4, 1), true)));
      second.settle();
      Storage storage = second.storage();
      Path snapshot = Files.createDirectory(disk.path("/snapshot"));
      try (ConsumerAgents agents =
          ConsumerAgents.start(
              storage.ingestLog(), storage.consumers(), Mode.setAside(storage), System::nanoTime)) {
        var _ = agents.snapshot(new FileLinks(disk.path("/data"), snapshot));
      }

      assertThat(storage.traces().storageTotals("t").rows()).isEqualTo(4);
      assertThat(snapshot.resolve("traces/.digests-1-1-0-11")).isRegularFile();
      assertThat(snapshot.resolve("metrics/.digests-1-1-0-11")).isRegularFile();
      DirectoryVerifier.convertAndVerify(snapshot, Assertions::fail);
    }
  }

  private SteppedStorage open(FaultFileSystem files) {
    return SteppedStorage.open(files.path("/data"), clock, new SplittableRandom(1));
  }

  private IngestFrame spans(LongStream ids, boolean areValid) {
    WireWriter out = new WireWriter().begin(OtlpTag.Request.RESOURCE);
    out.begin(OtlpTag.ResourceItems.SCOPE_ITEMS);
    ids.forEach(id -> {
      out.begin(OtlpTag.ScopeItems.ITEMS).begin(OtlpTag.Span.SPAN_ID).fixed64Value(id).end();
      if (areValid) {
        out.begin(OtlpTag.Span.TRACE_ID).fixed64Value(id).fixed64Value(id).end();
        out.fixed64(OtlpTag.Span.START_TIME_UNIX_NANO, 1_800_000_000_000_000_000L);
        out.fixed64(OtlpTag.Span.END_TIME_UNIX_NANO, 1_800_000_000_000_000_000L);
      }
      out.end();
    });
    byte[] payload = out.end().end().toByteArray();
    return RequestDigests.stamp(
        new IngestFrame(
            Signal.TRACES,
            "t",
            clock.unixNanos(),
            IngestFrame.OTLP_PROTOBUF,
            payload,
            0,
            payload.length),
        0);
  }
}
