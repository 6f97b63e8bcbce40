package io.heliograph.documentstore;

import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Outcomes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Applies deletions of telemetry to the documents that quote it. Thread-safe.
 *
 * <p>The writer of such a document may still have the text in memory, as an alert has until it
 * resolves. This class therefore remembers which deletions have changed a document, for as long as
 * that memory can last: until the process ends.
 */
public final class DeletionMasks {

  private record Masked(String tenant, DocumentKey key) {}

  private final Function<RowDeletion, DocumentFilter> filters;
  private final Map<Masked, Set<DocumentFilter>> applied = new ConcurrentHashMap<>();
  private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
  private final Outcomes<Boolean> outcomes = new Outcomes<>();

  DeletionMasks(Function<RowDeletion, DocumentFilter> filters) {
    this.filters = filters;
  }

  /** These complete once readers see the effect of a deletion. */
  public Outcomes<Boolean> outcomes() {
    return outcomes;
  }

  /** Calls a listener with the tenant of each deletion, whichever server has received it. */
  public void listen(Consumer<String> listener) {
    listeners.add(listener);
  }

  /** Returns the JSON to write after a version, without the text that was deleted from it. */
  public String reapply(String tenant, DocumentVersion base, String json) {
    String kept = json;
    for (DocumentFilter filter : applied.getOrDefault(new Masked(tenant, base.key()), Set.of())) {
      kept = filter.filter(tenant, new Document(base, kept));
    }
    return kept;
  }

  /** Must be called on the consumer's thread. */
  void apply(IngestFrame deletion, DocumentState documents) {
    String tenant = deletion.tenant();
    try {
      DocumentFilter filter = filters.apply(RowDeletion.of(deletion));
      documents.rewrite(
          tenant,
          filter,
          key ->
              applied
                  .computeIfAbsent(new Masked(tenant, key), _ -> new CopyOnWriteArraySet<>())
                  .add(filter));
    } catch (CorruptBytesException | IllegalArgumentException e) {
      // The signal's store reports the malformed deletion, and deletes nothing.
    }
    listeners.forEach(listener -> listener.accept(tenant));
    outcomes.complete(deletion.requestId(), true);
  }
}
