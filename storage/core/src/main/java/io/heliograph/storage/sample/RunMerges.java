package io.heliograph.storage.sample;

import io.heliograph.base.file.StorageException;
import io.heliograph.storage.page.DecodeMeter;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Merges neighbouring runs into a sparser one, so that a long range needs few files and rows.
 *
 * <p>Four full runs of a tier become one run of the same size, with a quarter of the density. For
 * example, 64 leaves with shift 7 get 16 parents with shift 9, 4 with shift 11, and one with shift
 * 13. All of these stay, and together take a third more than the leaves. The runs of small
 * partitions are merged by their number instead, and keep their density.
 *
 * @param baseRows the rows of a full run, not counting those that only their boost includes
 */
record RunMerges(RunDirectory files, long baseRows) {

  private static final int FULL_CHILDREN = 4;
  private static final int CHILDREN_MAX = 16;

  /**
   * The next roots to merge: enough of one tier, and those of lower tiers that a deletion has left
   * between them. Empty if there are none.
   */
  List<Run> next(List<Run> roots) {
    int highest = roots.stream().mapToInt(run -> run.header.tier()).max().orElse(-1);
    for (int tier = 0; tier <= highest; tier++) {
      int first = 0;
      int count = 0;
      double filled = 0;
      for (int i = 0; i < roots.size(); i++) {
        Run.Header run = roots.get(i).header;
        if (run.tier() > tier) {
          count = 0;
          filled = 0;
        } else if (run.tier() == tier) {
          first = count++ == 0 ? i : first;
          filled += fill(run, run.shift());
          if (count == CHILDREN_MAX || filled >= FULL_CHILDREN) {
            return roots.subList(first, i + 1);
          }
        }
      }
    }
    return List.of();
  }

  /** The size that a run would have at a shift, where 1 is full. */
  private double fill(Run.Header run, int shift) {
    return Math.max(
        Math.scalb((double) run.extent().rows() / baseRows, -shift),
        Math.scalb((double) run.sizeBytes() / Leaves.FULL_BYTES, run.shift() - shift));
  }

  private double fill(List<Run> runs, int shift) {
    return runs.stream().mapToDouble(run -> fill(run.header, shift)).sum();
  }

  /** Writes the parent of some runs; empty if one of them is unreadable, and now marked so. */
  Optional<Run> merge(List<Run> children) throws IOException {
    Run.Extent extent =
        children.stream().map(run -> run.header.extent()).reduce(Run.Extent.NONE, Run.Extent::plus);
    int shift = children.stream().mapToInt(run -> run.header.shift()).max().orElseThrow();
    while (fill(children, shift) >= 2) {
      shift++;
    }
    List<Selection> parts = new ArrayList<>();
    for (Run child : children) {
      try (RunFile file = files.open(child)) {
        select(file, shift, parts);
      } catch (NoSuchFileException | StorageException e) {
        files.reject(child, e);
        return Optional.empty();
      }
    }
    return Optional.of(files.write(shift, extent, Optional.empty(), children, parts));
  }

  private void select(RunFile file, int shift, List<Selection> parts) {
    for (RunFile.Page page : file.pages()) {
      parts.add(
          Selection.of(files.sampler(), file.open(page, DecodeMeter.NONE), page.boosts(), shift));
    }
    long[] omitted =
        Arrays.stream(file.omitted()).filter(unit -> Selection.matters(unit, shift)).toArray();
    parts.add(new Selection(List.of(), omitted));
  }
}
