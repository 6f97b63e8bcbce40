package io.heliograph.server;

import com.google.protobuf.ByteString;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.query.Telemetry;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * The spans of a firm in Berlin, from Monday, 8 March 2027. Daylight saving time begins on 28
 * March, and 2 April is a holiday. The times do not come from the code under test.
 */
final class TradingWeeks {

  static final ZonedDateTime START =
      LocalDate.of(2027, 3, 8).atStartOfDay(ZoneId.of("Europe/Berlin"));
  static final LocalDate HOLIDAY = LocalDate.of(2027, 4, 2);
  private static final long SECOND = 1_000_000_000;

  /**
   * @param cron empty unless the schedule is stated
   * @param perMinute the spans in each minute in which it is due; more than one arrive at random
   * @param outages the local times that start with one of these have no spans
   */
  record Work(
      String service,
      int kind,
      String cron,
      int perMinute,
      int seconds,
      Predicate<ZonedDateTime> isDue,
      List<String> outages) {

    boolean isDown(ZonedDateTime time) {
      return outages.stream().anyMatch(time.toLocalDateTime().toString().substring(5)::startsWith);
    }
  }

  static final List<Work> ALL =
      List.of(
          new Work(
              "gateway",
              2,
              "",
              4,
              0,
              t -> isOpen(t) && (within(t, 900, 1130) || within(t, 1225, 1730)),
              List.of("03-22T09", "04-08T14")),
          new Work("fx", 5, "", 2, 0, TradingWeeks::isOpen, List.of()),
          new Work("portal", 2, "", 2, 0, _ -> true, List.of()),
          job("reference-data", 1, "", 30, t -> isOpen(t) && at(t, 500), "03-22T05:00"),
          job(
              "open-and-close",
              1,
              "",
              5,
              t -> isOpen(t) && (at(t, 900) || at(t, 1700)),
              "04-07T17:00"),
          job("backup-in-utc", 1, "", 2_400, t -> at(t.withZoneSameInstant(ZoneOffset.UTC), 2200)),
          job("celery", 5, "", 5, t -> t.getMinute() == 20, "03-24T11:20"),
          job(
              "hourly-risk",
              1,
              "",
              5,
              t -> isOpen(t) && within(t, 900, 1800) && t.getMinute() == 0),
          job("marks", 1, "", 5, t -> isOpen(t) && within(t, 900, 1730) && t.getMinute() % 10 == 0),
          job(
              "weekly",
              1,
              "",
              90,
              t -> t.getDayOfWeek() == DayOfWeek.TUESDAY && at(t, 700),
              "04-06T07:00"),
          job(
              "settlement",
              5,
              "30 17 * * MON-FRI",
              600,
              t -> isOpen(t) && at(t, 1730),
              "03-08T17:30",
              "03-19T17:30",
              "03-29T17:30",
              "04-05T17:30"),
          job("archive", 3, "30 2 * * *", 5, t -> at(t, 230), "03-13T02:30", "03-29T02:30"),
          job(
              "invoices",
              2,
              "0 6 9 * *",
              5,
              t -> t.getDayOfMonth() == 9 && at(t, 600),
              "04-09T06:00"),
          job(
              "quotes",
              1,
              "* 10 * * 1-5",
              5,
              t -> isOpen(t) && t.getHour() == 10,
              "03-11T10:31",
              "03-30T10:00"),
          job(
              "positions",
              1,
              "*/5 9-16 * * 1-5",
              5,
              t -> isOpen(t) && within(t, 900, 1700) && t.getMinute() % 5 == 0,
              "03-10T10:05",
              "03-23T16:55",
              "03-29T09:00"));

  private record Pending(String service, Span span) {}

  private final SplittableRandom random = Seeds.random("TradingWeeks");
  private final Queue<Pending> pending =
      new PriorityQueue<>(Comparator.comparingLong(one -> one.span.getEndTimeUnixNano()));
  private int traces;

  private static Work job(
      String service,
      int kind,
      String cron,
      int seconds,
      Predicate<ZonedDateTime> isDue,
      String... outages) {
    return new Work(service, kind, cron, 1, seconds, isDue, List.of(outages));
  }

  static boolean isHoliday(ZonedDateTime time) {
    return time.toLocalDate().equals(HOLIDAY);
  }

  private static boolean isOpen(ZonedDateTime time) {
    return time.getDayOfWeek().getValue() <= 5 && !isHoliday(time);
  }

  private static boolean at(ZonedDateTime time, int clock) {
    return within(time, clock, clock + 1);
  }

  private static boolean within(ZonedDateTime time, int from, int until) {
    int clock = 100 * time.getHour() + time.getMinute();
    return clock >= from && clock < until;
  }

  /** Starts the work of one minute. */
  void start(ZonedDateTime minute) {
    for (Work work : ALL) {
      for (int i = 0; i < work.perMinute && work.isDue.test(minute) && !work.isDown(minute); i++) {
        long start =
            UnixNanos.of(minute.toInstant())
                + random.nextLong((work.perMinute > 1 ? 60 : 20) * SECOND);
        long nanos = Math.round((work.seconds + 0.02) * SECOND * random.nextDouble(0.9, 1.1));
        pending.add(
            new Pending(
                work.service,
                Span.newBuilder()
                    .setTraceId(Telemetry.traceId(++traces))
                    .setSpanId(ByteString.copyFromUtf8("12345678"))
                    .setName("work")
                    .setKindValue(work.kind)
                    .setStartTimeUnixNano(start)
                    .setEndTimeUnixNano(start + nanos)
                    .build()));
      }
    }
  }

  /** Takes the spans that have ended, as an SDK exports them. */
  TracesData ended(long unixNanos) {
    TracesData.Builder data = TracesData.newBuilder();
    while (!pending.isEmpty() && pending.element().span.getEndTimeUnixNano() <= unixNanos) {
      Pending one = pending.remove();
      data.addResourceSpansBuilder()
          .setResource(Telemetry.resource(one.service))
          .addScopeSpansBuilder()
          .addSpans(one.span);
    }
    return data.build();
  }
}
