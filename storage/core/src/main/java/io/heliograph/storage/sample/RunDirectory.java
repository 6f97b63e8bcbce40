package io.heliograph.storage.sample;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageException;
import io.heliograph.storage.rollup.Coverage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of one tenant's runs. A file is named after a hash of its header, so a parent never
 * refers to a child with other rows, also after a crash. Any thread may read; one thread writes.
 *
 * @param store the store's directory
 */
record RunDirectory(Path directory, Path store, Sampler sampler) {

  private static final Logger LOG = LoggerFactory.getLogger(RunDirectory.class);

  private record Stored(
      long id, Run.Header header, Optional<Run.Source> source, List<Long> children) {}

  private Path file(long id) {
    return directory.resolve(HexFormat.of().toHexDigits(id));
  }

  RunFile open(Run run) throws IOException {
    return new RunFile(file(run.id));
  }

  /** Marks a run whose file could not be read. */
  void reject(Run run, Object reason) {
    // A query can be slower than the deletion of a stale run, which is no fault.
    if (!run.isUnreadable && Files.exists(file(run.id))) {
      LOG.warn("cannot read sample {}; it will be rebuilt: {}", file(run.id), reason.toString());
    }
    run.isUnreadable = true;
  }

  /** Writes a leaf, which has a source, or the parent of some runs. */
  Run write(
      int shift,
      Run.Extent extent,
      Optional<Run.Source> source,
      List<Run> children,
      List<Selection> parts)
      throws IOException {
    List<Selection.Chosen> rows = parts.stream().flatMap(part -> part.rows().stream()).toList();
    long[] omitted =
        parts.stream().flatMapToLong(part -> Arrays.stream(part.omitted())).sorted().toArray();
    int tier = children.stream().mapToInt(child -> child.header.tier() + 1).max().orElse(0);
    long sizeBytes = parts.stream().mapToLong(Selection::sizeBytes).sum();
    Run.Header header = new Run.Header(tier, shift, extent, rows.size(), omitted.length, sizeBytes);
    ByteOutput out = encode(header, source, children);
    long id = ByteHash.hash(out.array(), 0, out.length(), 0);
    Files.createDirectories(directory);
    DurableFiles.writeAtomically(file(id), RunFile.encode(sampler, out, rows, omitted));
    return new Run(id, header, source, children);
  }

  private ByteOutput encode(Run.Header header, Optional<Run.Source> source, List<Run> children) {
    ByteOutput out = new ByteOutput(1 << 8);
    out.u8(header.tier());
    out.u8(header.shift());
    out.varint(header.extent().rows());
    out.u64(header.extent().minTimeUnixNanos());
    out.u64(header.extent().maxTimeUnixNanos());
    out.varint(header.extent().logOffset());
    out.varint(header.rows());
    out.varint(header.omitted());
    out.varint(header.sizeBytes());
    out.list(children, child -> out.u64(child.id));
    source.ifPresent(pages -> {
      out.string(store.relativize(pages.partition()).toString());
      out.u64(pages.previousId());
      out.varint(pages.coverage().endOffset());
      out.u64(pages.coverage().fingerprint());
      out.u64(pages.coverage().revision());
    });
    return out;
  }

  private Stored decode(ByteInput in, Map<String, Path> partitions) {
    long id = ByteHash.hash(in.array(), in.position(), in.remaining(), 0);
    Run.Header header =
        new Run.Header(
            in.u8(),
            in.u8(),
            new Run.Extent(in.varint(), in.u64(), in.u64(), in.varint()),
            in.size(),
            in.size(),
            in.varint());
    List<Long> children = in.list(in::u64);
    if (!children.isEmpty()) {
      return new Stored(id, header, Optional.empty(), children);
    }
    Run.Source source =
        new Run.Source(
            partitions.computeIfAbsent(in.string(), store::resolve),
            in.u64(),
            new Coverage(in.varint(), in.u64(), in.u64()));
    return new Stored(id, header, Optional.of(source), children);
  }

  /** Reads all headers, and deletes the files that are corrupt or lack an earlier run. */
  RunTree load() throws IOException {
    List<Path> files = Files.isDirectory(directory) ? FileLinks.children(directory) : List.of();
    Map<String, Path> partitions = new HashMap<>();
    List<Stored> stored = new ArrayList<>();
    for (Path path : files) {
      try (RunFile file = new RunFile(path)) {
        Optional.of(file.header(in -> decode(in, partitions)))
            .filter(run -> file(run.id).equals(path))
            .ifPresent(stored::add);
      } catch (StorageException e) {
        LOG.warn("cannot read sample {}; it will be rebuilt: {}", path, e.toString());
      }
    }
    RunTree tree = link(stored);
    Set<Path> used = new HashSet<>();
    tree.all().forEach(run -> used.add(file(run.id)));
    for (Path path : files) {
      if (!used.contains(path)) {
        Files.delete(path);
      }
    }
    return tree;
  }

  /** Adds each run after the ones that it refers to. */
  private static RunTree link(List<Stored> stored) {
    stored.sort(
        Comparator.<Stored>comparingInt(run -> run.header.tier())
            .thenComparingLong(run -> run.source.map(s -> s.coverage().endOffset()).orElse(0L))
            .thenComparing(
                run -> run.source.filter(s -> s.coverage().revision() != 0).isPresent()));
    Map<Long, Run> roots = new HashMap<>();
    Map<Path, List<Run>> leaves = new HashMap<>();
    for (Stored run : stored) {
      if (run.source.isPresent()) {
        List<Run> chain =
            leaves.computeIfAbsent(run.source.get().partition(), _ -> new ArrayList<>());
        if (run.source.get().previousId() == RunTree.lastId(chain)) {
          chain.add(new Run(run.id, run.header, run.source, List.of()));
          roots.put(run.id, chain.getLast());
        }
      } else if (roots.keySet().containsAll(run.children)) {
        List<Run> children = run.children.stream().map(roots::remove).toList();
        roots.put(run.id, new Run(run.id, run.header, run.source, children));
      }
    }
    leaves.values().removeIf(List::isEmpty);
    return new RunTree(List.copyOf(roots.values()), leaves);
  }

  void delete(Run run) throws IOException {
    var _ = Files.deleteIfExists(file(run.id));
  }
}
