package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.DurationCounts;
import io.heliograph.detection.Incident;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.calendar.CalendarHistory;
import io.heliograph.detection.calendar.Closure;
import io.heliograph.detection.detector.Detector;
import io.heliograph.server.TradingWeeks.Work;
import io.opentelemetry.proto.trace.v1.Span;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Five {@link TradingWeeks} pass through anomaly detection, which {@link TradingWeeksIT} omits. */
@Tag("slow")
class TradingWeeksDetectorTest {
  private static final int BUSY_PER_MINUTE = 600;

  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Closure> closures =
      new ArrayList<>(List.of(Closure.holiday(TradingWeeks.HOLIDAY, "")));
  private final Detector detector = Detector.create(DetectorSettings.STANDARD);

  @Test
  void quietServicesAndJobs_openNoFalseIncident() {
    assertThat(incidents(TradingWeeks.ALL)).isSubsetOf("03-22T09 gateway", "04-08T14 gateway");
  }

  @Test
  void busyServices_openAnIncidentOnlyForEachOutage() {
    Work desk =
        new Work(
            "desk", 2, "", 2, 0, t -> t.getHour() >= 8 && t.getHour() < 20, List.of("03-13T15"));
    assertThat(incidents(busy(Stream.concat(TradingWeeks.ALL.stream(), Stream.of(desk)))))
        .containsExactly("03-13T15 desk", "03-22T09 gateway", "04-08T14 gateway");
  }

  @Test
  void firmWithoutAnySpanAtWeekends_opensAnIncidentOnlyForEachOutage() {
    assertThat(
            incidents(
                busy(TradingWeeks.ALL.stream().filter(one -> !one.service().equals("portal")))))
        .containsExactly("03-22T09 gateway", "04-08T14 gateway");
  }

  /** All weekdays share one baseline, so only the calendar can explain Friday's close. */
  @Test
  void marketFromSundayEveningToFridayEvening_opensNoIncident_withItsClosures() {
    for (int week = 0; week < 5; week++) {
      LocalDate friday = TradingWeeks.START.toLocalDate().plusWeeks(week).plusDays(4);
      closures.add(new Closure(friday, 22 * 60, 24 * 60, ""));
      closures.add(Closure.holiday(friday.plusDays(1), ""));
      closures.add(new Closure(friday.plusDays(2), 0, 22 * 60, ""));
    }
    Work fx =
        new Work(
            "fx",
            2,
            "",
            BUSY_PER_MINUTE,
            0,
            t -> t.plusHours(2).getDayOfWeek().getValue() <= 5,
            List.of());

    assertThat(incidents(List.of(fx))).isEmpty();
  }

  private static List<Work> busy(Stream<Work> all) {
    return all.filter(one -> one.perMinute() > 1)
        .map(one ->
            new Work(one.service(), one.kind(), "", BUSY_PER_MINUTE, 0, one.isDue(), one.outages()))
        .toList();
  }

  /** The local hour in which each incident opened, and its service. */
  private List<String> incidents(List<Work> all) {
    detector.use(CalendarHistory.of(new BusinessCalendar(TradingWeeks.START.getZone(), closures)));
    Map<String, String> opened = new LinkedHashMap<>();
    for (int minute = 0; minute < 35 * 1_440; minute++) {
      ZonedDateTime time = TradingWeeks.START.plusMinutes(minute);
      List<Work> active =
          all.stream().filter(one -> isActive(one, time.minusMinutes(one.seconds() / 60))).toList();
      for (int second = 0; second < 60; second += Step.SECONDS) {
        for (Incident incident : detector.step(step(active, time.toEpochSecond() + second))) {
          opened.putIfAbsent(
              incident.id(), time.toString().substring(5, 13) + " " + incident.root());
        }
      }
    }
    return List.copyOf(opened.values());
  }

  private static boolean isActive(Work work, ZonedDateTime start) {
    return work.isDue().test(start) && !work.isDown(start);
  }

  private Step step(List<Work> active, long unixSeconds) {
    List<Step.Counts> counts = new ArrayList<>();
    for (Work work : active) {
      int spans = work.perMinute() > 1 ? arrivals(work) : unixSeconds % 60 == 0 ? 1 : 0;
      if (spans > 0) {
        counts.add(counts(work, spans));
      }
    }
    return new Step(unixSeconds, counts, List.of(), List.of());
  }

  private int arrivals(Work work) {
    int count = -1;
    for (double left = work.perMinute() * Step.SECONDS / 60.0;
        left > 0;
        left -= random.nextExponential()) {
      count++;
    }
    return count;
  }

  private Step.Counts counts(Work work, int spans) {
    double seconds = work.seconds() + 0.02;
    return new Step.Counts(
        new Operation(work.service(), "work", Span.SpanKind.forNumber(work.kind()).name()),
        spans,
        0,
        spans * Math.log(1_000 * seconds) + 0.06 * Math.sqrt(spans) * random.nextGaussian(),
        DurationCounts.of(DurationCounts.bucketOf(seconds), spans));
  }
}
