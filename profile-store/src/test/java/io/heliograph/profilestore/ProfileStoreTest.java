package io.heliograph.profilestore;

import static io.heliograph.profilestore.FedStore.TENANT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.profile.Frame;
import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.ProfileType;
import io.heliograph.base.profile.Sample;
import io.heliograph.base.profile.Stack;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.profilestore.page.SampleFields;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.usage.PageUsage;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ProfileStoreTest {

  private static final Duration CHECKPOINT = Duration.ofSeconds(61);

  private final FaultFileSystem disk = FaultFileSystem.create();
  private final Path directory = disk.path("/profiles");

  private static Sample sample(String function, long unixNanos, long value, String... attributes) {
    Stack stack = Stack.EMPTY.calling(new Frame("main", "", 0)).calling(new Frame(function, "", 1));
    return new Sample(stack, FedStore.attributes(attributes), 0, unixNanos, value);
  }

  private static void send(FedStore fed, String service, Sample... samples) {
    fed.send(List.of(fed.cpu(service, "pod", List.of(samples))));
  }

  private static Filter service(String name) {
    return Filter.equal(SampleFields.SERVICE, Value.of(name));
  }

  private static Filter user(String name) {
    return Filter.equal(Field.anyAttribute("user"), Value.of(name));
  }

  @Test
  void scan_selectsTheSameSamples_inMemory_inPages_andAfterMerging() {
    try (FedStore fed = new FedStore(directory)) {
      long start = fed.clock.unixNanos();
      send(fed, "ledger", sample("post", 0, 1, "user", "ann"), sample("audit", start + 5, 2));
      send(fed, "gateway", sample("route", start + 9, 4, "user", "ann"));
      fed.store.consumer().checkpoint(0, fed.log.size());
      Profile cpu = fed.cpu("ledger", "pod", List.of(sample("buffer", 0, 8)));
      fed.send(
          List.of(
              new Profile(
                  cpu.origin(),
                  ProfileType.sum("alloc_space", "bytes"),
                  start + 7,
                  0,
                  0,
                  cpu.samples())));

      for (Runnable step : List.<Runnable>of(fed::tick, () -> fed.pass(CHECKPOINT), fed::seal)) {
        step.run();

        assertThat(fed.read(service("ledger")).self()).containsOnlyKeys("post", "audit", "buffer");
        assertThat(fed.read(user("ann")).self())
            .containsOnly(entry("post", 1L), entry("route", 4L));
        assertThat(fed.read(Filter.equal(SampleFields.TYPE, Value.of("alloc_space"))).self())
            .containsOnly(entry("buffer", 8L));
        assertThat(
                fed.scan(TenantScope.all(TENANT), new TimeRange(start + 1, start + 9), Filter.ALL)
                    .merged()
                    .self())
            .containsOnlyKeys("audit", "buffer");
        TenantScope team =
            new TenantScope(TENANT, ServiceScope.of(List.of("team"), List.of("gate*")));
        assertThat(fed.scan(team, TimeRange.ALL, Filter.ALL).merged().self())
            .containsOnlyKeys("route");
        assertThat(fed.scan(TenantScope.all("other"), TimeRange.ALL, Filter.ALL).merged().all())
            .isEmpty();
      }
    }
  }

  @Test
  void samplesInMemory_areFoundByAServiceNameOfTheirOwn() {
    try (FedStore fed = new FedStore(directory)) {
      send(fed, "proxy", sample("forward", 0, 1, "service.name", "ledger"));
      fed.tick();

      assertThat(
              fed.read(Filter.equal(Field.anyAttribute("service.name"), Value.of("ledger"))).self())
          .containsOnlyKeys("forward");
      assertThat(fed.read(service("ledger")).self()).isEmpty();
    }
  }

  @Test
  void sealing_mergesThePagesOfEachService_upToTheRowLimit() {
    ProfileStoreConfig sixRows = new ProfileStoreConfig(6, ProfileStoreConfig.DEFAULT.pages());
    try (FedStore fed = new FedStore(directory, sixRows, 1 << 30)) {
      send(fed, "rare", sample("once", 0, 1));
      for (int minute = 0; minute < 5; minute++) {
        send(fed, "ledger", sample("post", 0, 1), sample("audit", 0, 2));
        send(fed, "gateway", sample("route", 0, 4));
        fed.store.consumer().checkpoint(0, fed.log.size());
        fed.pass(CHECKPOINT);
      }
      assertThat(fed.read(Filter.ALL).all()).hasSize(11);

      fed.seal();

      assertThat(fed.read(service("ledger")).all())
          .extracting(List::size)
          .containsExactlyInAnyOrder(3, 2);
      assertThat(fed.read(service("gateway")).all()).hasSize(1);
      assertThat(fed.read(Filter.ALL).self())
          .isEqualTo(Map.of("once", 1L, "post", 5L, "audit", 10L, "route", 20L));
    }
  }

  @Test
  void corruptPage_doesNotPreventSealing_andIsReported() throws IOException {
    try (FedStore fed = new FedStore(directory)) {
      for (String function : List.of("brokenFunction", "intact")) {
        send(fed, "ledger", sample(function, 0, 1));
        fed.store.consumer().checkpoint(0, fed.log.size());
      }
      Path pages = files().stream().filter(file -> file.endsWith("pages")).findAny().orElseThrow();
      disk.flipBit(pages, 8L * Files.readString(pages, ISO_8859_1).indexOf("brokenFunction"));

      fed.seal();

      assertThat(files()).anyMatch(file -> file.equals(pages.resolveSibling("manifest.json")));
      ProfileStore.Scanned<FedStore.Pages> all =
          fed.scan(TenantScope.all(TENANT), TimeRange.ALL, Filter.ALL);
      assertThat(all.merged().self()).containsOnlyKeys("intact");
      assertThat(all.warnings()).hasSize(1);
    }
  }

  /** The hour ends before the deletion runs, so the later sample could share a merged page. */
  @Test
  void deletion_removesTheNamesOfEarlierSamples_andKeepsLaterOnes() throws IOException {
    try (FedStore fed = new FedStore(directory)) {
      send(fed, "ledger", sample("secretFunction", 0, 1, "user", "ann"), sample("post", 0, 2));
      fed.delete(user("ann"), TimeRange.ALL);
      assertThat(text()).contains("secretFunction");
      send(fed, "ledger", sample("later", 0, 4, "user", "ann"));

      fed.seal();

      assertThat(fed.read(Filter.ALL).self()).isEqualTo(Map.of("post", 2L, "later", 4L));
      assertThat(text()).doesNotContain("secretFunction");
    }
  }

  @Test
  void deletion_selectsSamplesByTheirOwnTime() {
    try (FedStore fed = new FedStore(directory)) {
      long start = fed.clock.unixNanos();
      send(fed, "ledger", sample("a", 0, 1), sample("b", start + 1, 2), sample("c", start + 2, 4));
      send(fed, "gateway", sample("d", start + 1, 8));

      fed.delete(service("ledger"), new TimeRange(start + 1, start + 2));
      fed.settle();

      assertThat(fed.read(Filter.ALL).self()).isEqualTo(Map.of("a", 1L, "c", 4L, "d", 8L));
    }
  }

  @Test
  void unreadableFrames_areCounted_andTheStoreContinues() {
    try (FedStore fed = new FedStore(directory)) {
      fed.append(FrameKind.PROFILES, IngestFrame.PROFILE_REQUEST, new byte[] {10, 99}, null);
      fed.append(FrameKind.PROFILES, IngestFrame.OTLP_PROTOBUF, new byte[0], null);
      send(fed, "ledger", sample("post", 0, 1));
      fed.tick();

      assertThat(fed.read(Filter.ALL).self()).containsOnlyKeys("post");
      assertThat(fed.store.consumer().omitted())
          .isEqualTo(Map.of("malformed", 1L, "unknown_format", 1L));
    }
  }

  @Test
  void manyServices_stayWithinTheMemoryBudget() {
    long budgetBytes = 64 << 10;
    try (FedStore fed = new FedStore(directory, ProfileStoreConfig.DEFAULT, budgetBytes)) {
      for (int service = 0; service < 600; service++) {
        send(fed, "service-" + service, sample("function" + service, 0, 1));
      }
      fed.tick();

      // Without an early write, these profiles would hold over 300 KB.
      assertThat(fed.memory.usedBytes()).isBetween(1L, budgetBytes);
      assertThat(fed.read(Filter.ALL).self()).hasSize(600);
    }
  }

  @Test
  void storeWithoutProfiles_reservesNoMemory_andReleasesTheLogWithinTenSeconds() {
    try (FedStore fed = new FedStore(directory)) {
      for (long frames = 1_000; frames <= 3_000; frames += 1_000) {
        fed.clock.advance(Duration.ofSeconds(10));
        fed.store.consumer().tick(0, frames);

        assertThat(fed.store.consumer().checkpointedOffset(0)).isEqualTo(frames);
      }
      assertThat(fed.memory.usedBytes()).isZero();
      assertThat(fed.store.consumer().isUnused()).isTrue();
    }
  }

  @Test
  void usage_hasTheSamplesAndBytesOfEachService() {
    try (FedStore fed = new FedStore(directory);
        SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(1 << 20), () -> 0)) {
      send(fed, "ledger", sample("post", 0, 1), sample("audit", 0, 2));
      send(fed, "", sample("route", 0, 4));
      fed.seal();
      send(fed, "ledger", sample("post", 0, 1));
      fed.tick();

      PageUsage usage = fed.store.usage(TenantScope.all(TENANT), TimeRange.ALL, budget);

      assertThat(usage.services())
          .allMatch(service -> service.sizeBytes() > 0)
          .extracting(service -> service.name() + " " + service.rows())
          .containsExactlyInAnyOrder("ledger 3", "unknown_service 1");
    }
  }

  /** Loses power at a random disk operation of checkpoints, a deletion or a merge. */
  @Test
  void afterAPowerLoss_eachRequestCountsOnce() {
    SplittableRandom random = Seeds.random("ProfileStoreTest");
    FedStore complete = new FedStore(directory);
    long before = disk.operations();
    workload(complete);
    long operations = disk.operations() - before;
    for (int round = 0; round < Rounds.of(25, 1_000); round++) {
      FaultFileSystem failing = FaultFileSystem.create();
      FedStore fed = new FedStore(failing.path("/profiles"));
      failing.failOperation(failing.operations() + random.nextLong(operations), DiskFault.CRASH);
      try {
        workload(fed);
      } catch (RuntimeException e) {
        assertThat(failing.hasCrashed()).as("%s", e).isTrue();
      }
      fed.log.clear();
      fed.log.addAll(complete.log);

      fed.recover(failing.powerLoss(random.nextLong()).path("/profiles"));

      assertThat(fed.read(Filter.ALL).self())
          .isEqualTo(Map.of("post", 6L, "secret", 6L, "route", 24L));
      fed.close();
    }
    complete.close();
  }

  private static void workload(FedStore fed) {
    for (int minute = 0; minute < 6; minute++) {
      if (minute == 3) {
        fed.delete(user("ann"), TimeRange.ALL);
      }
      for (int attempt = 0; attempt < 2; attempt++) {
        send(fed, "ledger", sample("post", 0, 1), sample("secret", 0, 2, "user", "ann"));
      }
      send(fed, "gateway", sample("route", 0, 4));
      fed.pass(CHECKPOINT);
      fed.maintenance.forEach(Runnable::run);
      fed.maintenance.clear();
    }
    fed.pass(Duration.ofHours(1));
    for (int step = 0; step < 10 && !fed.maintenance.isEmpty(); step++) {
      fed.maintenance.remove().run();
      fed.tick();
    }
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  /** All files. Pages this small are not compressed. */
  private String text() throws IOException {
    StringBuilder text = new StringBuilder();
    for (Path file : files()) {
      text.append(Files.readString(file, ISO_8859_1));
    }
    return text.toString();
  }
}
