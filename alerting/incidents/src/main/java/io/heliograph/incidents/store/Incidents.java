package io.heliograph.incidents.store;

import com.google.common.collect.MapMaker;
import com.google.common.collect.Streams;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.base.limit.LimitSource;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.detection.IncidentServices;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.document.MessageDocuments;
import io.heliograph.storage.RetentionGuard;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The incidents of all tenants with their history: documents of the kind {@code incident}. Closed
 * ones are deleted by {@link IncidentRetention}. Thread-safe.
 */
public final class Incidents implements LimitSource {

  /** The documents' kind. */
  public static final String KIND = "incident";

  private static final Logger LOG = LoggerFactory.getLogger(Incidents.class);

  private static final Duration RETENTION = Duration.ofDays(90);

  /**
   * Fits 5,000 resolved alerts and the 1,500 of a wide outage. Twice this number stays below 80 %
   * of the limit on incident documents, which would raise an alert.
   */
  private static final int KEPT_MAX = 7_500;

  /** The length of a history. */
  public static final int EVENTS_MAX = 200;

  /** The maximum deletions per pass, because each is a separate write to the log. */
  private static final int DELETIONS_PER_PASS_MAX = 100;

  private final MessageDocuments<GetIncidentResponse> documents;
  private final WorkDocuments work;
  private final IncidentRetention retention;
  private final RetentionGuard guard;
  private final Function<String, ServiceNames> names;

  /** By stored version. An entry lasts as long as that version is the newest. */
  private final Map<GetIncidentResponse, Named> named = new MapMaker().weakKeys().makeMap();

  /** A copy of a version, with the names that its services have among these. */
  private record Named(ServiceNames names, GetIncidentResponse copy) {}

  /** The tenants for which a write has lacked memory since their last pruning. */
  private final Set<String> full = ConcurrentHashMap.newKeySet();

  private final Map<String, Listed> lists = new ConcurrentHashMap<>();

  /** A tenant's list, with the inputs that it was built from. */
  private record Listed(
      Map<String, GetIncidentResponse> stored, ServiceNames names, IncidentList list) {}

  /**
   * @param guard keeps a clock that is ahead from deleting incidents
   * @param names those of a tenant's services; see {@link IncidentServices}
   */
  public Incidents(
      DocumentStore store,
      DocumentChanges changes,
      RetentionGuard guard,
      Function<String, ServiceNames> names) {
    this(store, changes, guard, names, KEPT_MAX);
  }

  /** Creates a store that keeps {@code max} alerts, and as many other incidents. */
  public Incidents(
      DocumentStore store,
      DocumentChanges changes,
      RetentionGuard guard,
      Function<String, ServiceNames> names,
      int max) {
    this.names = names;
    this.guard = guard;
    this.documents =
        new MessageDocuments<>(KIND, GetIncidentResponse.getDefaultInstance(), store, changes);
    this.work = new WorkDocuments(store, changes);
    this.retention = new IncidentRetention(max);
  }

  /** The changes that users have made to the incidents. */
  public WorkDocuments work() {
    return work;
  }

  /** The tenants that may have incidents. */
  public Iterable<String> tenants() {
    return documents.tenants();
  }

  /** A tenant's incidents in no particular order, without those that have merged into others. */
  public Collection<GetIncidentResponse> all(String tenant) {
    return list(tenant).unmerged();
  }

  public Collection<GetIncidentResponse> allWithMerged(String tenant) {
    return list(tenant).withMerged();
  }

  /** The part of {@link #all} that was not resolved before a time. It does not visit the others. */
  public Stream<GetIncidentResponse> since(String tenant, long unixNanos) {
    return list(tenant).since(unixNanos);
  }

  public Stream<Incident> open(String tenant) {
    return since(tenant, Long.MAX_VALUE).map(GetIncidentResponse::getIncident);
  }

  /** The incidents with a feedback label, merged or not. */
  public List<GetIncidentResponse> labelled(String tenant) {
    return list(tenant).labelled();
  }

  /** The same object until an incident or the name of a service changes. */
  @SuppressWarnings("ReferenceEquality") // see MessageDocuments.all
  public IncidentList list(String tenant) {
    Map<String, GetIncidentResponse> stored = documents.all(tenant);
    ServiceNames known = stored.isEmpty() ? ServiceNames.NONE : names(tenant);
    Listed cached = lists.get(tenant);
    if (cached == null || cached.stored != stored || !cached.names.equals(known)) {
      cached =
          new Listed(
              stored,
              known,
              new IncidentList(stored.values().stream().map(one -> current(one, known))));
      lists.put(tenant, cached);
    }
    return cached.list;
  }

  /** The names with which a tenant's incidents are read. */
  public ServiceNames names(String tenant) {
    return names.apply(tenant);
  }

  private GetIncidentResponse current(GetIncidentResponse stored, ServiceNames known) {
    Named cached = named.get(stored);
    if (cached == null || !cached.names.equals(known)) {
      cached =
          new Named(
              known,
              stored.hasIncident()
                  ? stored.toBuilder()
                      .setIncident(IncidentServices.current(stored.getIncident(), known))
                      .build()
                  : stored);
      named.put(stored, cached);
    }
    return cached.copy;
  }

  /** All stored incidents of a tenant, without their histories. */
  public Stream<Incident> stream(String tenant) {
    return all(tenant).stream().map(GetIncidentResponse::getIncident);
  }

  /** The services of an incident's findings, each once, in their order. */
  public static List<String> services(Incident incident) {
    return incident.getFindingsList().stream().map(IncidentFinding::getService).distinct().toList();
  }

  /** The IDs of the incidents that have merged into one. */
  public static List<String> mergedIds(Incident incident) {
    return incident.getMergedIdsList();
  }

  public Optional<GetIncidentResponse> find(String tenant, String id) {
    return documents.find(tenant, id).map(stored -> current(stored, names(tenant)));
  }

  /** The ID of the incident that continues an incident; its own unless it has merged. */
  public String survivor(String tenant, String id) {
    return find(tenant, id)
        .filter(one -> !one.getIncident().getMergedInto().isEmpty())
        .flatMap(_ -> list(tenant).survivor(id))
        .map(Incident::getId)
        .orElse(id);
  }

  /**
   * Updates or creates an incident. To create one, the function receives an incident without an ID.
   *
   * @param principal the author; empty for the server
   * @throws io.grpc.StatusRuntimeException if the write fails
   */
  public GetIncidentResponse change(
      String tenant, String id, String principal, UnaryOperator<GetIncidentResponse> change)
      throws InterruptedException {
    try {
      return write(tenant, id, principal, change);
    } catch (StatusRuntimeException e) {
      if (principal.isEmpty() && e.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED) {
        full.add(tenant);
      }
      throw e;
    }
  }

  private GetIncidentResponse write(
      String tenant, String id, String principal, UnaryOperator<GetIncidentResponse> change)
      throws InterruptedException {
    return documents.change(
        tenant,
        id,
        principal,
        stored -> {
          ServiceNames known = names(tenant);
          GetIncidentResponse before = current(stored, known);
          GetIncidentResponse after = change.apply(before);
          return after.hasIncident()
              ? after.toBuilder()
                  .setIncident(
                      IncidentServices.identified(before.getIncident(), after.getIncident(), known))
                  .build()
              : after;
        });
  }

  /** Returns the incident with one more event in its history. */
  public static GetIncidentResponse with(
      GetIncidentResponse known,
      Incident incident,
      Instant at,
      IncidentEvent.Kind kind,
      String text,
      String principal) {
    IncidentEvent event =
        IncidentEvent.newBuilder()
            .setTimeUnixNano(UnixNanos.of(at))
            .setKind(kind)
            .setText(text)
            .setPrincipal(principal)
            .build();
    return with(known, incident, List.of(event));
  }

  /** Returns the incident with more events, in time order. Drops the oldest beyond the limit. */
  public static GetIncidentResponse with(
      GetIncidentResponse known, Incident incident, List<IncidentEvent> added) {
    List<IncidentEvent> events =
        Stream.concat(known.getEventsList().stream(), added.stream())
            .sorted(Comparator.comparingLong(IncidentEvent::getTimeUnixNano))
            .toList();
    return GetIncidentResponse.newBuilder()
        .setIncident(incident)
        .addAllEvents(events.subList(Math.max(0, events.size() - EVENTS_MAX), events.size()))
        .build();
  }

  /** Whether a rule with some of a tenant's open alerts may store another. */
  public boolean hasRoomForAlert(int openOfRule, int open) {
    return IncidentRetention.hasRoomForAlert(openOfRule, open);
  }

  /** Whether a write has failed for lack of memory since the last pruning. */
  public boolean isFull(String tenant) {
    return full.contains(tenant);
  }

  /** Whether a tenant has so many incidents that pruning must not wait. */
  public boolean isCrowded(String tenant) {
    return documents.all(tenant).size() > 2 * KEPT_MAX;
  }

  /** Deletes some old incidents of a tenant. Returns whether more may be due. */
  public boolean prune(String tenant, Instant now) throws InterruptedException {
    long closedBefore = guard.limit(UnixNanos.of(now)) - RETENTION.toNanos();
    List<Incident> all = stored(tenant);
    List<Incident> expired =
        Stream.concat(
                retention.expired(all, closedBefore),
                full.remove(tenant) ? IncidentRetention.makingRoom(all) : Stream.empty())
            .filter(one -> !holdsWorkOfAnother(tenant, one))
            .limit(DELETIONS_PER_PASS_MAX)
            .toList();
    for (Incident incident : expired) {
      documents.delete(tenant, incident.getId());
      LOG.info("retention dropped an incident: tenant={} id={}", tenant, incident.getId());
    }
    Map<String, GetIncidentResponse> left = documents.all(tenant);
    if (documents.unreadable(tenant, left).isEmpty()) {
      work.deleteExcept(tenant, id -> documents.find(tenant, id).isPresent());
    }
    return expired.size() == DELETIONS_PER_PASS_MAX && left.size() < all.size();
  }

  /** The comments on a merged incident or an attached alert last as long as their new incident. */
  private boolean holdsWorkOfAnother(String tenant, Incident incident) {
    String other =
        incident.getMergedInto().isEmpty() ? incident.getAttachedTo() : incident.getMergedInto();
    return !work.of(tenant, incident.getId()).isEmpty()
        && !other.isEmpty()
        && documents.find(tenant, other).isPresent();
  }

  private List<Incident> stored(String tenant) {
    return documents.all(tenant).values().stream().map(GetIncidentResponse::getIncident).toList();
  }

  @Override
  public List<LimitUse> limitUses() {
    return Streams.stream(documents.tenants())
        .flatMap(tenant -> retention.limitUses(tenant, stored(tenant)))
        .toList();
  }
}
