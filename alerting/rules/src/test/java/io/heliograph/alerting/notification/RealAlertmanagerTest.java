package io.heliograph.alerting.notification;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import io.heliograph.alerting.delivery.AlertRequests;
import io.heliograph.alerting.delivery.JsonTree;
import io.heliograph.alerting.notification.NotifierFixture.ReceiverType;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends an incident through an Alertmanager from the PATH, which routes by severity. */
@Tag("slow")
@Timeout(120)
class RealAlertmanagerTest {

  private static final String CONFIG =
      """
      route:
        receiver: chat
        group_by: ['...']
        group_wait: 0s
        group_interval: 200ms
        repeat_interval: 200ms
        routes: [{receiver: pager, matchers: [severity=critical]}]
      receivers:
        - {name: chat, webhook_configs: [{url: 'CHAT'}]}
        - {name: pager, webhook_configs: [{url: 'PAGER'}]}
      """;

  private static final Pattern LISTENING =
      Pattern.compile("Listening on.* address=(127\\.0\\.0\\.1:\\d+)");

  @TempDir Path directory;

  private Process start(AlertRequests chat, AlertRequests pager) throws IOException {
    Optional<Path> program =
        Splitter.on(File.pathSeparator)
            .splitToStream(System.getenv().getOrDefault("PATH", ""))
            .map(entry -> Path.of(entry, "alertmanager"))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(program.isPresent(), "no alertmanager on the PATH");
    Path config =
        Files.writeString(
            directory.resolve("config.yml"),
            CONFIG
                .replace("CHAT", chat.address("/").toString())
                .replace("PAGER", pager.address("/").toString()));
    ProcessBuilder builder =
        new ProcessBuilder(
            program.orElseThrow().toString(),
            "--config.file=" + config,
            "--storage.path=" + directory,
            "--web.listen-address=127.0.0.1:0",
            "--cluster.listen-address=");
    return builder.redirectErrorStream(true).start();
  }

  private static String url(Process alertmanager) throws IOException {
    List<String> lines = new ArrayList<>();
    BufferedReader log = alertmanager.inputReader(UTF_8);
    for (String line = log.readLine(); line != null; line = log.readLine()) {
      Matcher listening = LISTENING.matcher(line);
      if (listening.find()) {
        return "http://" + listening.group(1);
      }
      lines.add(line);
    }
    throw new AssertionError("Alertmanager did not start: " + lines);
  }

  private static String nextStatus(AlertRequests receiver) throws InterruptedException {
    return JsonTree.read(receiver.next().body()).text("status");
  }

  /** Checks all messages so far, and two repetitions from now on. */
  private static void assertKeepsFiring(AlertRequests receiver) throws InterruptedException {
    for (int left = receiver.waiting() + 2; left > 0; left--) {
      assertThat(nextStatus(receiver)).isEqualTo("firing");
    }
  }

  /**
   * An alert expires four minutes after it was sent. The notifier's clock starts almost that far in
   * the past, so a warning that is not renewed expires during the test.
   */
  @Test
  void incidentThatEscalates_givesNoAllClearUntilItCloses() throws Exception {
    try (AlertRequests chat = new AlertRequests();
        AlertRequests pager = new AlertRequests()) {
      Process alertmanager = start(chat, pager);
      try {
        run(url(alertmanager), chat, pager);
      } finally {
        alertmanager.destroyForcibly().waitFor();
      }
    }
  }

  private static void run(String url, AlertRequests chat, AlertRequests pager)
      throws InterruptedException {
    Instant expiry = Instant.now().plusSeconds(12);
    try (NotifierFixture server = new NotifierFixture(expiry.minus(Duration.ofMinutes(4)))) {
      server.use("", "r", new ReceiverDraft(ReceiverType.ALERTMANAGER.at(url), List.of(), false));
      server.open(1, "warning");
      assertKeepsFiring(chat);
      assertThat(pager.waiting()).isZero();

      server.open(1, "critical");
      server.failOver();
      server.pass(180);
      while (Instant.now().isBefore(expiry)) {
        assertKeepsFiring(pager);
      }
      assertKeepsFiring(chat);
      assertKeepsFiring(pager);

      server.resolve(1);
      server.pass(1);
      for (AlertRequests receiver : List.of(chat, pager)) {
        for (int left = receiver.waiting() + 5; !nextStatus(receiver).equals("resolved"); left--) {
          assertThat(left).as("repetitions after the resolution").isPositive();
        }
      }
    }
  }
}
