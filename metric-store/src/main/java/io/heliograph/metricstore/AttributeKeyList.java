package io.heliograph.metricstore;

import io.heliograph.metricstore.read.ReadStatistics;
import io.heliograph.storage.count.AttributeKey;
import java.util.List;

/** Attribute keys, sorted by level and key. */
public record AttributeKeyList(List<AttributeKey> keys, ReadStatistics statistics) {

  public AttributeKeyList {
    keys = List.copyOf(keys);
  }
}
