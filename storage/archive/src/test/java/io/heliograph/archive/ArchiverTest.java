package io.heliograph.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.archive.layout.UnitCommit;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.FaultyObjectStore.Fate;
import io.heliograph.objectstore.FaultyObjectStore.Operation;
import io.heliograph.objectstore.FaultyObjectStore.Plan;
import io.heliograph.storage.partition.format.Thinned;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.testkit.Seeds;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ArchiverTest extends TwoServers {

  @Test
  void upgradedServer_uploadsNothingUntilTheVersionRises_andTheBackupStaysWhole() throws Exception {
    passHours(1, holder);
    List<String> before = bucket.keys("/units/");
    List<String> snapshots = snapshots();
    String log = putLog(1, 0, 10);
    holder.mayUpload = false;
    holder.units.write(2, ROWS);
    holder.excessBytes = Long.MAX_VALUE;

    passHours(6, holder);

    assertThat(bucket.keys("/units/")).isEqualTo(before);
    assertThat(snapshots()).isEqualTo(snapshots);
    assertThat(bucket.keys("/log/")).containsExactly(log);
    assertThat(restored()).contains(Map.of(1, ROWS));
    assertThat(holder.units.sealed())
        .as("only the uploaded unit is evicted")
        .map(unit -> unit.remote().isPresent())
        .containsExactly(true, false);

    holder.mayUpload = true;
    passHours(1, holder);
    assertThat(restored()).contains(Map.of(1, ROWS, 2, ROWS));
  }

  @Test
  void unit_isLeftToTheLeaderForAWhile_andReportedAsPending() throws Exception {
    other.round();
    assertThat(bucket.keys("/units/")).isEmpty();
    assertThat(other.unitProgress().waiting()).isEqualTo(new ArchiveProgress.Amount(1, 100));
    assertThat(other.unitProgress().oldestWaitingUnixNanos()).isEqualTo(10);

    clock.advance(Duration.ofMinutes(2));
    other.round();

    assertThat(bucket.keys(".commit")).contains("000001/units/rows/%44esk%21/20-1/2.commit");
    assertThat(other.unitProgress().uploaded().count()).isEqualTo(1);
  }

  @Test
  void writerThatIsOvertaken_takesTheOthersUpload_andDeletesItsOwn() throws Exception {
    other.holdsLease = true;
    network.follow((_, operation, key) -> {
      if (operation == Operation.CREATE && key.contains("/units/")) {
        assertThatCode(other::round).doesNotThrowAnyException();
      }
      return Fate.PASS;
    });

    passHours(2, holder);

    String data = Iterables.getOnlyElement(bucket.keys("/units/", ".data"));
    assertThat(new String(bucket.get(data).orElseThrow(), UTF_8)).startsWith("one\ntwo\nother");
    assertThat(holder.units.sealed().getFirst().remote()).contains(onlyCommit().object());
  }

  @Test
  void rejectionOfItsOwnLateWrite_isVerifiedByReading() throws Exception {
    AtomicInteger creates = new AtomicInteger();
    network.follow((_, operation, key) -> {
      if (operation != Operation.CREATE || !key.contains("/units/")) {
        return Fate.PASS;
      }
      assertThatCode(network::deliverLate).doesNotThrowAnyException();
      return creates.getAndIncrement() == 0 ? Fate.LATE : Fate.PASS;
    });

    holder.round();

    assertThat(creates).hasValue(2);
    assertThat(bucket.keys("/units/", ".data")).containsExactly(onlyCommit().object().key());
    assertThat(holder.progress().errors()).isEmpty();
  }

  @Test
  void unitWithAGap_isNeverUploadedNorEvicted_unlessARestoreMadeTheGap() throws Exception {
    holder.units.write(0, ROWS);
    holder.gaps.add(new LogEntry.Gap(0, 2, 5, LogEntry.GapReason.TRUNCATED, "restored", 0, 1));
    holder.gaps.add(new LogEntry.Gap(0, 19, 20, LogEntry.GapReason.DEAD_LETTERED, "broke", 0, 1));

    passHours(3, holder);

    assertThat(bucket.keys("/units/", ".commit")).singleElement().asString().contains("/10-0/");
    assertThat(holder.unitProgress().heldBack().count()).isEqualTo(1);
    assertThat(holder.units.sealed().getLast().remote()).isEmpty();
  }

  @Test
  void unitBeforeAGap_isHeldBack_sinceADeletionMayBeMissing() throws Exception {
    holder.gaps.add(new LogEntry.Gap(0, 50, 60, LogEntry.GapReason.TRUNCATED, "away", 0, 1));

    passHours(2, holder);

    assertThat(bucket.keys("/units/")).isEmpty();
  }

  @Test
  void serverWithAGap_leavesTheSnapshotToOneWithout() throws Exception {
    holder.gaps.add(new LogEntry.Gap(0, 19, 20, LogEntry.GapReason.CORRUPT, "lost", 0, 1));
    holder.units.write(1, List.of("one"));
    clock.advance(Duration.ofMinutes(50));

    for (int minute = 0; minute < 5; minute++) {
      holder.round();
      other.round();
      clock.advance(Duration.ofMinutes(1));
    }

    assertThat(restored()).contains(Map.of(1, ROWS));
  }

  @Test
  void serverThatIsBehind_bringsNoDeletedRowBack() throws Exception {
    holder.units.delete(1, "two");
    other.isCurrent = false;
    passHours(2, other);
    assertThat(bucket.keys(".commit")).isEmpty();

    other.isCurrent = true;
    passHours(2, holder, other);

    assertThat(onlyCommit().revision()).isEqualTo(1);
  }

  @Test
  void youngUnit_staysOnTheDisk() throws Exception {
    holder.localRetention = Duration.between(Instant.EPOCH, clock.instant()).plusMinutes(150);

    passHours(3, holder);
    assertThat(holder.unitProgress().evicted().count()).isZero();

    passHours(1, holder);
    assertThat(holder.unitProgress().evicted().count()).isEqualTo(1);
  }

  @Test
  void objectWithAnyFlippedByte_replacesNoLocalCopy_andIsUploadedAgain() throws Exception {
    holder.round();
    String key = onlyCommit().object().key();
    byte[] bytes = bucket.get(key).orElseThrow();
    bytes[Seeds.random("ArchiverTest.flip").nextInt(bytes.length)] ^= 4;
    assertThat(findings()).singleElement().asString().contains(key);

    passHours(4, holder);

    assertThat(holder.units.sealed().getFirst().remote()).contains(onlyCommit().object());
    assertThat(onlyCommit().object().key()).isNotEqualTo(key);
    assertThat(holder.units.rows(1)).isEqualTo(ROWS);
  }

  @Test
  void evictedObjectThatIsGone_isReplacedByTheLatestEditOfItsSummaries() throws Exception {
    passHours(2, holder);
    RemoteObject old = onlyCommit().object();
    for (long offset : List.of(9L, 10L)) {
      String key = old.key().replace("/20-1/", "/" + Thinned.edited("20-1", offset) + "/");
      var _ = bucket.create(key, bucket.get(old.key()).orElseThrow());
      var _ =
          bucket.create(
              ArchiveKeys.commitOf(key),
              new UnitCommit(new UUID(0, 1), ROWS.size(), new RemoteObject(key, old.sizeBytes()))
                  .encode());
    }
    bucket.delete(old.key());

    holder.round();

    assertThat(holder.units.sealed().getFirst().remote().orElseThrow().key())
        .contains(Thinned.edited("20-1", 10));
  }

  @Test
  void evictedObjectThatIsGone_isReported() throws Exception {
    passHours(2, holder);
    String key = onlyCommit().object().key();
    bucket.delete(key);

    holder.round();

    assertThat(holder.progress().errors().get("evicted data"))
        .returns(Remedy.RECOVER_OBJECTS, Blocker::remedy)
        .asString()
        .contains(key);
    List<String> corruption = new ArrayList<>();
    var _ = ArchiveVerifier.verify(bucket, Map.of(key, "rows/1"), corruption::add);
    assertThat(corruption)
        .anyMatch(line -> line.contains("is referenced by") && line.endsWith("rows/1"));
  }

  @Test
  void leaderWithShorterRetention_deletesNothingOfAnotherServer() throws Exception {
    passHours(3, holder, other);
    holder.units.drop(1);

    passHours(12, holder, other);

    assertThat(other.unitProgress().evicted().count()).isEqualTo(1);
    assertThat(other.units.rows(1)).isEqualTo(ROWS);
  }

  @Test
  void orphan_isDeletedAfterTheGracePeriod_onlyByTheLeader_andForeignObjectsStay()
      throws Exception {
    String orphan = "000001/units/rows/a/10-0/1.x.data";
    bucket.put(orphan, Content.of(new byte[1]));
    bucket.put("notes.txt", Content.of(new byte[1]));

    passHours(3, other);
    passHours(1, holder);
    assertThat(bucket.get(orphan)).isPresent();

    passHours(1, holder);
    assertThat(bucket.get(orphan)).isEmpty();
    assertThat(bucket.get("notes.txt")).isPresent();
  }

  @Test
  void writerThatWasPausedForLong_doesNotCommit() throws Exception {
    ArchiveContext setup =
        new ArchiveContext(
            bucket,
            Timeline.all(bucket).getFirst(),
            TextServer.LOG,
            TextServer.CONFIG,
            holder,
            clock,
            clock::nanoTime);
    long writtenNanos = clock.nanoTime();
    clock.advance(Duration.ofMinutes(30));

    assertThatThrownBy(() -> setup.commit("000001/snapshots/1.x.data", writtenNanos, new byte[1]))
        .hasMessageContaining("too long ago");
    assertThat(bucket.keys(".commit")).isEmpty();
  }

  @Test
  void everyTimeOfTheWindow_canBeRestored() throws Exception {
    for (int hour = 0; hour < 8; hour++) {
      holder.units.write(2, Collections.nCopies(10 - hour, "row"));
      passHours(1, holder);
    }

    Instant cleaned = clock.instant().minus(Duration.ofHours(1));
    long start = UnixNanos.of(cleaned.minus(TextServer.CONFIG.restoreWindow()));
    assertThat(TextServer.restored(bucket, directory, start).orElseThrow().get(2)).hasSize(5);
    assertThat(snapshots()).hasSizeLessThan(7);
  }

  @Test
  void clockAhead_cleansNothingOfTheWindow_andStallsNoSnapshotAfterwards() throws Exception {
    passHours(2, holder);
    List<String> before = snapshots();
    holder.clockError = Duration.ofDays(60);
    clock.jump(holder.clockError);
    passHours(2, holder);
    assertThat(snapshots()).containsAll(before);

    clock.jump(holder.clockError.negated());
    holder.clockError = Duration.ZERO;
    holder.units.write(2, ROWS);
    passHours(4, holder);

    assertThat(restored().orElseThrow()).hasSize(2);
  }

  @Test
  void corruptSnapshot_isSkipped_stopsTheCleaning_andIsFollowedByAnother() throws Exception {
    passHours(1, holder);
    holder.units.write(2, ROWS);
    holder.round();
    bucket.get(snapshots().getLast()).orElseThrow()[20] ^= 1;
    assertThat(restored()).contains(Map.of(1, ROWS));

    clock.advance(Duration.ofHours(1));
    holder.round();

    assertThat(holder.progress().errors()).containsOnlyKeys("cleaning");
    assertThat(restored().orElseThrow()).hasSize(2);
  }

  @Test
  void snapshotWithCorruptData_isSkipped_andReportedByVerify() throws Exception {
    passHours(1, holder);
    holder.units.write(2, ROWS);
    Files.writeString(holder.unsealed.resolve("head"), "rows");
    holder.round();

    assertThat(restored().orElseThrow()).hasSize(2);

    String key = bucket.keys("/snapshots/", ".data").getLast();
    bucket.get(key).orElseThrow()[0] ^= 1;

    assertThat(restored()).contains(Map.of(1, ROWS));
    assertThat(findings()).singleElement().asString().contains(key, "checksum mismatch");
  }

  @Test
  void gapInTheShippedLog_isFollowedByASnapshotAtOnce() throws Exception {
    holder.round();
    clock.advance(Duration.ofMinutes(5));
    holder.round();
    assertThat(snapshots()).hasSize(1);

    holder.logWholeFromOffset = 77;
    holder.round();

    assertThat(snapshots()).hasSize(2);
    assertThat(holder.progress().newestSnapshot()).contains(clock.instant());
  }

  @Test
  void serverWhoseTimelineIsOver_changesNothing() throws Exception {
    passHours(1, holder);
    bucket.create(
        ArchiveKeys.timeline(2), new Timeline(2, new UUID(2, 2), TextServer.LOG, 0).encode());
    holder.units.write(2, ROWS);
    List<String> before = bucket.keys();

    passHours(8, holder);

    assertThat(bucket.keys()).isEqualTo(before);
    assertThat(holder.progress().errors().get("listing"))
        .returns(Remedy.LEAVE_ARCHIVE, Blocker::remedy)
        .asString()
        .contains("different ingest log");
  }

  @Test
  void storeThatIsUnavailable_isReported_untilItRecovers() throws Exception {
    network.setUnavailable(true);
    holder.round();
    assertThat(holder.progress().errors()).containsKey("listing");
    assertThat(holder.unitProgress().waiting().count()).isEqualTo(1);

    network.setUnavailable(false);
    network.follow(Plan.NO_FAULTS);
    holder.round();

    assertThat(holder.progress().errors()).isEmpty();
    assertThat(holder.unitProgress().waiting().count()).isZero();
  }
}
