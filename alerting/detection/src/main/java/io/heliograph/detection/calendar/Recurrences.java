package io.heliograph.detection.calendar;

import io.heliograph.detection.calendar.CalendarComponent.Property;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.dmfs.rfc5545.DateTime;
import org.dmfs.rfc5545.recur.InvalidRecurrenceRuleException;
import org.dmfs.rfc5545.recur.RecurrenceRule;
import org.dmfs.rfc5545.recur.RecurrenceRuleIterator;

/** Expands the recurring components of one file, within a limit. Confined to one thread. */
final class Recurrences {

  /** The maximum number of occurrences generated for a file, including past ones. */
  private static final int OCCURRENCES_MAX = 200_000;

  private static final Pattern UNTIL = Pattern.compile("(?i);?UNTIL=([^;]*)");
  private static final Pattern WITHIN_A_DAY = Pattern.compile("(?i)HOUR|MINUTE|SECOND");

  private int occurrences;

  /** A component's start times in its own time zone. Rules are expanded up to the given date. */
  NavigableSet<LocalDateTime> starts(CalendarComponent component, LocalDate last) {
    LocalDateTime first = CalendarTime.of(component.required("DTSTART")).local();
    NavigableSet<LocalDateTime> starts = new TreeSet<>();
    starts.add(first);
    for (Property dates : component.all("RDATE")) {
      CalendarTime.allOf(dates).forEach(date -> starts.add(date.local()));
    }
    for (Property rule : component.all("RRULE")) {
      expand(rule, first, last, starts);
    }
    return starts;
  }

  private void expand(
      Property rule, LocalDateTime first, LocalDate last, NavigableSet<LocalDateTime> starts) {
    // The library rejects an UNTIL whose type differs from the start's, which is common in files.
    Matcher until = UNTIL.matcher(rule.value());
    LocalDate end =
        until.find() ? CalendarTime.parse(until.group(1), rule).local().toLocalDate() : last;
    RecurrenceRuleIterator dates = dates(rule, until.replaceAll(""), first.toLocalDate());
    while (true) {
      LocalDate date = next(rule, dates);
      if (date.isAfter(end) || date.isAfter(last)) {
        return;
      }
      if (++occurrences > OCCURRENCES_MAX) {
        throw rule.invalid("at most " + OCCURRENCES_MAX + " occurrences in a file");
      }
      starts.add(date.atTime(first.toLocalTime()));
    }
  }

  private static RecurrenceRuleIterator dates(Property rule, String text, LocalDate first) {
    if (WITHIN_A_DAY.matcher(text).find()) {
      throw rule.invalid("a daily, weekly, monthly or yearly rule");
    }
    try {
      return new RecurrenceRule(text, RecurrenceRule.RfcMode.RFC5545_LAX)
          .iterator(
              new DateTime(first.getYear(), first.getMonthValue() - 1, first.getDayOfMonth()));
    } catch (InvalidRecurrenceRuleException | RuntimeException e) {
      throw rule.invalid("a rule such as FREQ=YEARLY;BYMONTH=11;BYDAY=4TH");
    }
  }

  /**
   * Returns {@link LocalDate#MAX} after the last occurrence. The library throws for a rule that
   * never occurs.
   */
  private static LocalDate next(Property rule, RecurrenceRuleIterator dates) {
    try {
      if (!dates.hasNext()) {
        return LocalDate.MAX;
      }
      DateTime date = dates.nextDateTime();
      return LocalDate.of(date.getYear(), date.getMonth() + 1, date.getDayOfMonth());
    } catch (RuntimeException e) {
      throw rule.invalid("a rule that has occurrences");
    }
  }
}
