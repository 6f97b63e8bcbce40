package io.heliograph.logindex.search;

import io.heliograph.logindex.record.RecordEncoder;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.result.SharedMessage;
import io.heliograph.storage.origin.OriginEncoder;
import java.util.HashMap;
import java.util.Map;

/** Converts the rows of a page to records. Confined to the searching thread. */
final class RecordReader {

  private final RecordPage page;
  private final RecordEncoder encoder;
  private final OriginEncoder origins;
  private final Map<Integer, SharedMessage> resources = new HashMap<>();
  private final Map<Integer, SharedMessage> scopes = new HashMap<>();

  RecordReader(MatchedPage matched) {
    this.page = matched.page();
    this.encoder = new RecordEncoder(page);
    this.origins = page.origins();
  }

  FoundRecord read(RecordKey key, int row) {
    return new FoundRecord(
        key,
        encoder.record(row),
        page.foundSeverity(row),
        resources.computeIfAbsent(
            page.resourceRow(row), resource -> SharedMessage.of(origins.resource(resource))),
        scopes.computeIfAbsent(
            page.scopeRow(row), scope -> SharedMessage.of(origins.scope(scope))));
  }
}
