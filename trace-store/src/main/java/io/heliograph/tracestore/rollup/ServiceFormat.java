package io.heliograph.tracestore.rollup;

import com.google.common.collect.Lists;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.storage.rollup.Rollup;
import io.heliograph.storage.rollup.RollupFormat;
import io.heliograph.storage.rollup.Summaries;
import io.heliograph.storage.rollup.TimeSlice;
import io.heliograph.tracestore.red.RedKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The file format of service rollups; docs/format/rollup.md describes it. */
enum ServiceFormat implements RollupFormat<ServiceHeader> {
  INSTANCE;

  static final Rollup<ServiceHeader> EMPTY = Rollup.empty(new ServiceHeader(0, List.of(), true));

  private static final CheckedFile DIRECTORY = new CheckedFile("HGRU", 7);

  /** Has no generation, because its calls were not joined across pages. */
  private static final int UNJOINED_VERSION = 2;

  /** The versions from this one up to the current one count namesakes together. */
  private static final int JOINED_VERSION = 5;

  @Override
  public CheckedFile current() {
    return DIRECTORY;
  }

  @Override
  public boolean isReadable(int olderVersion) {
    return olderVersion == UNJOINED_VERSION
        || (olderVersion >= JOINED_VERSION && olderVersion < DIRECTORY.version());
  }

  @Override
  public Summaries<ServiceSums> summaries() {
    return ServiceSums.SUMMARIES;
  }

  @Override
  public String frozenName() {
    return "services";
  }

  /** Numbers the keys as the other header does. No cardinality limit applies, so no count moves. */
  @Override
  public Optional<Rollup<ServiceHeader>> alignWith(
      ServiceHeader other, Rollup<ServiceHeader> rollup) {
    List<RedKey> keys = new ArrayList<>(other.keys());
    Map<RedKey, Integer> known = new HashMap<>();
    for (int number = 0; number < keys.size(); number++) {
      known.put(keys.get(number), number);
    }
    int[] numbers =
        rollup.header().keys().stream()
            .mapToInt(key ->
                known.computeIfAbsent(
                    key,
                    _ -> {
                      keys.add(key);
                      return keys.size() - 1;
                    }))
            .toArray();
    List<TimeSlice> slices =
        rollup.hours().stream()
            .map(slice ->
                slice.leaf(
                    Lists.transform(slice.tables(), table -> Cells.renumber(table, numbers))))
            .toList();
    ServiceHeader header =
        new ServiceHeader(0, keys, other.hasNamespaces() && rollup.header().hasNamespaces());
    return new RollupKeys(keys).weight() <= RollupBuilder.KEYS_MAX
        ? Optional.of(new Rollup<>(rollup.coverage(), header, slices))
        : Optional.empty();
  }

  @Override
  public int tableCount() {
    return RedTable.values().length;
  }

  @Override
  public boolean omitsRepeatedTables() {
    return false;
  }

  @Override
  public void encode(ServiceHeader header, ByteOutput out) {
    out.varint(header.generation());
    out.u8(header.hasNamespaces() ? 1 : 0);
    out.varint(header.keys().size());
    header.keys().forEach(key -> key.encode(out));
  }

  @Override
  public ServiceHeader decode(ByteInput in, int version) {
    long generation = version == UNJOINED_VERSION ? 0 : in.varint();
    boolean isCurrent = version == DIRECTORY.version();
    boolean hasNamespaces = isCurrent && in.u8() != 0;
    List<RedKey> keys = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      keys.add(RedKey.decode(in));
    }
    return new ServiceHeader(isCurrent ? generation : 0, keys, hasNamespaces);
  }
}
