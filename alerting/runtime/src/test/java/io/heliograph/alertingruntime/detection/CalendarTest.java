package io.heliograph.alertingruntime.detection;

import static io.heliograph.alertingruntime.detection.DetectionFixture.TENANT;
import static io.heliograph.alertingruntime.detection.TwoServices.START;
import static io.heliograph.alertingruntime.detection.TwoServices.receive;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.CalendarDay;
import io.heliograph.api.v1.ChangeModelRequest;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.SetCalendarRequest;
import io.heliograph.api.v1.TenantCalendar;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A tenant's calendar, from the API to the scores. Traffic begins on 23 December 2025. */
class CalendarTest {

  private static final long HOUR = 3_600;

  private static final ByteString CHRISTMAS =
      ByteString.copyFromUtf8(
          """
          BEGIN:VCALENDAR
          X-WR-TIMEZONE:Europe/Berlin
          BEGIN:VEVENT
          DTSTART;VALUE=DATE:20251225
          SUMMARY:Christmas
          END:VEVENT
          END:VCALENDAR
          """);

  private DetectionFixture server;

  @BeforeEach
  void open(@TempDir Path directory) {
    server = new DetectionFixture(directory);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private TenantCalendar set(SetCalendarRequest.Builder request) throws InterruptedException {
    return server
        .queries
        .setCalendar(TENANT, request.build(), request.getIcalendar().toByteArray(), "ann")
        .getCalendar();
  }

  private void passInSilence(long untilUnixSeconds) throws InterruptedException {
    server.receive(new SpanSeries(), untilUnixSeconds);
    server.score();
  }

  @Test
  @Tag("slow")
  void silence_isAnIncident_exceptDuringAClosure_alsoInShadowModeAndAReplay() throws Exception {
    receive(server, START, START + 30 * HOUR, 0);
    server.score();
    var _ =
        server.queries.changeModel(
            TENANT,
            ChangeModelRequest.newBuilder()
                .setAction(ChangeModelRequest.Action.ACTION_TRY)
                .setSettings("steps=1")
                .build(),
            "ann");
    // Closed from 07:00 to 09:00 UTC.
    CalendarDay.Builder morning =
        CalendarDay.newBuilder()
            .setDate("2025-12-24")
            .setClosedFrom("08:00")
            .setClosedUntil("10:00");
    var _ = set(SetCalendarRequest.newBuilder().setTimeZone("Europe/Berlin").addDays(morning));

    receive(server, START + 30 * HOUR, START + 31 * HOUR, 0);
    passInSilence(START + 33 * HOUR);
    assertThat(server.incidents.all(TENANT)).isEmpty();
    assertThat(server.queries.health(TENANT).getTrial().getCandidate().getIncidentCount()).isZero();

    passInSilence(START + 33 * HOUR + 420);
    assertThat(server.notified)
        .singleElement()
        .extracting(Incident::getSummary)
        .asString()
        .startsWith("all services: no spans received");
    assertThat(server.queries.health(TENANT).getTrial().getCandidate().getIncidentCount()).isOne();

    var _ = set(SetCalendarRequest.newBuilder().setTimeZone("Asia/Tokyo"));
    receive(server, START + 33 * HOUR + 420, START + 34 * HOUR, 0);
    server.score();
    byte[] expected = server.state();
    server.restart(true);
    server.score();
    assertThat(server.state()).isEqualTo(expected);
  }

  @Test
  void file_givesTheZoneAndTheDays_andADryRunStoresNothing() throws Exception {
    SetCalendarRequest.Builder request = SetCalendarRequest.newBuilder().setIcalendar(CHRISTMAS);
    request.addDaysBuilder().setDate("2025-12-24").setClosedFrom("13:00");

    TenantCalendar tried = set(request.setValidateOnly(true));
    assertThat(tried.getTimeZone()).isEqualTo("Europe/Berlin");
    assertThat(tried.getDaysList())
        .extracting(CalendarDay::getDate)
        .containsExactly("2025-12-24", "2025-12-25");
    assertThat(server.queries.calendar(TENANT).getDaysList()).isEmpty();

    TenantCalendar stored = set(request.setValidateOnly(false));
    assertThat(stored.getDaysList()).isEqualTo(tried.getDaysList());
    assertThat(server.queries.calendar(TENANT)).isEqualTo(stored);
  }

  @Test
  void invalidRequest_namesItsField_andChangesNothing() {
    assertThatThrownBy(() -> set(SetCalendarRequest.newBuilder().setTimeZone("Mars/Olympus")))
        .hasMessageContainingAll("INVALID_ARGUMENT", "time_zone", "Mars/Olympus");
    assertThatThrownBy(() ->
            set(
                SetCalendarRequest.newBuilder()
                    .addDays(CalendarDay.newBuilder().setDate("2025-02-30"))))
        .hasMessageContainingAll("INVALID_ARGUMENT", "days", "2025-02-30");
    assertThatThrownBy(
            () -> set(SetCalendarRequest.newBuilder().setIcalendar(CHRISTMAS.substring(0, 70))))
        .hasMessageContainingAll("INVALID_ARGUMENT", "icalendar", "truncated");
    assertThat(server.queries.calendar(TENANT).getTimeZone()).isEqualTo("UTC");
  }
}
