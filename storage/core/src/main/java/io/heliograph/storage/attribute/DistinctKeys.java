package io.heliograph.storage.attribute;

import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Slice;

/**
 * Predicts the memory that the keys of some encoded attributes will take when their page is built.
 * A key of 8 bytes then takes over a hundred. Confined to one thread.
 */
public final class DistinctKeys {

  private final BytesDictionary keys = new BytesDictionary();

  public void add(AttributesView attributes) {
    for (int i = 0; i < attributes.size(); i++) {
      Slice key = attributes.at(i).key();
      var _ = keys.add(key.array(), key.offset(), key.length());
    }
  }

  public long sizeBytes() {
    return (long) AttributeColumnsBuilder.KEY_BYTES * keys.size() + keys.sizeBytes();
  }
}
