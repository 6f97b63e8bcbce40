package io.heliograph.upgrade.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.MemoryFile;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.MetricStoreConfig;
import io.heliograph.metricstore.SeriesQuery;
import io.heliograph.metricstore.SeriesUsage;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.block.Definitions;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.metricstore.series.OtlpSeriesWriter;
import io.heliograph.metricstore.state.BlockVerifier;
import io.heliograph.storage.Retention;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.upgrade.run.ConvertingObjects;
import io.heliograph.upgrade.run.Upgrade;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The golden stores are named after their manifests, and have the same points. The blocks of
 * version 13 are current: the metric store's {@code GoldenFormatTest} compares them with the
 * requests. Version 3 adds a time frame, version 7 a span, and version 8 an allowance.
 */
class MetricFilesTest {

  private static final String SEALED = "tenant/0000000000000002.block";
  private static final String INCREMENT = "tenant/0000000000000003.block";
  private static final Instant NOW = Instant.parse("2026-03-01T02:30:00Z");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final MetricStoreConfig CONFIG =
      new MetricStoreConfig(
          new Retention(Duration.ofDays(30), 1L << 40),
          HOUR,
          1 << 20,
          9_999,
          9_999,
          4,
          HOUR,
          1 << 20);

  private final FaultFileSystem files = FaultFileSystem.create();
  private final List<Warning> warnings = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"2, 40", "3, 41", "7, 42", "8, 43", "13, 43"})
  void store_keepsItsPoints_andKnowsItsSize(int version, long frames) throws IOException {
    Path directory = upgrade(copy(version, "/old"));

    assertThat(BlockVerifier.verify(directory, text -> warnings.add(Warning.other(text))))
        .isEqualTo(2);
    try (MetricStore store = open(directory, RemoteObjects.NONE)) {
      requireAllPoints(store);
      assertThat(store.consumer().checkpointedOffset(0)).isEqualTo(frames);
      assertThat(store.statistics("tenant").blockBytes())
          .isEqualTo(
              Files.size(directory.resolve(SEALED)) + Files.size(directory.resolve(INCREMENT)));
      assertThat(
              store
                  .usage(TenantScope.all("tenant"), 0, Long.MAX_VALUE, _ -> "", budget())
                  .services()
                  .values())
          .extracting(SeriesUsage.Amount::sizeBytes)
          .containsExactly(store.statistics("tenant").blockBytes());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 8})
  void openStep_closesWithItsSpan(int version) throws IOException {
    try (MetricStore store = open(upgrade(copy(version, "/old")), RemoteObjects.NONE)) {
      assertThat(read(store, "spans", Filter.ALL)).isEmpty();
      long offset = store.consumer().checkpointedOffset(0);
      for (int seconds = 10; seconds <= 50; seconds += 10) {
        store
            .consumer()
            .apply(TimeFrames.frame(NOW.plusSeconds(seconds)), new LogPosition(0, offset++));
      }

      assertThat(read(store, "spans", Filter.ALL))
          .anyMatch(series -> series.contains("traces_spanmetrics_calls"));
    }
  }

  @Test
  void evictedBlock_isConvertedWhenItIsRead() throws IOException {
    Path directory = copy(3, "/old");
    byte[] object = golden("v3/" + SEALED);
    Files.write(directory.resolve(SEALED), golden("v3/stub.block"));
    RemoteObjects objects = new ConvertingObjects((_, stub) -> new MemoryFile(stub, object));

    try (MetricStore store = open(upgrade(directory), objects)) {
      requireAllPoints(store);
    }
    assertThat(directory.resolve(SEALED)).hasBinaryContent(golden("v3/stub.block"));
  }

  /** The manifest is then current, and has the size of the old file. */
  @Test
  void blockThatIsRestoredLater_isServed() throws IOException {
    Path directory = copy(8, "/old");
    Files.delete(directory.resolve(SEALED));
    Files.write(upgrade(directory).resolve(SEALED), golden("v8/" + SEALED));

    try (MetricStore store = open(upgrade(directory), RemoteObjects.NONE)) {
      requireAllPoints(store);
    }
  }

  /** A bit flips in the rows of the index, which leaves the definitions, or in the footer. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void corruptBlock_isQuarantined_andKeepsItsBytes(boolean isInRows) throws IOException {
    Path directory = copy(8, "/old");
    Path increment = directory.resolve(INCREMENT);
    byte[] bytes = golden("v8/" + INCREMENT);
    int rowsOffset = (int) new ByteInput(bytes, bytes.length - 40).u64();
    bytes[isInRows ? rowsOffset + 10 : bytes.length - 20] ^= 1;
    Files.write(increment, bytes);

    try (MetricStore store = open(upgrade(directory), RemoteObjects.NONE)) {
      assertThat(read(store, "tenant", Filter.ALL)).isNotEmpty();
    }

    assertThat(warnings).singleElement().asString().contains("corrupt block quarantined");
    assertThat(Arrays.copyOfRange(Files.readAllBytes(increment), 16, bytes.length))
        .isEqualTo(Arrays.copyOfRange(bytes, 16, bytes.length));
    assertThat(hasDefinitions(increment)).isEqualTo(isInRows);
  }

  private static boolean hasDefinitions(Path increment) {
    List<Definitions> pieces = new ArrayList<>();
    BlockReader block = BlockReader.open(increment, new PageCache(0));
    try {
      block.forEachDefinitions(pieces::add);
      return !pieces.getFirst().series().isEmpty();
    } catch (CorruptFileException e) {
      return false;
    } finally {
      block.release();
    }
  }

  /** The filter needs the terms of the index. */
  private void requireAllPoints(MetricStore store) throws IOException {
    Filter ofSums = Filter.equal(Field.intrinsic("type"), Value.of("sum"));
    try (MetricStore current = open(upgrade(copy(13, "/current")), RemoteObjects.NONE)) {
      for (Filter filter : List.of(Filter.ALL, ofSums)) {
        assertThat(read(store, "tenant", filter))
            .isNotEmpty()
            .containsExactlyInAnyOrderElementsOf(read(current, "tenant", filter));
      }
    }
    assertThat(warnings).isEmpty();
  }

  /** Each series with its points, as the bytes of an OTLP request. */
  private List<String> read(MetricStore store, String tenant, Filter filter) {
    List<String> found = new ArrayList<>();
    var result =
        store.readSeries(
            TenantScope.all(tenant),
            new SeriesQuery(filter, 0, Long.MAX_VALUE, Integer.MAX_VALUE, true),
            budget(),
            (series, points) ->
                found.add(
                    new String(
                        OtlpSeriesWriter.metricsData(series, points),
                        StandardCharsets.ISO_8859_1)));
    warnings.addAll(result.statistics().warnings());
    return found;
  }

  private static SearchBudget budget() {
    return SearchBudget.unlimited(new MemoryBudget(1L << 30), () -> 0);
  }

  private static MetricStore open(Path directory, RemoteObjects objects) {
    return MetricStore.open(CONFIG, directory, new VirtualClock(NOW), Runnable::run, objects);
  }

  private static Path upgrade(Path directory) throws IOException {
    Upgrade upgrade = Upgrade.of(directory.resolveSibling(""));
    assertThat(upgrade.run()).isEmpty();
    assertThat(upgrade.isNeeded()).isFalse();
    return directory;
  }

  /** Returns the store's directory. */
  private Path copy(int version, String dataDirectory) throws IOException {
    Path directory = files.path(dataDirectory + "/metrics");
    Files.createDirectories(directory.resolve("tenant"));
    for (String file : List.of("manifest", SEALED, INCREMENT)) {
      Files.write(directory.resolve(file), golden("v" + version + "/" + file));
    }
    return directory;
  }

  private byte[] golden(String name) throws IOException {
    return Resources.toByteArray(Resources.getResource(getClass(), "/format/metrics/" + name));
  }
}
