package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.profile.RequestEncoder;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.profile.ProfileInputs;
import io.heliograph.server.NumberedRequests;
import io.heliograph.server.mode.Mode;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.requests.SentProfiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Releases without profiles leave no such store, and snapshots omit it while it is unused. */
final class UnusedProfileStoreTest {

  private static final String TENANT = "kept";

  private final VirtualClock clock = new VirtualClock(Instant.parse("2027-01-15T08:00:00Z"));
  private final NumberedRequests requests = new NumberedRequests(clock);
  private final FaultFileSystem disk = FaultFileSystem.create();

  private SteppedStorage open(FaultFileSystem files) {
    return SteppedStorage.open(files.path("/data"), clock, new SplittableRandom(1));
  }

  private List<IngestFrame> otherSignals() {
    return LongStream.range(0, 12).mapToObj(request -> requests.frame(request, TENANT)).toList();
  }

  private IngestFrame profile() {
    byte[] otlp =
        new SentProfiles().cpu("ledger", clock.unixNanos()).sample("post", 1).build().toByteArray();
    byte[] payload = RequestEncoder.encode(ProfileInputs.otlp(otlp, ""));
    return new IngestFrame(
        Signal.PROFILES,
        TENANT,
        clock.unixNanos(),
        IngestFrame.PROFILE_REQUEST,
        payload,
        0,
        payload.length);
  }

  @Test
  void inTheDirectoryOfARelease_itStartsWhereTheOtherStoresAre() throws IOException {
    try (SteppedStorage release = open(disk)) {
      release.append(otherSignals());
      release.settle();
    }
    Path root = disk.path("/data");
    Inventories.delete(root, "profiles");
    FileLinks.deleteTree(root.resolve("profiles"));
    assertThat(DirectoryVerifier.verify(root, _ -> {})).isZero();

    try (SteppedStorage upgraded = open(disk)) {
      assertThat(upgraded.storage().ingestLog().startOffset(0)).isZero();
      assertThat(upgraded.storage().profiles().consumer().checkpointedOffset(0)).isEqualTo(12);
      assertThat(upgraded.storage().inventories().problems()).isEmpty();
    }
  }

  @Test
  void afterACrashBeforeItsFirstCheckpoint_itReplaysTheFramesThatOthersHavePassed() {
    FaultFileSystem crashed;
    try (SteppedStorage first = open(disk)) {
      first.append(List.of(profile()));
      first.storage().traces().consumer().checkpoint(0, 1);
      crashed = disk.powerLoss(1);
    }

    try (SteppedStorage second = open(crashed)) {
      second.settle();

      assertThat(second.storage().profiles().storageTotals(TENANT).rows()).isOne();
    }
  }

  @Test
  void snapshot_hasTheStoreOnlyAfterTheFirstProfile() throws Exception {
    try (SteppedStorage stepped = open(disk)) {
      Storage storage = stepped.storage();
      stepped.append(otherSignals());
      try (ConsumerAgents agents =
          ConsumerAgents.start(
              storage.ingestLog(), storage.consumers(), Mode.setAside(storage), System::nanoTime)) {
        assertThat(snapshot(agents, "before")).doesNotContain("profiles").contains("logs");

        stepped.append(List.of(profile()));
        assertThat(agents.awaitApplied(Duration.ofMinutes(1))).isTrue();

        assertThat(snapshot(agents, "after")).contains("profiles");
      }
    }
  }

  /** The directories of a new snapshot. */
  private List<String> snapshot(ConsumerAgents agents, String name) throws Exception {
    Path target = Files.createDirectory(disk.path("/" + name));
    var _ = agents.snapshot(new FileLinks(disk.path("/data"), target));
    return FileLinks.children(target).stream().map(path -> path.getFileName().toString()).toList();
  }
}
