package io.heliograph.storage.rollup;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.encoding.CorruptBytesException;
import java.util.List;

/**
 * The files and slices of a {@link RollupKind}: a summary, its details, and the version as the
 * header.
 */
record KindFormat<S>(RollupKind<S> kind) implements RollupFormat<Integer>, Summaries<S> {

  private static final CheckedFile DIRECTORY = new CheckedFile("HGSM", 1);

  @Override
  public CheckedFile current() {
    return DIRECTORY;
  }

  @Override
  public String frozenName() {
    return kind.id() + "." + kind.version();
  }

  @Override
  public Summaries<S> summaries() {
    return this;
  }

  @Override
  public boolean isMerged() {
    return kind.isMerged();
  }

  @Override
  public int tableCount() {
    return 2;
  }

  @Override
  public boolean omitsRepeatedTables() {
    return true;
  }

  @Override
  public void encode(Integer kindVersion, ByteOutput out) {
    out.varint(kindVersion);
  }

  @Override
  public List<SliceTable> encode(S summary) {
    ByteOutput out = new ByteOutput(1 << 10);
    kind.encode(summary, out);
    ByteOutput details = new ByteOutput(1 << 6);
    kind.encodeDetails(summary, details);
    return List.of(SliceTable.of(out), SliceTable.of(details));
  }

  @Override
  public List<SliceTable> encodeWide(S summary) {
    kind.reduceWide(summary);
    return encode(summary);
  }

  @Override
  public Integer decode(ByteInput in) {
    int kindVersion = in.size();
    if (kindVersion != kind.version()) {
      throw new CorruptBytesException(
          "invalid version of a rollup's kind: %s (expected: %s)"
              .formatted(kindVersion, kind.version()));
    }
    return kindVersion;
  }

  @Override
  public void decode(List<SliceTable> tables, S summary) {
    kind.decode(tables.getFirst().input(), summary);
    kind.decodeDetails(tables.getLast().input(), summary);
  }

  @Override
  public S create() {
    return kind.newSummary();
  }

  @Override
  public void merge(S summary, S other) {
    kind.merge(summary, other);
  }

  @Override
  public double partBytesPerRow() {
    return kind.partBytesPerRow();
  }
}
