package io.heliograph.detection;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.calendar.CalendarHistory;
import io.heliograph.detection.calendar.Closure;
import io.heliograph.detection.detector.Detector;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two services that have calls only while a market is open, and a job that runs at 03:00 UTC. */
@Tag("slow")
class TradingDaysTest {

  private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");

  /** The clocks go back on Sunday, 1 November. */
  private static final LocalDate MONDAY = LocalDate.of(2026, 10, 26);

  private final Detector detector = Detector.create(DetectorSettings.STANDARD);
  private final SplittableRandom random = new SplittableRandom(1);
  private long now = MONDAY.atStartOfDay(NEW_YORK).toEpochSecond();

  private void use(Closure... closures) {
    detector.use(CalendarHistory.of(new BusinessCalendar(NEW_YORK, List.of(closures))));
  }

  private List<Incident> trade(int days) {
    return trade(days, _ -> false);
  }

  /** Returns the incidents that opened. Steps without calls are omitted. */
  private List<Incident> trade(int days, Predicate<LocalDateTime> isSilent) {
    List<Incident> changed = new ArrayList<>();
    for (int i = 0; i < days * Traffic.DAY; i++, now += Step.SECONDS) {
      LocalDateTime local = LocalDateTime.ofInstant(Instant.ofEpochSecond(now), NEW_YORK);
      List<Step.Counts> counts = new ArrayList<>();
      if (isOpen(local) && !isSilent.test(local)) {
        counts.addAll(List.of(calls("gateway"), calls("risk")));
      } else if (now % 86_400 / 1_200 == 9) {
        counts.add(calls("report"));
      }
      if (!counts.isEmpty()) {
        changed.addAll(detector.step(new Step(now, counts, List.of(), List.of())));
      }
    }
    return changed.stream().filter(Incident::isOpen).toList();
  }

  private static boolean isOpen(LocalDateTime time) {
    int minute = time.getHour() * 60 + time.getMinute();
    return time.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0 && minute >= 570 && minute < 960;
  }

  private Step.Counts calls(String service) {
    long spans = Math.round(400 + 20 * random.nextGaussian());
    return new Step.Counts(Traffic.operation(service, "run"), spans, 0, 8 * random.nextGaussian());
  }

  @Test
  void daylightSavingChange_opensNoIncident_withATimeZone() {
    use();
    trade(6);
    assertThat(trade(18)).isEmpty();
  }

  @Test
  void daylightSavingChange_opensAnIncident_inUtc() {
    trade(6);
    assertThat(trade(2)).isNotEmpty();
  }

  @Test
  void newTimeZone_movesTheBaselines() {
    long from = now + 3 * 86_400;
    detector.use(
        new CalendarHistory(
            ImmutableSortedMap.of(from, new BusinessCalendar(NEW_YORK, List.of()))));
    trade(3);
    assertThat(trade(1)).isEmpty();
    assertThat(trade(1, time -> time.getHour() == 10)).hasSize(1);
  }

  @Test
  void holidayAndShortDay_openNoIncident_butATradingDayWithoutOrdersDoes() {
    use(Closure.holiday(MONDAY.plusDays(2), ""), new Closure(MONDAY.plusDays(3), 780, 1_440, ""));
    trade(2);
    assertThat(trade(1, _ -> true)).isEmpty();
    assertThat(trade(1, time -> time.getHour() >= 13)).isEmpty();

    List<Incident> incidents = trade(1, _ -> true);

    long open = MONDAY.plusDays(4).atTime(9, 30).atZone(NEW_YORK).toEpochSecond();
    assertThat(incidents).singleElement().extracting(Incident::root).isEqualTo("");
    assertThat(incidents.getFirst().openedUnixSeconds()).isBetween(open, open + 420);
    assertThat(detector.incidents()).as("after the close").isEmpty();
  }

  @Test
  void totalSilence_isAnIncidentAfterAMinute_untilSuchAGapHasRecurred() {
    use();
    trade(2);
    Predicate<LocalDateTime> gaps = time -> time.getHour() % 2 == 0 && time.getMinute() < 3;

    List<Incident> incidents = trade(1, gaps);

    assertThat(incidents).hasSize(2);
    assertThat(incidents.getFirst().startUnixSeconds() % 3_600).isZero();
    assertThat(incidents.getFirst().openedUnixSeconds() % 3_600).isEqualTo(50);
    assertThat(trade(1, time -> time.getHour() == 11 && time.getMinute() < 5)).hasSize(1);
  }
}
