package io.heliograph.metricstore.block;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.io.Resources;
import com.google.protobuf.ByteString;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.metricstore.paged.Spill;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockIndexTest {

  private final PageCache cache = new PageCache(8 << 20);
  private final Path path = FaultFileSystem.create().path("/block");
  private int chunkPagesRead;

  @Test
  void postings_ofManyPages_agreeWithPartsAndRows() {
    BlockIndex index = PodBlocks.sealed(2_000, cache).index();

    assertThat(index.part(PartKind.ATTRIBUTES, 1_999)).isEqualTo(PodBlocks.attributes(1_999));
    assertThat(index.terms(PartKind.ATTRIBUTES).keys())
        .containsExactlyInAnyOrder("cluster", "pod", "zone");
    assertThat(Stream.of("pod", "zone", "po").map(index.terms(PartKind.ATTRIBUTES)::valueCount))
        .containsExactly(2_000, 7, 0);
    requireConsistent(index);
  }

  @Test
  void postings_ofTheGoldenFile_agreeWithPartsAndRows() throws IOException {
    Files.write(
        path,
        Resources.toByteArray(
            Resources.getResource(getClass(), "/format/v14/tenant/0000000000000002.block")));
    requireConsistent(BlockReader.open(path, cache).index());
  }

  @ParameterizedTest
  @ValueSource(ints = {1_100, 11_000})
  void onePod_loadsTheSameNumberOfPages_inAnyBlock(int pods) {
    BlockReader block = PodBlocks.sealed(pods, cache);
    PointScan scan = new PointScan(block);
    byte[] term = PodBlocks.terms(PartKind.ATTRIBUTES, PodBlocks.attributes(7)).get(1);
    List<Integer> rows = new ArrayList<>();

    scan.index()
        .terms(PartKind.ATTRIBUTES)
        .find(term, part -> rows.addAll(rows(scan.index(), PartKind.ATTRIBUTES, part)));

    assertThat(rows.stream().map(row -> scan.times(row)[0])).containsExactly(8L, pods + 8L);
    assertThat(cache.loads()).isEqualTo(9);
    block.release();
    assertThat(cache.sizeBytes()).isZero();
  }

  @Test
  void chunks_readOutOfOrder_stopReadingTheirPagesAgain() {
    PointScan scan = new PointScan(PodBlocks.sealed(11_000, cache));
    ChunkPages pages = new ChunkPages(scan.block(), scan.index(), _ -> chunkPagesRead++);
    new SplittableRandom(1).ints(5_000, 0, 22_000).forEach(pages::seek);
    assertThat(scan.index().page(21_999)).isGreaterThan(2);
    assertThat(chunkPagesRead).isLessThan(100);
  }

  @Test
  void increment_findsSparseNumbers_andSplitsItsDefinitions() {
    Definitions definitions = new Definitions(new int[] {1, 1, 1, 5}, 9);
    for (int i = 0; i < 10; i++) {
      definitions.addPart(PartKind.ATTRIBUTES, new byte[100_000]);
      definitions.addSeries(new int[] {0, 0, 0, 5 + i});
    }
    definitions.addDescribed(3, 1);
    try (BlockWriter writer = BlockWriter.create(path, BlockKind.INCREMENT, 1)) {
      IntStream.of(5_000, 0).forEach(number -> writer.add(number, new int[4], PodBlocks.points(0)));
      writer.define(definitions);
      writer.finishIncrement();
    }
    BlockReader block = BlockReader.open(path, cache);
    List<Definitions> pieces = new ArrayList<>();
    block.forEachDefinitions(pieces::add);

    assertThat(IntStream.of(0, 1, 2_000, 5_000, 5_001).map(block.index()::rowOf))
        .containsExactly(1, -1, -1, 0, -1);
    assertThat(pieces)
        .map(piece -> piece.firstPart(PartKind.ATTRIBUTES))
        .containsExactly(5, 8, 11, 14);
    assertThat(pieces.getLast().series()).containsExactlyElementsOf(definitions.series());
    assertThat(pieces.getLast().described().toArray()).containsExactly(3, 1);
  }

  @Test
  void terms_sortedInBatches_equalThoseSortedInMemory() {
    assertThat(sortedTerms(2_000)).hasSize(508).isEqualTo(sortedTerms(TermSorter.BUFFER_BYTES));
  }

  private static List<String> sortedTerms(int bufferBytes) {
    TermSorter sorter = new TermSorter(PartKind.ATTRIBUTES, Spill.inMemory(), bufferBytes);
    IntStream.range(0, 500).mapToObj(PodBlocks::attributes).forEach(sorter::add);
    List<String> terms = new ArrayList<>();
    sorter.finish((term, parts) ->
        terms.add(Arrays.toString(term) + parts.count() + Arrays.toString(parts.encode())));
    return terms;
  }

  private static void requireConsistent(BlockIndex index) {
    for (PartKind kind : PartKind.all()) {
      IntStream.range(0, index.seriesCount())
          .boxed()
          .collect(Collectors.groupingBy(row -> index.ordinal(kind, row)))
          .forEach((part, rows) -> {
            assertThat(rows(index, kind, part))
                .isEqualTo(rows)
                .hasSize(index.seriesCount(kind, part));
          });
      requireTerms(index, kind);
    }
  }

  private static void requireTerms(BlockIndex index, PartKind kind) {
    SetMultimap<ByteString, Integer> expected = HashMultimap.create();
    for (int part = 0; part < index.partCount(kind); part++) {
      for (byte[] term : PodBlocks.terms(kind, index.part(kind, part))) {
        expected.put(ByteString.copyFrom(term), part);
      }
    }
    SetMultimap<ByteString, Integer> found = HashMultimap.create();
    index
        .terms(kind)
        .scan(
            new byte[0],
            (array, offset, length, parts) -> {
              ByteString term = ByteString.copyFrom(array, offset, length);
              parts.forEach(part -> found.put(term, part));
              assertThat(parts.anyMatch(part -> part == 1))
                  .isEqualTo(expected.containsEntry(term, 1));
              assertThat(index.terms(kind).count(term.toByteArray()))
                  .isEqualTo(expected.get(term).size());
            });
    assertThat(found).isEqualTo(expected);
  }

  private static List<Integer> rows(BlockIndex index, PartKind kind, int part) {
    List<Integer> rows = new ArrayList<>();
    var _ = index.anySeries(kind, part, row -> !rows.add(row));
    return rows;
  }
}
