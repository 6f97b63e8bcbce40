package io.heliograph.storage.engine.thinning;

import com.google.common.collect.Sets;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.inventory.Revision;
import io.heliograph.storage.Retention;
import io.heliograph.storage.thinning.DecisionPart;
import io.heliograph.storage.thinning.Thinning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The retention extensions and thinning decisions of a store, and their files. A change is durable
 * before the store's position passes its frame, and a replayed frame is ignored. A store that never
 * had a retention rule has no such files.
 *
 * <p>Changed on the consumer thread. Any thread may read.
 */
public final class ThinningLedger {

  private static final CheckedFile LEDGER = new CheckedFile("HGTL", 1);
  private static final CheckedFile PART = new CheckedFile("HGTP", 1);

  /** No tenant's directory begins with a dot. */
  private static final String NAME = ".thinning";

  private static final Logger LOG = LoggerFactory.getLogger(ThinningLedger.class);

  /**
   * @param endOffset the frames below it are reflected
   * @param others the state of the tenants that are not listed
   */
  private record State(long endOffset, TenantLedger others, Map<String, TenantLedger> tenants) {}

  private final Path directory;
  private final Inventory inventory;
  private volatile State state = empty(0);

  public ThinningLedger(Path directory, Inventory inventory) {
    this.inventory = inventory;
    this.directory = directory;
  }

  private static State empty(long extensionNanos) {
    return new State(0, TenantLedger.empty(extensionNanos), Map.of());
  }

  /**
   * Reads the ledger. If it is corrupt, nothing expires until a tenant's extension arrives again.
   *
   * @throws io.heliograph.base.file.UnknownVersionException if a newer version wrote it
   */
  public void load() {
    try {
      state = read(directory);
      if (Files.exists(directory.resolve(NAME))) {
        inventory.expectManifest(entryOf(state), () -> {});
      }
    } catch (CorruptFileException e) {
      LOG.error(
          "corrupt thinning ledger; no data expires by age until the retention rules are sent again",
          e);
      state = empty(Long.MAX_VALUE);
    }
  }

  private Entry entryOf(State stored) {
    return Entry.manifest(
        directory.resolve(NAME), Revision.of(stored.endOffset()), stored.endOffset(), 0);
  }

  /** The revision of the ledger in a store's directory; empty if there is none. */
  public static Optional<Revision> revisionIn(Path directory) {
    return LEDGER.read(directory.resolve(NAME), in -> Revision.of(in.varint()));
  }

  /** Replaces a lost ledger by one with which nothing expires until an extension arrives. */
  public static void reset(Path directory) {
    LEDGER.write(directory.resolve(NAME), encode(empty(Long.MAX_VALUE)));
  }

  /** Reads the ledger of a store that is not open, and throws if it is corrupt. */
  public static void verify(Path directory) {
    var _ = read(directory);
  }

  private static State read(Path directory) {
    return LEDGER.read(directory.resolve(NAME), ThinningLedger::decode).orElse(empty(0));
  }

  Set<String> tenants() {
    return state.tenants().keySet();
  }

  TenantLedger of(String tenant) {
    State known = state;
    return known.tenants().getOrDefault(tenant, known.others());
  }

  /** The period to which a tenant's retention is extended; zero if it is not. */
  public Duration extension(String tenant) {
    return Duration.ofNanos(of(tenant).extensionNanos());
  }

  /** The limits with the extensions applied. */
  public Retention extend(Retention limits) {
    State known = state;
    Map<String, Duration> ages = new HashMap<>();
    for (String tenant : Sets.union(limits.tenantAges().keySet(), known.tenants().keySet())) {
      ages.put(
          tenant,
          extend(limits.ageOf(tenant), known.tenants().getOrDefault(tenant, known.others())));
    }
    return new Retention(
        extend(limits.age(), known.others()), limits.sizeBytes(), ages, limits.tenantSizesBytes());
  }

  private static Duration extend(Duration age, TenantLedger tenant) {
    return Retention.extend(age, Duration.ofNanos(tenant.extensionNanos()));
  }

  /** Applies the frame at an offset that replaces a tenant's extension. */
  public void extend(long offset, String tenant, Duration period, List<Duration> thinningAges) {
    TenantLedger next =
        of(tenant)
            .extended(period.toNanos(), thinningAges.stream().map(Duration::toNanos).toList());
    if (offset >= state.endOffset() && !next.equals(of(tenant))) {
      commit(offset + 1, tenant, next);
    }
  }

  /** Applies the frame at an offset that has a part of a decision. */
  public void receive(long offset, String tenant, DecisionPart part) {
    TenantLedger known = of(tenant);
    List<Long> parts = new ArrayList<>(part.index() == 0 ? List.of() : known.incoming());
    if (offset < state.endOffset() || part.index() != parts.size()) {
      return;
    }
    ByteOutput out = new ByteOutput(part.bytes().length + 32);
    part.encode(out);
    PART.write(partFile(offset), out);
    parts.add(offset);
    commit(offset + 1, tenant, part.isLast() ? complete(known, parts) : known.receiving(parts));
  }

  private TenantLedger complete(TenantLedger known, List<Long> parts) {
    try {
      Thinning decision = decision(parts);
      if (decision.lastOffset() <= parts.getLast()) {
        return known.with(decision, parts);
      }
      LOG.warn(
          "ignoring the thinning decision at offset {}: it names later frames", parts.getLast());
    } catch (CorruptBytesException | CorruptFileException e) {
      LOG.warn("ignoring the thinning decision at offset {}: {}", parts.getLast(), e.getMessage());
    }
    return known.receiving(List.of());
  }

  /**
   * Reads a decision.
   *
   * @throws CorruptBytesException if its parts are missing or do not belong together
   */
  Thinning decision(List<Long> parts) {
    return DecisionPart.join(parts.stream().map(this::part).toList());
  }

  private DecisionPart part(long offset) {
    return PART.read(partFile(offset), DecisionPart::decode)
        .orElseThrow(() -> new CorruptBytesException("missing file: " + partFile(offset)));
  }

  private Path partFile(long offset) {
    return directory.resolve(NAME + "-" + offset);
  }

  /** See {@link TenantLedger#without}. */
  void remove(String tenant, TenantLedger.Pending executed, long droppedOffset) {
    commit(state.endOffset(), tenant, of(tenant).without(executed, droppedOffset));
  }

  private void commit(long endOffset, String tenant, TenantLedger changed) {
    Map<String, TenantLedger> tenants = new TreeMap<>(state.tenants());
    tenants.put(tenant, changed);
    State next = new State(endOffset, state.others(), tenants);
    inventory.expectManifest(
        entryOf(next), () -> LEDGER.write(directory.resolve(NAME), encode(next)));
    inventory.save();
    state = next;
    deleteUnusedParts();
  }

  private void deleteUnusedParts() {
    Set<Path> used = Set.copyOf(files());
    try {
      for (Path file : FileLinks.children(directory)) {
        if (file.getFileName().toString().startsWith(NAME + "-") && !used.contains(file)) {
          Files.delete(file);
        }
      }
    } catch (IOException e) {
      throw new StorageUnavailableException(
          "cannot delete executed thinning decisions in " + directory, e);
    }
  }

  /** The files that a snapshot needs, if they exist. They are never changed in place. */
  public List<Path> files() {
    return Stream.concat(
            Stream.of(directory.resolve(NAME)),
            state.tenants().values().stream().flatMap(TenantLedger::parts).map(this::partFile))
        .toList();
  }

  private static ByteOutput encode(State state) {
    ByteOutput out = new ByteOutput(256);
    out.varint(state.endOffset());
    out.varint(state.others().extensionNanos());
    out.varint(state.tenants().size());
    state
        .tenants()
        .forEach((name, tenant) -> {
          out.string(name);
          tenant.encode(out);
        });
    return out;
  }

  private static State decode(ByteInput in) {
    long endOffset = in.varint();
    TenantLedger others = TenantLedger.empty(in.varint());
    Map<String, TenantLedger> tenants = new TreeMap<>();
    for (int left = in.count(); left > 0; left--) {
      tenants.put(in.string(), TenantLedger.decode(in));
    }
    return new State(endOffset, others, tenants);
  }
}
