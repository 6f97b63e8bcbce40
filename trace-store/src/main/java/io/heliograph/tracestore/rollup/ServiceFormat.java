package io.heliograph.tracestore.rollup;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.encoding.CheckedFile;
import io.heliograph.storage.rollup.Rollup;
import io.heliograph.storage.rollup.RollupFormat;
import io.heliograph.storage.rollup.Summaries;
import io.heliograph.tracestore.red.RedKey;
import java.util.ArrayList;
import java.util.List;

/** The file format of service rollups; docs/format/rollup.md describes it. */
enum ServiceFormat implements RollupFormat<ServiceHeader> {
  INSTANCE;

  static final Rollup<ServiceHeader> EMPTY = Rollup.empty(new ServiceHeader(0, List.of()));

  private static final CheckedFile DIRECTORY = new CheckedFile("HGRU", 6);

  /** Has no generation, because its calls were not joined across pages. */
  private static final int UNJOINED_VERSION = 2;

  /** Has the current encoding, but counts every span of a Go SQL driver as a call. */
  private static final int PREVIOUS_VERSION = 5;

  @Override
  public CheckedFile current() {
    return DIRECTORY;
  }

  @Override
  public boolean isReadable(int olderVersion) {
    return olderVersion == UNJOINED_VERSION || olderVersion == PREVIOUS_VERSION;
  }

  @Override
  public Summaries<ServiceSums> summaries() {
    return ServiceSums.SUMMARIES;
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
    out.varint(header.keys().size());
    header.keys().forEach(key -> key.encode(out));
  }

  @Override
  public ServiceHeader decode(ByteInput in, int version) {
    long generation = version == UNJOINED_VERSION ? 0 : in.varint();
    List<RedKey> keys = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      keys.add(RedKey.decode(in));
    }
    return new ServiceHeader(version == DIRECTORY.version() ? generation : 0, keys);
  }
}
