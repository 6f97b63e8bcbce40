package io.heliograph.tracestore.rollup;

import com.google.common.collect.Lists;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.storage.rollup.Rollup;
import io.heliograph.storage.rollup.RollupFormat;
import io.heliograph.storage.rollup.Summaries;
import io.heliograph.storage.rollup.TimeSlice;
import java.util.List;
import java.util.Optional;

/** The file format of service rollups; docs/format/rollup.md describes it. */
enum ServiceFormat implements RollupFormat<ServiceHeader> {
  INSTANCE;

  static final Rollup<ServiceHeader> EMPTY = Rollup.empty(new ServiceHeader(0, List.of(), true));

  private static final CheckedFile DIRECTORY = new CheckedFile("HGRU", 7);

  /** The header's form; see {@link ServiceHeader#hasNamespaces}. */
  private static final int WITHOUT_NAMESPACES = 0;

  private static final int WITH_NAMESPACES = 3;

  @Override
  public CheckedFile current() {
    return DIRECTORY;
  }

  @Override
  public Summaries<ServiceSums> summaries() {
    return ServiceSums.SUMMARIES;
  }

  @Override
  public String frozenName() {
    return "services";
  }

  /**
   * Numbers the keys as the other header does. A service with IDs in its span names adds new keys
   * with each partition, so it has a limit here too, or the whole tenant would lose its merged
   * rollup.
   */
  @Override
  public Optional<Rollup<ServiceHeader>> alignWith(
      ServiceHeader other, Rollup<ServiceHeader> rollup) {
    RollupKeys keys = new RollupKeys(other.keys(), RollupKeys.PER_SERVICE_MERGED);
    int[] numbers = rollup.header().keys().stream().mapToInt(keys::number).toArray();
    List<TimeSlice> slices =
        rollup.hours().stream()
            .map(slice ->
                slice.leaf(
                    Lists.transform(slice.tables(), table -> Cells.renumber(table, numbers))))
            .toList();
    ServiceHeader header =
        new ServiceHeader(0, keys.list(), other.hasNamespaces() && rollup.header().hasNamespaces());
    return keys.weight() <= RollupBuilder.KEYS_MAX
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
    out.u8(header.hasNamespaces() ? WITH_NAMESPACES : WITHOUT_NAMESPACES);
    out.varint(header.keys().size());
    header.keys().forEach(key -> key.encode(out));
  }

  @Override
  public ServiceHeader decode(ByteInput in) {
    long generation = in.varint();
    int form = in.u8();
    if (form != WITH_NAMESPACES && form != WITHOUT_NAMESPACES) {
      throw new CorruptBytesException("invalid form of a service rollup: " + form);
    }
    return new ServiceHeader(generation, DecodedKeys.read(in), form == WITH_NAMESPACES);
  }
}
