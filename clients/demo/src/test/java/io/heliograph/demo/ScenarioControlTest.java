package io.heliograph.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.demo.trading.Scenarios;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ScenarioControlTest {
  private final Scenarios scenarios = Scenarios.of(false, false);
  private final HttpClient client = HttpClient.newHttpClient();
  private ScenarioControl control;

  @BeforeEach
  void open() throws IOException {
    control =
        ScenarioControl.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), scenarios);
  }

  @AfterEach
  void close() {
    control.close();
    client.close();
  }

  @Test
  void postOnAndOff_switchesTheFault() throws Exception {
    assertThat(send("POST", "/fault/on").body()).isEqualTo("fault on\n");
    assertThat(scenarios.fault().isOn()).isTrue();

    assertThat(send("POST", "/fault/off").body()).isEqualTo("fault off\n");
    assertThat(scenarios.fault().isOn()).isFalse();
  }

  @Test
  void postOnAndOff_switchesTheBurstAlone() throws Exception {
    assertThat(send("POST", "/burst/on").body()).isEqualTo("burst on\n");
    assertThat(scenarios.burst().isOn()).isTrue();
    assertThat(scenarios.fault().isOn()).isFalse();

    assertThat(send("POST", "/burst/off").body()).isEqualTo("burst off\n");
    assertThat(scenarios.burst().isOn()).isFalse();
  }

  @Test
  void get_changesNothing() throws Exception {
    assertThat(send("GET", "/fault").body()).isEqualTo("fault off\n");
    assertThat(send("GET", "/fault/on").statusCode()).isEqualTo(404);
    assertThat(scenarios.fault().isOn()).isFalse();
  }

  private HttpResponse<String> send(String method, String path)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + control.address().getPort() + path);
    return client.send(
        HttpRequest.newBuilder(uri).method(method, BodyPublishers.noBody()).build(),
        BodyHandlers.ofString());
  }
}
