package io.heliograph.analysis.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Multimaps;
import com.google.common.hash.Hashing;
import io.grpc.Status;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.Document;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.document.DocumentChanges;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores a tenant's activities in up to 32 documents, by a hash of the service and the span name.
 * Thread-safe.
 */
public final class ActivityDocuments {

  private static final Logger LOG = LoggerFactory.getLogger(ActivityDocuments.class);
  private static final int COUNT = 32;

  /**
   * A stored activity.
   *
   * @param isScheduled see {@link Timetable#isScheduled}
   */
  public record Entry(ActivityKey key, Activity activity, boolean isScheduled) {}

  /**
   * The activities of a tenant. Times are Unix nanoseconds.
   *
   * @param until spans that started before this time have been read; 0 if none have
   */
  public record Recorded(long until, Map<ServiceId, Collection<Entry>> byService) {}

  private record Parsed(ActivityDocument document, Map<ServiceId, Collection<Entry>> byService) {

    static Parsed of(Document stored) {
      ActivityDocument document = ActivityDocument.parse(stored.json());
      List<Entry> all = new ArrayList<>();
      document
          .activities()
          .forEach((key, activity) ->
              all.add(
                  new Entry(key, activity, !key.isTraffic() && Timetable.isScheduled(activity))));
      return new Parsed(document, Multimaps.index(all, one -> one.key.service()).asMap());
    }
  }

  private final DocumentStore store;
  private final DocumentChanges changes;
  private final ParsedDocuments<Parsed> documents;

  public ActivityDocuments(DocumentStore store, DocumentChanges changes) {
    this.store = store;
    this.changes = changes;
    this.documents = new ParsedDocuments<>(store, ActivityDocument.KIND, Parsed::of);
  }

  /** Implements {@code DocumentCheck}. Users may delete these documents, but not write them. */
  public static void check(DocumentKey key, Optional<String> json) {
    if (json.isPresent() && key.kind().equals(ActivityDocument.KIND) && !key.isPrivate()) {
      throw ApiErrors.invalid("key.kind", "'" + key.kind() + "' is reserved for the server");
    }
  }

  /** The work of an unreadable document is judged by its spans, until it is written again. */
  public Recorded read(String tenant) {
    Collection<Parsed> all = documents.all(tenant, _ -> {}).values();
    Map<ServiceId, Collection<Entry>> byService = new HashMap<>();
    all.forEach(one ->
        one.byService.forEach((service, entries) ->
            byService.computeIfAbsent(service, _ -> new ArrayList<>()).addAll(entries)));
    return new Recorded(
        all.stream().mapToLong(one -> one.document.until()).min().orElse(0), byService);
  }

  /**
   * Adds activity. Idempotent.
   *
   * @param hasDeletion whether spans were deleted since the activity was read. It then stops
   */
  public void add(
      String tenant, Map<ActivityKey, Activity> added, long until, BooleanSupplier hasDeletion)
      throws InterruptedException {
    Map<String, Parsed> old =
        documents.all(
            tenant,
            reason -> LOG.warn("tenant {}: {}; its services are recorded again", tenant, reason));
    Map<String, Map<ActivityKey, Activity>> byName = new TreeMap<>();
    old.keySet().forEach(name -> byName.put(name, new HashMap<>()));
    added.forEach((key, activity) ->
        byName.computeIfAbsent(nameOf(key), _ -> new HashMap<>()).put(key, activity));
    for (var one : byName.entrySet()) {
      DocumentKey key = new DocumentKey(ActivityDocument.KIND, one.getKey(), "");
      Parsed before = old.get(key.name());
      String json =
          fitted(
              tenant,
              ActivityRetention.update(
                  before == null ? ActivityDocument.EMPTY : before.document,
                  one.getValue(),
                  until));
      if (hasDeletion.getAsBoolean()) {
        return;
      }
      put(tenant, key, json);
      if (hasDeletion.getAsBoolean()) {
        // The deletion may have preceded this version in the log.
        put(
            tenant,
            key,
            store.deletions().reapply(tenant, store.newest(tenant, key).orElseThrow(), json));
      }
    }
  }

  /**
   * Three weeks of 500 hourly jobs take 3 MB, so one service must be able to use several documents.
   */
  private static String nameOf(ActivityKey key) {
    int hash =
        Hashing.murmur3_32_fixed()
            .hashString(key.service().name() + key.operation(), UTF_8)
            .asInt();
    return "part-" + Math.floorMod(hash, COUNT);
  }

  private static String fitted(String tenant, ActivityDocument document) {
    String json = document.json();
    if (json.getBytes(UTF_8).length <= DocumentChange.JSON_BYTES_MAX) {
      return json;
    }
    LOG.warn(
        "tenant {} has too many jobs for one document; dropping the older runs of the most frequent ones",
        tenant);
    int longest =
        document.activities().values().stream()
            .mapToInt(one -> one.periods().size())
            .max()
            .orElse(0);
    return fitted(tenant, document.map((_, all) -> all.latest(longest / 2)));
  }

  private void put(String tenant, DocumentKey key, String json) throws InterruptedException {
    long base = store.newest(tenant, key).map(DocumentVersion::version).orElse(0L);
    ChangeResult result =
        changes.change(tenant, new DocumentChange(key, base, "", json), UUID.randomUUID());
    if (!(result instanceof ChangeResult.Done)) {
      throw Status.UNAVAILABLE
          .withDescription("failed to update " + key + ": " + result)
          .asRuntimeException();
    }
  }
}
