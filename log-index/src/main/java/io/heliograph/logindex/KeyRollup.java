package io.heliograph.logindex;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.logindex.KeySummary.TypedKey;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.rollup.PageSlices;
import io.heliograph.storage.rollup.RollupKind;
import io.heliograph.storage.rollup.SliceDeletion;
import io.heliograph.storage.rollup.SummaryEntry;
import java.time.Duration;
import java.util.Set;

/** Stores the attribute keys of the pages that have a record in each hour. */
enum KeyRollup implements RollupKind<KeySummary> {
  INSTANCE;

  /** The approximate memory of a key. */
  private static final long KEY_BYTES = 128;

  @Override
  public String id() {
    return "attribute-keys";
  }

  @Override
  public int version() {
    return 1;
  }

  /** The keys only plan queries; see {@link LogIndex#knownKeys}. */
  @Override
  public boolean supportsScopes() {
    return true;
  }

  @Override
  public Duration resolution() {
    return Duration.ofHours(1);
  }

  @Override
  public KeySummary newSummary() {
    return new KeySummary();
  }

  @Override
  public void summarize(PageReader page, PageSlices<KeySummary> slices) {
    Set<TypedKey> keys = KeySummary.keysOf(new RecordPage(page), KeySummary.KEYS_MAX);
    slices.holds(keys.stream().mapToLong(key -> KEY_BYTES + key.key().length()).sum());
    slices.forEach((_, summary) -> summary.add(keys));
  }

  @Override
  public void merge(KeySummary summary, KeySummary other) {
    summary.add(other);
  }

  @Override
  public void encode(KeySummary summary, ByteOutput out) {
    summary.encode(out);
  }

  @Override
  public void decode(ByteInput in, KeySummary summary) {
    summary.decode(in);
  }

  @Override
  public boolean delete(KeySummary summary, KeySummary deleted, SliceDeletion deletion) {
    return summary.removeIf(
        key -> deletion.removes(new SummaryEntry().withKey(key.level(), key.key().utf8())));
  }
}
