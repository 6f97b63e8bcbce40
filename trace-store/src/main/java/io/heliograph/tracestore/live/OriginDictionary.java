package io.heliograph.tracestore.live;

import io.heliograph.storage.attribute.DistinctKeys;
import io.heliograph.storage.origin.OriginEntry;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.ScopeView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Deduplicates the resources or scopes of live spans. Confined to its lane. */
final class OriginDictionary {

  /** One page may get all large entries. Its growing arrays then hold their bytes this often. */
  private static final int COPIES_IN_PAGE = 8;

  /** An entry's places in the tables of origins and services, and its sorting at a flush. */
  private static final int ENTRY_BYTES = 400;

  private final Function<OriginEntry, AttributesView> attributes;
  private BytesDictionary distinct = new BytesDictionary();
  private DistinctKeys keys = new DistinctKeys();
  private long unusualBytes;
  private final List<byte[]> entries = new ArrayList<>();

  /** The last origin looked up. Cached with its entry, as consecutive spans often share one. */
  private byte @Nullable [] lastOrigin;

  private byte[] lastEntry = new byte[0];

  private OriginDictionary(Function<OriginEntry, AttributesView> attributes) {
    this.attributes = attributes;
  }

  static OriginDictionary ofResources() {
    return new OriginDictionary(
        entry -> new ResourceView().wrap(entry.message(), entry.schemaUrl()).attributes());
  }

  static OriginDictionary ofScopes() {
    return new OriginDictionary(
        entry -> new ScopeView().wrap(entry.message(), entry.schemaUrl()).attributes());
  }

  /** Returns the entry equal to {@code origin}. Neither array may be modified. */
  @SuppressWarnings("ReferenceEquality") // Only the identical array skips the lookup.
  byte[] entry(byte[] origin) {
    if (origin != lastOrigin) {
      int number = distinct.add(origin, 0, origin.length);
      if (number == entries.size()) {
        entries.add(origin);
        unusualBytes += Math.max(0, origin.length - OriginEntry.USUAL_BYTES_MAX);
        keys.add(attributes.apply(new OriginEntry().wrap(origin, origin.length)));
      }
      lastOrigin = origin;
      lastEntry = entries.get(number);
    }
    return lastEntry;
  }

  /** Memory used by the entries, now and while their page is built. */
  long sizeBytes() {
    return (long) ENTRY_BYTES * entries.size()
        + 2L * distinct.sizeBytes()
        + COPIES_IN_PAGE * unusualBytes
        + keys.sizeBytes();
  }

  void clear() {
    distinct = new BytesDictionary();
    keys = new DistinctKeys();
    unusualBytes = 0;
    entries.clear();
    lastOrigin = null;
    lastEntry = new byte[0];
  }
}
