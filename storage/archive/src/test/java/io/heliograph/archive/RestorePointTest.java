package io.heliograph.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.archive.layout.SnapshotCommit;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.base.file.FileLinks;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RestorePointTest extends TwoServers {

  @Test
  void restoreToATime_usesNoLaterSnapshot() throws Exception {
    passHours(1, holder);
    holder.units.write(2, ROWS);
    holder.round();

    assertThat(TextServer.restored(bucket, directory, clock.unixNanos()).orElseThrow()).hasSize(2);
    assertThat(TextServer.restored(bucket, directory, clock.unixNanos() - 1))
        .contains(Map.of(1, ROWS));
    assertThat(TextServer.restored(bucket, directory, 0)).isEmpty();
  }

  @Test
  void newest_isOfTheLatestWantedTimeline() throws Exception {
    Instant first = clock.instant();
    passHours(1, holder);
    holder.enter(2);
    holder.round();

    assertThat(RestorePoint.newest(bucket, _ -> true).map(RestorePoint::taken))
        .contains(clock.instant());
    assertThat(RestorePoint.newest(bucket, it -> it.number() == 1).map(RestorePoint::taken))
        .contains(first);
  }

  @Test
  void snapshotWhoseUnitIsMissing_isSkipped() throws Exception {
    passHours(1, holder);
    holder.units.write(2, ROWS);
    holder.round();
    bucket.keys("/30-2/").forEach(bucket::delete);

    assertThat(restored()).contains(Map.of(1, ROWS));
  }

  @Test
  void endOffset_isAboveEveryFrameThatLeftDataInTheArchive() throws Exception {
    List<Timeline> timelines = Timeline.all(bucket);
    assertThat(RestorePoint.endOffset(bucket, timelines)).as("the last restore").isEqualTo(5);

    putLog(1, 5, 8);
    assertThat(RestorePoint.endOffset(bucket, timelines)).isEqualTo(8);

    put("000001/units/rows/a/10-0/1.x.data");
    assertThat(RestorePoint.endOffset(bucket, timelines)).isEqualTo(10);

    holder.round();
    assertThat(RestorePoint.endOffset(bucket, timelines)).isEqualTo(holder.endOffset);
  }

  @Test
  void neededOffset_isThatOfTheNewestIntactSnapshot() throws Exception {
    Timeline timeline = Timeline.all(bucket).getFirst();
    assertThat(RestorePoint.neededOffset(bucket, timeline)).isZero();

    for (long offset : List.of(70, 80)) {
      holder.logWholeFromOffset = offset;
      passHours(1, holder);
    }
    assertThat(RestorePoint.neededOffset(bucket, timeline)).isEqualTo(80);

    bucket.get(snapshots().getLast()).orElseThrow()[20] ^= 1;
    assertThat(RestorePoint.neededOffset(bucket, timeline)).isEqualTo(70);
  }

  @Test
  void unitOfAnUnknownStore_failsTheRestore() throws Exception {
    holder.round();
    SnapshotCommit commit = RestorePoint.newest(bucket, _ -> true).orElseThrow().commit();

    assertThatThrownBy(() -> new SnapshotDownload(bucket, Map.of()).into(directory, commit))
        .hasMessageStartingWith("unknown snapshot unit: rows/1");
  }

  @Test
  void snapshotWithACorruptUnitSummary_isNotUsed() throws Exception {
    holder.round();
    byte[] bytes = bucket.get(onlyCommit().object().key()).orElseThrow();
    bytes[bytes.length - 1] ^= 1;

    assertThat(restored()).isEmpty();
  }

  @Test
  void diskThatIsTooSmall_failsTheRestoreBeforeItWrites() throws Exception {
    holder.units.drop(1);
    Files.write(holder.unsealed.resolve("head"), new byte[100_000]);
    holder.round();
    SnapshotCommit commit = RestorePoint.newest(bucket, _ -> true).orElseThrow().commit();
    FaultFileSystem disk = FaultFileSystem.create();
    disk.limitCapacity(50_000);

    assertThatThrownBy(() -> new SnapshotDownload(bucket, Map.of()).into(disk.path("/"), commit))
        .hasMessageStartingWith("not enough free space");
    assertThat(FileLinks.children(disk.path("/"))).isEmpty();
  }
}
