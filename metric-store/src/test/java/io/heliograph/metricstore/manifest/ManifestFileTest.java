package io.heliograph.metricstore.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.ConsumerLogState;
import io.heliograph.metricstore.block.BlockKind;
import io.heliograph.metricstore.deletion.PointDeletion;
import io.heliograph.metricstore.head.Omissions;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.page.Bytes;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ManifestFileTest {

  private final Path directory = FaultFileSystem.create().path("/metrics");

  @Test
  void manifest_published_isRead() throws IOException {
    Files.createDirectories(directory);
    Filter filter = Filter.equal(Field.intrinsic("service"), Value.of("a"));
    ConsumerLogState log = new ConsumerLogState();
    log.given(3, 99);
    FrameRange ended = new FrameRange(0, 5, 70, 40);
    FrameRange open = FrameRange.from(3, 0, 44);
    Manifest manifest =
        new Manifest(
            new LogState(
                Map.of(0, 77L, 3, 1L), Map.of("a", 40L, "b", 44L), log, Bytes.utf8("steps")),
            new Manifest.Numbers(12, 34, 56),
            78,
            List.of(
                new BlockEntry(
                    "a", BlockKind.SEALED, 1, 0, 0, ended, -5, 5, 8, 1_000, 10, 33, false),
                new BlockEntry(
                    "b", BlockKind.INCREMENT, 2, 9, 1, open, 6, 7, 9, 2_000, 20, 9, true)),
            List.of(
                new PointDeletion(
                    "a", 33, filter, Long.MIN_VALUE, Long.MAX_VALUE, 55, Optional.empty())));
    ManifestFile file = new ManifestFile(directory);
    file.publish(manifest);
    assertThat(file.read())
        .usingRecursiveComparison()
        .withEqualsForType(Object::equals, Filter.class)
        .isEqualTo(manifest);
  }

  @Test
  void seriesBudget_published_hasTheBytesOfVersion6() throws IOException {
    SeriesBudget budget =
        SeriesBudget.NONE.announce(7, new SeriesCapacity(300, 5), 1).reserve(Map.of("a", 9), 2);

    ManifestFile file = publish(budget, Bytes.EMPTY, Bytes.EMPTY);

    assertThat(HexFormat.of().formatHex(Files.readAllBytes(file.path())))
        .startsWith("48474d4d06000000")
        .endsWith("010700000000000000ac02050100000000000000010161090200000000000000");
    assertThat(file.read().log().series()).isEqualTo(budget);
  }

  @Test
  void seriesAllowance_published_hasTheBytesOfVersion8() throws IOException {
    SeriesBudget budget = SeriesBudget.NONE.with(new SeriesAllowance(4, Map.of("a", 300)));

    ManifestFile file = publish(budget, Bytes.EMPTY, Bytes.EMPTY);

    assertThat(HexFormat.of().formatHex(Files.readAllBytes(file.path())))
        .startsWith("48474d4d08000000")
        .endsWith("00000000000000000000" + "04010161ac02");
    assertThat(file.read().log().series()).isEqualTo(budget);
  }

  @Test
  void limitHistory_published_hasTheBytesOfVersion10() throws IOException {
    ManifestFile file = publish(SeriesBudget.NONE, Bytes.utf8("ab"), Bytes.EMPTY);

    assertThat(HexFormat.of().formatHex(Files.readAllBytes(file.path())))
        .startsWith("48474d4d0a000000")
        .endsWith("00" + "026162");
    assertThat(file.read().log().limits()).isEqualTo(Bytes.utf8("ab"));
  }

  @Test
  void omissions_published_haveTheBytesOfVersion12() throws IOException {
    Omissions omissions = new Omissions();
    omissions.add("a", "b", "d", new Omissions.Items(1, 3, 3));
    omissions.add("a", "b", "c", new Omissions.Items(300, 5, 7));
    omissions.add("a", "e", "", new Omissions.Items(2, 1, 2));

    ManifestFile file = publish(SeriesBudget.NONE, Bytes.EMPTY, omissions.encode());

    assertThat(HexFormat.of().formatHex(Files.readAllBytes(file.path())))
        .startsWith("48474d4d0c000000")
        .endsWith("19" + "0161016202" + "0163ac020a02" + "0164010300" + "0161016501" + "00020201");
    assertThat(Omissions.decode(file.read().log().omissions()).of("a"))
        .isEqualTo(omissions.of("a"));
  }

  private ManifestFile publish(SeriesBudget budget, Bytes limits, Bytes omissions)
      throws IOException {
    Files.createDirectories(directory);
    LogState log =
        new LogState(
            Map.of(),
            Map.of(),
            new ConsumerLogState(),
            Bytes.EMPTY,
            budget,
            Bytes.EMPTY,
            Bytes.EMPTY,
            limits,
            omissions,
            RetentionState.NONE);
    ManifestFile file = new ManifestFile(directory);
    file.publish(new Manifest(log, new Manifest.Numbers(1, 1, 1), 0, List.of(), List.of()));
    return file;
  }
}
