package io.heliograph.alertingruntime.detection.decision;

import com.google.common.collect.ImmutableSortedMap;
import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.api.v1.CalendarDay;
import io.heliograph.api.v1.TenantCalendar;
import io.heliograph.api.v1.TenantCalendars;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.calendar.CalendarHistory;
import io.heliograph.detection.calendar.Closure;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.document.MessageDocuments;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The calendars of tenants: one document of the kind {@code detection-calendar} per tenant. It is
 * written through the ingest log, so a replay switches calendars at the same steps. Thread-safe.
 */
public final class CalendarDocuments {

  private static final Logger log = LoggerFactory.getLogger(CalendarDocuments.class);

  private static final String KIND = "detection-calendar";
  private static final String NAME = "history";
  private static final long NANOS = StoredSteps.NANOS_PER_SECOND;

  /** Longer than any replay or retraining reaches back. */
  private static final Duration RETENTION = Duration.ofDays(60);

  private static final int CALENDARS_MAX = 200;

  private final MessageDocuments<TenantCalendars> documents;
  private final Map<String, Parsed> parsed = new ConcurrentHashMap<>();

  private record Parsed(TenantCalendars document, CalendarHistory history) {}

  public CalendarDocuments(DocumentStore store, DocumentChanges changes) {
    documents = new MessageDocuments<>(KIND, TenantCalendars.getDefaultInstance(), store, changes);
  }

  public CalendarHistory of(String tenant) {
    TenantCalendars document =
        documents.find(tenant, NAME).orElse(TenantCalendars.getDefaultInstance());
    return parsed.compute(
            tenant,
            (_, known) ->
                known != null && known.document.equals(document)
                    ? known
                    : new Parsed(document, history(tenant, document)))
        .history;
  }

  private static CalendarHistory history(String tenant, TenantCalendars document) {
    Map<Long, BusinessCalendar> byStart = new TreeMap<>();
    for (TenantCalendar calendar : document.getCalendarsList()) {
      try {
        byStart.put(
            calendar.getStartUnixNano() / NANOS,
            new BusinessCalendar(
                BusinessCalendar.parseZone(calendar.getTimeZone()),
                closures(calendar.getDaysList())));
      } catch (IllegalArgumentException e) {
        log.warn("skipping an invalid calendar of tenant {}: {}", tenant, e.getMessage());
      }
    }
    return new CalendarHistory(ImmutableSortedMap.copyOf(byStart));
  }

  /**
   * Parses the days of a message.
   *
   * @throws IllegalArgumentException if one is invalid
   */
  public static List<Closure> closures(List<CalendarDay> days) {
    return days.stream()
        .map(day ->
            Closure.parse(day.getDate(), day.getClosedFrom(), day.getClosedUntil(), day.getName()))
        .toList();
  }

  public static TenantCalendar message(BusinessCalendar calendar, long startUnixSeconds) {
    TenantCalendar.Builder message =
        TenantCalendar.newBuilder()
            .setTimeZone(calendar.zone().getId())
            .setStartUnixNano(startUnixSeconds * NANOS);
    for (Closure closure : calendar.closures()) {
      message
          .addDaysBuilder()
          .setDate(closure.date().toString())
          .setName(closure.name())
          .setClosedFrom(closure.fromText())
          .setClosedUntil(closure.untilText());
    }
    return message.build();
  }

  /**
   * Adds a calendar that applies from a given time, or from that of the latest one if it is later.
   *
   * @return the stored calendar
   * @throws io.grpc.StatusRuntimeException if the write fails
   */
  public TenantCalendar add(
      String tenant, BusinessCalendar calendar, long fromUnixSeconds, String principal)
      throws InterruptedException {
    return documents
        .change(
            tenant,
            NAME,
            principal,
            known -> with(history(tenant, known), calendar, fromUnixSeconds))
        .getCalendarsList()
        .getLast();
  }

  /** Earlier calendars keep only the days that a replay needs, so the document stays small. */
  private static TenantCalendars with(
      CalendarHistory history, BusinessCalendar calendar, long fromUnixSeconds) {
    ImmutableSortedMap<Long, BusinessCalendar> earlier = history.byStart();
    long start = Math.max(fromUnixSeconds, earlier.isEmpty() ? 0 : earlier.lastKey());
    long oldest = start - RETENTION.toSeconds();
    List<Long> starts = earlier.headMap(start).keySet().asList();
    TenantCalendars.Builder all = TenantCalendars.newBuilder();
    for (int i = Math.max(0, starts.size() - CALENDARS_MAX + 1); i < starts.size(); i++) {
      long from = starts.get(i);
      long until = i + 1 < starts.size() ? starts.get(i + 1) : start;
      if (until > oldest) {
        all.addCalendars(message(between(history.at(from), Math.max(from, oldest), until), from));
      }
    }
    return all.addCalendars(message(calendar, start)).build();
  }

  private static BusinessCalendar between(BusinessCalendar calendar, long from, long until) {
    LocalDate first = LocalDate.ofInstant(Instant.ofEpochSecond(from), ZoneOffset.UTC).minusDays(1);
    LocalDate last = LocalDate.ofInstant(Instant.ofEpochSecond(until), ZoneOffset.UTC).plusDays(1);
    return new BusinessCalendar(
        calendar.zone(),
        calendar.closures().stream()
            .filter(closure -> !closure.date().isBefore(first) && !closure.date().isAfter(last))
            .toList());
  }
}
