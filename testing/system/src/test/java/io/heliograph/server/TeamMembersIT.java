package io.heliograph.server;

import static io.heliograph.server.GatedServer.bearer;
import static io.heliograph.server.GatedServer.json;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.text.OutsideScope;
import io.heliograph.cli.Invocation;
import io.heliograph.cli.McpTools;
import io.heliograph.cli.tool.Links;
import io.heliograph.cli.tool.Toolbox;
import io.heliograph.client.Credentials;
import io.heliograph.client.HeliographClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the messages that members and administrators of teams get from the CLI and from MCP. */
@Timeout(180)
class TeamMembersIT {
  private static final String WARNING = OutsideScope.warning("pricing");

  @TempDir static Path directory;
  private static GatedServer gated;
  private static String member;

  @BeforeAll
  static void start() throws Exception {
    gated = GatedServer.start(directory.resolve("data"), Map.of());
    gated.team("equities", "gateway");
    gated.team("rates", "pricing");
    member = gated.teamToken("WRITE", "equities");
    String spans =
        "{'resource':{'attributes':[{'key':'service.name','value':{'stringValue':'%s'}}]},'scopeSpans':[{'spans':[{'traceId':'%032x','spanId':'%016x','parentSpanId':'%s','name':'quote','kind':%d,'startTimeUnixNano':'%d','endTimeUnixNano':'%6$d'}]}]}";
    long time = ServerIT.nowUnixNanos() - Duration.ofMinutes(1).toNanos();
    String request =
        "{'resourceSpans':[%s,%s]}"
            .formatted(
                spans.formatted("gateway", 1, 1, "", 3, time),
                spans.formatted("pricing", 1, 2, "%016x".formatted(1), 2, time));
    json(gated.send("POST", "/v1/traces", request.replace('\'', '"'), bearer(gated.admin)));
    run(gated.admin, "services pricing").succeeds();
  }

  @AfterAll
  static void stop() {
    gated.close();
  }

  private static Invocation run(String token, String command) {
    return Invocation.run(
        name -> Optional.of(token).filter(_ -> name.equals("HELIOGRAPH_TOKEN")),
        HeliographClient::connect,
        Stream.concat(
                Stream.of(command.split(" ")),
                Stream.of("--strong", "--server=127.0.0.1:" + gated.server.queryPort()))
            .toArray(String[]::new));
  }

  @Test
  void commands_say_that_a_service_is_outside_the_scope() throws Exception {
    for (String command :
        List.of(
            "services pricing",
            "incidents --service=pricing",
            "errors --service=pricing",
            "slos --service=pricing",
            "hosts --service=pricing",
            "logs service:pricing",
            "traces {resource.service.name=\"pricing\"}",
            "metrics up{job=\"pricing\"}")) {
      assertThat(run(member, command).err())
          .as(command)
          .contains(WARNING, "unknown: nothing was found");
      assertThat(run(member, command.replace("pricing", "gateway")).err())
          .as(command)
          .doesNotContain("scope");
    }
    assertThat(run(member, "services --calls").out())
        .contains("pricing (outside your scope)")
        .doesNotContain("gateway (");
    assertThat(run(member, "trace %032x".formatted(1)).out())
        .contains("(outside your scope) hidden span");
    // A retry would not help, so this is not the error for missing data.
    for (String path :
        List.of(
            "/jaeger/api/traces?service=pricing", "/zipkin/api/v2/traces?serviceName=pricing")) {
      assertThat(gated.send("GET", path, "", bearer(member)).statusCode()).as(path).isEqualTo(200);
    }
  }

  @Test
  void every_mcp_tool_with_a_service_says_that_it_is_outside_the_scope() {
    try (HeliographClient client =
        HeliographClient.connect(
            "127.0.0.1:" + gated.server.queryPort(),
            HeliographClient.Options.DEFAULT,
            Credentials.NONE.withToken(member))) {
      Toolbox tools =
          new Toolbox(
              McpTools.all(false),
              client,
              new Links("http://127.0.0.1", Optional.empty()),
              InstantSource.system(),
              _ -> Optional.empty());
      assertThat(
              tools.tools().stream()
                  .filter(tool ->
                      ((Map<?, ?>) requireNonNull(tool.schema().get("properties")))
                          .containsKey("service"))
                  .map(tool -> tools.call(tool, Map.of("service", "pricing"))))
          .hasSize(10)
          .allSatisfy(result ->
              assertThat(result.text())
                  .contains(WARNING)
                  .doesNotContain("no incidents", "no SLOs"));
    }
  }

  @Test
  void slo_belongs_to_the_team_of_its_service() throws Exception {
    String slo = "{\"title\":\"Up\",\"service\":\"pricing\",\"requests\":{},\"targetPercent\":99}";
    String both = gated.teamToken("WRITE", "equities", "rates");
    assertThat(gated.put("slo/foreign", slo, member).body())
        .contains("pricing is outside the scope of the team equities");
    assertThat(run(both, "slos create wrong --service=pricing --target=99 --team=equities").err())
        .contains("pricing is outside the scope");

    run(both, "slos create quotes --service=pricing --target=99").succeeds();

    assertThat(run(gated.admin, "slos").out()).contains("TEAM", "rates");
    assertThat(run(gated.admin, "documents --kind=slo").out())
        .contains("TEAM", "rates")
        .doesNotContain("foreign", "wrong");
    assertThat(run(gated.admin, "teams assign equities slo/quotes").err())
        .contains("so the SLO counts nothing");
    assertThat(run(gated.admin, "slos").out()).contains("failed", "so the SLO counts nothing");
  }

  @Test
  void changes_of_a_team_keep_the_rest_and_name_who_loses_access() {
    String set = "teams set desk ";
    String first = "--services=a,pay-* --pods=desk/web-* --hosts=db-1 --group=traders=editor";
    assertThat(run(gated.admin, set + first).err()).isEmpty();
    assertThat(run(gated.admin, set + "--pods=desk/* --hosts=db-*").succeeds().err()).isEmpty();

    Invocation added =
        run(
                gated.admin,
                set + "--add-group=interns=viewer --add-services=pay* --remove-services=pay-*")
            .succeeds();

    assertThat(added.out()).contains("a,pay*", "desk/*", "traders=editor,interns=viewer");
    assertThat(added.err()).isEmpty();
    assertThat(run(gated.admin, set + "--remove-group=intern").err())
        .contains("expected: some of [traders, interns]");
    assertThat(run(gated.admin, set + "--group=traders=viewer --services=a --pods=").err())
        .contains(
            "--add-group keeps the others",
            "interns loses the role viewer in the team desk, and its access",
            "traders loses the role editor in the team desk, and is now viewer",
            "lose access to pay*, desk/*");
    assertThat(run(gated.admin, set + "--add-group=*=viewer").err()).contains("matches no user");
    assertThat(run(gated.admin, "documents delete access-team/desk").err())
        .contains("traders loses");
  }
}
