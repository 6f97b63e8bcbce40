package io.heliograph.logindex.search;

import io.heliograph.logindex.result.LogBatch;
import io.heliograph.logindex.result.LogRecordId;
import io.heliograph.logindex.result.LogResultEntry;
import io.heliograph.logindex.result.SharedMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds a batch of records, deduplicating resources and scopes. Confined to one thread. */
public final class BatchBuilder {

  private final List<LogResultEntry> entries = new ArrayList<>();
  private final Map<SharedMessage, Integer> resources = new LinkedHashMap<>();
  private final Map<SharedMessage, Integer> scopes = new LinkedHashMap<>();

  private BatchBuilder() {}

  public static LogBatch batch(List<FoundRecord> records) {
    BatchBuilder builder = new BatchBuilder();
    records.forEach(builder::add);
    return new LogBatch(
        builder.entries,
        List.copyOf(builder.resources.keySet()),
        List.copyOf(builder.scopes.keySet()));
  }

  /** The inverse of {@link #batch}. */
  public static List<FoundRecord> records(LogBatch batch) {
    return batch.entries().stream().map(entry -> record(batch, entry)).toList();
  }

  private static FoundRecord record(LogBatch batch, LogResultEntry entry) {
    LogRecordId id = entry.id();
    return new FoundRecord(
        new RecordKey(entry.orderUnixNanos(), id.partition(), id.offset(), id.index()),
        entry.message(),
        entry.foundSeverity(),
        batch.resources().get(entry.resource()),
        batch.scopes().get(entry.scope()));
  }

  private void add(FoundRecord record) {
    RecordKey key = record.key();
    entries.add(
        new LogResultEntry(
            new LogRecordId(key.partition(), key.offset(), key.index()),
            key.orderUnixNanos(),
            record.message(),
            record.foundSeverity(),
            number(resources, record.resource()),
            number(scopes, record.scope())));
  }

  private static int number(Map<SharedMessage, Integer> known, SharedMessage message) {
    return known.computeIfAbsent(message, ignored -> known.size());
  }
}
