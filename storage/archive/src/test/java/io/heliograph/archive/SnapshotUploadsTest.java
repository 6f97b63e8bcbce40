package io.heliograph.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.SnapshotCommit;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.file.FileLinks;
import io.heliograph.cluster.snapshot.Snapshots;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.objectstore.FaultyObjectStore.Fate;
import io.heliograph.objectstore.FaultyObjectStore.Operation;
import io.heliograph.objectstore.FaultyObjectStore.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SnapshotUploadsTest extends TwoServers {

  private SnapshotCommit newest() throws IOException {
    return SnapshotCommit.read(bucket, snapshots().getLast()).orElseThrow();
  }

  /** The timeline was restored below offset 5, so all servers have a gap that ends there. */
  @ParameterizedTest
  @CsvSource({"true, 5, 0", "false, 5, 120", "true, 6, 180"})
  void leaderUploadsAtTheHour_thenAReplica_andLastAServerWithAGap(
      boolean isLeader, long gapEnd, int seconds) throws Exception {
    holder.round();
    holder.holdsLease = isLeader;
    holder.gaps.add(new LogEntry.Gap(0, 2, gapEnd, LogEntry.GapReason.TRUNCATED, "", 0, 1));

    clock.advance(Duration.ofMinutes(50).plusSeconds(seconds - 1));
    holder.round();
    assertThat(snapshots()).hasSize(1);

    clock.advance(Duration.ofSeconds(1));
    holder.round();
    assertThat(snapshots())
        .last()
        .isEqualTo(
            ArchiveKeys.snapshotCommit(1, Instant.parse("2026-06-01T01:00:00Z").getEpochSecond()));
  }

  @Test
  void snapshotOfAnotherServer_isReported_andNotRepeated() throws Exception {
    holder.round();
    clock.advance(Duration.ofMinutes(55));
    other.round();
    Instant taken = clock.instant();
    clock.advance(Duration.ofMinutes(1));
    List<String> uploads = requests(Operation.PUT, "/snapshots/");

    holder.round();

    assertThat(uploads).isEmpty();
    assertThat(holder.progress().newestSnapshot()).contains(taken);
  }

  @Test
  void snapshotFromTheFuture_isNotReported_andDelaysNoOther() throws Exception {
    clock.jump(Duration.ofDays(60));
    holder.round();
    clock.jump(Duration.ofDays(-60));

    holder.round();

    assertThat(holder.progress().newestSnapshot()).contains(clock.instant());
  }

  @Test
  void laggingServer_reportsTheSnapshotsOfOthers() throws Exception {
    holder.round();
    other.isCurrent = false;

    other.round();

    assertThat(other.progress().newestSnapshot()).contains(clock.instant());
  }

  @Test
  void failedUpload_releasesItsFiles_andIsRepeatedAfterTwoMinutes() throws Exception {
    network.follow((_, operation, key) ->
        operation == Operation.PUT && key.contains("/snapshots/") ? Fate.FAIL : Fate.PASS);
    holder.round();
    assertThat(holder.progress().errors().get("snapshot"))
        .returns(Remedy.REPAIR_SNAPSHOT, Blocker::remedy);
    assertThat(holder.root().resolve(Snapshots.DIRECTORY)).isEmptyDirectory();
    network.follow(Plan.NO_FAULTS);

    clock.advance(Duration.ofSeconds(119));
    holder.round();
    assertThat(snapshots()).isEmpty();

    clock.advance(Duration.ofSeconds(1));
    holder.round();
    assertThat(snapshots()).hasSize(1);
  }

  @Test
  void corruptSnapshot_isReplacedWithinItsInterval() throws Exception {
    other.round();
    bucket.get(snapshots().getLast()).orElseThrow()[20] ^= 1;

    holder.round();

    assertThat(restored()).contains(Map.of(1, ROWS));
  }

  @Test
  void uploadedUnit_isNotCopied_unlikeAllOtherFiles() throws Exception {
    Files.writeString(Files.createDirectory(holder.unsealed.resolve("a")).resolve("b"), "head");

    holder.round();

    assertThat(newest().units()).isEqualTo(Map.of("rows/1", onlyCommit().object()));
    assertThat(newest().held()).isEmpty();
    assertThat(bucket.get(newest().data().key())).hasValue("head".getBytes(UTF_8));
    Path root = Files.createDirectory(directory.resolve("restored"));
    new SnapshotDownload(bucket, Map.of(TextUnits.STORE, TextUnits.FORMAT)).into(root, newest());
    assertThat(root.resolve("unsealed/a/b")).hasContent("head");
    assertThat(FileLinks.children(root))
        .containsExactly(root.resolve("rows"), root.resolve("unsealed"));
  }

  @Test
  void stubThatIsDroppedDuringTheSnapshot_keepsItsObjectForARestore() throws Exception {
    passHours(2, holder);
    String object = onlyCommit().object().key();
    holder.afterLinking = () -> holder.units.drop(1);

    holder.round();

    assertThat(newest().keys()).containsExactlyInAnyOrder(object, newest().data().key());
    assertThat(restored()).contains(Map.of(1, ROWS));
  }

  @Test
  void snapshotThatExpiresDuringItsUpload_isNotCommitted() throws Exception {
    Files.writeString(holder.unsealed.resolve("head"), "rows");
    before(Operation.PUT, "/snapshots/", () -> holder.snapshots().close());

    holder.round();

    assertThat(snapshots()).isEmpty();
    assertThat(holder.progress().errors().get("snapshot"))
        .asString()
        .contains("snapshot has expired");
  }

  @Test
  void intervals_ofLessThanASecond_areRejected() {
    Duration second = Duration.ofSeconds(1);
    Duration less = second.minusMillis(1);

    assertThat(new ArchiveConfig(second, second, second).roundInterval()).hasMillis(250);
    assertThatIllegalArgumentException().isThrownBy(() -> new ArchiveConfig(less, second, second));
    assertThatIllegalArgumentException().isThrownBy(() -> new ArchiveConfig(second, second, less));
  }
}
