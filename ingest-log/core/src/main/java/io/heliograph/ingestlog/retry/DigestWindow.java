package io.heliograph.ingestlog.retry;

import com.google.common.collect.Lists;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The digests of one signal's recent requests or items. The newest are in memory, and the others in
 * files. They move and expire by count and by receive time, so the content depends only on the log.
 * Confined to the consumer's thread.
 */
final class DigestWindow {
  /** The Collector retries for 5 minutes by default, and for 10 in the Helm chart. */
  static final Duration PERIOD = Duration.ofMinutes(15);

  /** Bounds a window to 10 MiB of memory and 6 MiB per commit, plus the digests of one frame. */
  static final int IN_MEMORY_MAX = 500_000;

  /** Enough for the whole period at 140,000 items per second, in 1.5 GiB. */
  private static final int FILES_MAX = 256;

  private static final int GENERATIONS_MAX = 8;
  private static final long GENERATION_NANOS = Duration.ofSeconds(150).toNanos();

  /** Digests this far in the future came from a wrong clock, and would never expire. */
  private static final long FUTURE_NANOS_MAX = Duration.ofHours(1).toNanos();

  private final DigestDirectory directory;

  /** Both oldest first. */
  private final List<Generation> generations = new ArrayList<>();

  private final List<Spilled> files = new ArrayList<>();

  /** For each tenant, a number that its last deletion mixes into its later digests. */
  private final Map<String, Long> salts = new TreeMap<>();

  /** The digests of requests received up to {@link #GENERATION_NANOS} after the start. */
  private record Generation(long startUnixNanos, DigestSet digests) {}

  /** The digests of requests received up to a time. */
  private record Spilled(long endUnixNanos, String name, DigestFile digests) {}

  DigestWindow(DigestDirectory directory) {
    this.directory = directory;
  }

  static DigestWindow decode(ByteInput in, DigestDirectory directory) {
    DigestWindow window = new DigestWindow(directory);
    for (int remaining = in.size("generation count", GENERATIONS_MAX); remaining > 0; remaining--) {
      window.generations.add(new Generation(in.u64(), DigestSet.decode(in)));
    }
    for (int remaining = in.count(); remaining > 0; remaining--) {
      window.salts.put(in.string(), in.varint());
    }
    return window;
  }

  void encode(ByteOutput out) {
    out.varint(generations.size());
    for (Generation generation : generations) {
      out.u64(generation.startUnixNanos());
      generation.digests().encode(out);
    }
    out.varint(salts.size());
    salts.forEach((tenant, salt) -> {
      out.string(tenant);
      out.varint(salt);
    });
  }

  void decodeFiles(ByteInput in, int count) {
    for (int remaining = count; remaining > 0; remaining--) {
      long end = in.u64();
      String name = in.string();
      directory.open(name).ifPresent(file -> append(new Spilled(end, name, file)));
    }
  }

  void encodeFiles(ByteOutput out) {
    out.varint(files.size());
    for (Spilled file : files) {
      out.u64(file.endUnixNanos());
      out.string(file.name());
    }
  }

  boolean isEmpty() {
    return generations.isEmpty() && files.isEmpty();
  }

  /** The number of digests in memory. */
  int size() {
    int size = 0;
    for (Generation generation : generations) {
      size += generation.digests().size();
    }
    return size;
  }

  /** The heap of the digests in memory, and of the copy that a commit or a new file needs. */
  long sizeBytes() {
    return generations.stream().mapToLong(each -> each.digests().sizeBytes()).sum()
        + (long) size() * DigestSet.ENCODED_DIGEST_BYTES;
  }

  /** The number that callers xor into the hashes of a tenant. */
  long salt(String tenant) {
    return salts.getOrDefault(tenant, 0L);
  }

  /** Adds a digest, and returns false if the window already has it. */
  boolean add(long hash, int tag, long receivedUnixNanos) {
    for (int i = files.size() - 1; i >= 0 && !files.get(i).digests().isBefore(tag); i--) {
      if (files.get(i).digests().contains(hash, tag)) {
        return false;
      }
    }
    boolean isOpen =
        !generations.isEmpty()
            && receivedUnixNanos - generations.getLast().startUnixNanos() < GENERATION_NANOS;
    for (int i = generations.size() - (isOpen ? 2 : 1); i >= 0; i--) {
      if (generations.get(i).digests().contains(hash, tag)) {
        return false;
      }
    }
    if (!isOpen) {
      if (generations.size() == GENERATIONS_MAX) {
        generations.removeFirst();
      }
      generations.add(new Generation(receivedUnixNanos, new DigestSet()));
    }
    return generations.getLast().digests().add(hash, tag);
  }

  /** Makes {@link #add} faster for the first hashes of an array. */
  void prefetch(long[] hashes, int count) {
    if (!generations.isEmpty()) {
      generations.getLast().digests().prefetch(hashes, count);
    }
  }

  /**
   * Moves the digests from memory to a new file, or changes nothing if that fails.
   *
   * @param offset the offset after the frame that needs the room
   */
  void spill(String name, long receivedUnixNanos, long offset) {
    DigestFile file = directory.write(name, Lists.transform(generations, Generation::digests));
    append(new Spilled(receivedUnixNanos, name, file));
    DigestSet reused = generations.getLast().digests();
    reused.clear();
    generations.clear();
    generations.add(new Generation(receivedUnixNanos, reused));
    if (files.size() > FILES_MAX) {
      remove(files.getFirst(), offset);
    }
  }

  /**
   * Removes the digests that are too old at a frame's receive time.
   *
   * @param offset the offset after that frame
   */
  void expire(long receivedUnixNanos, long offset) {
    generations.removeIf(each ->
        isExpired(receivedUnixNanos - each.startUnixNanos(), GENERATION_NANOS + PERIOD.toNanos()));
    files.stream()
        .filter(file -> isExpired(receivedUnixNanos - file.endUnixNanos(), PERIOD.toNanos()))
        .toList()
        .forEach(file -> remove(file, offset));
  }

  int fileCount() {
    return files.size();
  }

  /** Shortens the period by one file, which the next checkpoint may delete. */
  void removeOldestFile() {
    remove(files.getFirst(), 0);
  }

  private void append(Spilled file) {
    file.digests().follow(files.isEmpty() ? null : files.getLast().digests());
    files.add(file);
  }

  /** Renews the watermarks, or one span from a wrong clock would raise its sender's for good. */
  private void remove(Spilled file, long offset) {
    files.remove(file);
    directory.expire(file.digests(), offset);
    List<Spilled> others = List.copyOf(files);
    files.clear();
    others.forEach(this::append);
  }

  private static boolean isExpired(long ageNanos, long ageNanosMax) {
    return ageNanos > ageNanosMax || ageNanos < -FUTURE_NANOS_MAX;
  }

  /** Makes all of a tenant's digests new again, so that deleted data can be sent again. */
  void invalidate(String tenant) {
    salts.merge(tenant, 1L, Long::sum);
  }
}
