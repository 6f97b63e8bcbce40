package io.heliograph.metricstore.state;

import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.deletion.PointDeletion;
import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.manifest.BlockEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A snapshot of all points of a tenant. Immutable.
 *
 * @param sealed blocks by sequence, oldest first
 * @param generations oldest first; only the last one of each log partition may be open
 * @param corrupt quarantined blocks, and those that wait for a missing file
 * @param deletions deletions that are not yet applied to all blocks, oldest first
 */
public record TenantView(
    List<OpenBlock> sealed,
    List<GenerationView> generations,
    List<BlockEntry> corrupt,
    List<PointDeletion> deletions) {

  static final TenantView EMPTY = new TenantView(List.of(), List.of(), List.of(), List.of());

  public TenantView {
    sealed =
        sealed.stream()
            .sorted(Comparator.comparingLong((OpenBlock block) -> block.entry().sequence()))
            .toList();
    generations = List.copyOf(generations);
    corrupt = List.copyOf(corrupt);
    deletions = List.copyOf(deletions);
  }

  /** The open generation for a log partition. */
  public Optional<GenerationView> current(int partition) {
    return generations.stream()
        .filter(view -> !view.isEnded() && view.frames().partition() == partition)
        .findAny();
  }

  /** All blocks that are served. */
  public Stream<OpenBlock> blocks() {
    return Stream.concat(
        sealed.stream(), generations.stream().flatMap(view -> view.increments().stream()));
  }

  /** The series of all blocks that are served, oldest block first. */
  public List<BlockSeries> series() {
    List<BlockSeries> all = new ArrayList<>();
    sealed.forEach(block -> all.add(new BlockSeries(block, Optional.empty())));
    for (GenerationView view : generations) {
      view.increments()
          .forEach(block -> all.add(new BlockSeries(block, Optional.of(view.generation()))));
    }
    return all;
  }

  /** The view of a generation. */
  GenerationView of(Generation generation) {
    return generations.stream()
        .filter(view -> view.generation() == generation)
        .findAny()
        .orElseThrow();
  }

  Stream<BlockEntry> entries() {
    Stream<BlockEntry> increments =
        generations.stream()
            .flatMap(
                view -> view.increments().stream().map(block -> block.entry().of(view.frames())));
    return Stream.of(sealed.stream().map(OpenBlock::entry), increments, corrupt.stream())
        .flatMap(entries -> entries);
  }

  /** Adds a generation without points, replacing any earlier view of it. */
  TenantView withGeneration(GenerationView added) {
    List<GenerationView> all = new ArrayList<>(generations);
    all.removeIf(known -> known.generation() == added.generation());
    all.add(added);
    return new TenantView(sealed, all, corrupt, deletions);
  }

  TenantView edit(Generation generation, UnaryOperator<GenerationView> edit) {
    return new TenantView(
        sealed,
        generations.stream()
            .map(view -> view.generation() == generation ? edit.apply(view) : view)
            .toList(),
        corrupt,
        deletions);
  }

  /** Replaces a generation with its sealed blocks. */
  TenantView withSealed(Generation generation, List<OpenBlock> blocks) {
    List<OpenBlock> all = new ArrayList<>(sealed);
    all.addAll(blocks);
    return new TenantView(
        all,
        generations.stream().filter(view -> view.generation() != generation).toList(),
        corrupt,
        deletions);
  }

  /** Replaces or removes sealed blocks. */
  TenantView withReplaced(List<OpenBlock> replaced, List<OpenBlock> by) {
    List<OpenBlock> all = new ArrayList<>(sealed);
    all.removeAll(replaced);
    all.addAll(by);
    return new TenantView(all, generations, corrupt, deletions);
  }

  /** Replaces a sealed block with its evicted form. */
  TenantView withEvicted(OpenBlock block, OpenBlock evicted) {
    List<OpenBlock> all = new ArrayList<>(sealed);
    all.set(all.indexOf(block), evicted);
    return new TenantView(all, generations, corrupt, deletions);
  }

  TenantView withCorrupt(OpenBlock block) {
    List<BlockEntry> entries = new ArrayList<>(corrupt);
    entries.add(block.entry().corrupt());
    return new TenantView(
        sealed.stream().filter(other -> !other.equals(block)).toList(),
        generations.stream().map(view -> view.without(block)).toList(),
        entries,
        deletions);
  }

  TenantView withCorrupt(BlockEntry entry) {
    List<BlockEntry> entries = new ArrayList<>(corrupt);
    entries.add(entry);
    return new TenantView(sealed, generations, entries, deletions);
  }

  TenantView withoutCorrupt(List<BlockEntry> dropped) {
    List<BlockEntry> rest = new ArrayList<>(corrupt);
    rest.removeAll(dropped);
    return new TenantView(sealed, generations, rest, deletions);
  }

  /** Adds a deletion, which takes effect immediately. */
  TenantView withDeletion(PointDeletion added) {
    List<PointDeletion> all = new ArrayList<>(deletions);
    all.add(added);
    return new TenantView(sealed, generations, corrupt, all);
  }

  /** The sequence number of the newest deletion up to the end of a window; 0 if there is none. */
  long newestDeletion(long window) {
    return deletions.stream()
        .filter(deletion -> Windows.of(deletion.logUnixNanos()) <= window)
        .mapToLong(PointDeletion::sequence)
        .max()
        .orElse(0);
  }

  /** Marks blocks as unaffected by deletions up to a sequence number. */
  TenantView withClean(Set<OpenBlock> checked, long sequenceOfDeletion) {
    UnaryOperator<OpenBlock> mark =
        block -> checked.contains(block) ? clean(block, sequenceOfDeletion) : block;
    return new TenantView(
        sealed.stream().map(mark).toList(),
        generations.stream().map(view -> view.withEach(mark)).toList(),
        corrupt,
        deletions);
  }

  /**
   * Shrinks the entry if another server rewrote the block, so that all servers make the same
   * merges.
   */
  private OpenBlock clean(OpenBlock block, long sequenceOfDeletion) {
    boolean isAffected =
        deletionsOf(block).stream().anyMatch(each -> each.sequence() <= sequenceOfDeletion);
    return (isAffected ? block.syncedWithObject() : block).clean(sequenceOfDeletion);
  }

  /** Drops the deletions that are applied to all blocks, including those that may return. */
  TenantView withoutSpentDeletions() {
    List<PointDeletion> rest =
        deletions.stream()
            .filter(deletion ->
                Stream.concat(
                        blocks().map(OpenBlock::entry),
                        corrupt.stream().filter(entry -> !entry.isCorrupt()))
                    .anyMatch(entry -> entry.cleanSequence() < deletion.sequence()))
            .toList();
    return new TenantView(sealed, generations, corrupt, rest);
  }

  /** The deletions that may affect the points of a block. */
  public List<PointDeletion> deletionsOf(OpenBlock block) {
    return deletions.isEmpty() ? List.of() : deletionsOf(block, Long.MAX_VALUE);
  }

  /** The deletions up to the end of a window that may affect a block. */
  List<PointDeletion> deletionsOf(OpenBlock block, long window) {
    return deletions.stream()
        .filter(deletion -> Windows.of(deletion.logUnixNanos()) <= window)
        .filter(deletion ->
            deletion.sequence() > block.entry().cleanSequence()
                && deletion.meets(
                    block.entry().leastTimeUnixNanos(), block.entry().greatestTimeUnixNanos()))
        .toList();
  }
}
