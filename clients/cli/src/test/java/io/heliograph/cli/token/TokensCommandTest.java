package io.heliograph.cli.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.AccessServiceGrpc;
import io.heliograph.api.v1.CreateTokenRequest;
import io.heliograph.api.v1.CreateTokenResponse;
import io.heliograph.api.v1.GetIdentityResponse;
import io.heliograph.api.v1.Grant;
import io.heliograph.api.v1.ListTokensResponse;
import io.heliograph.api.v1.RevokeTokenRequest;
import io.heliograph.api.v1.RevokeTokenResponse;
import io.heliograph.api.v1.Right;
import io.heliograph.api.v1.Token;
import io.heliograph.cli.Console;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.text.TimeParser;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class TokensCommandTest {

  private static final Grant GRANT =
      Grant.newBuilder()
          .addRights(Right.RIGHT_INGEST)
          .addRights(Right.RIGHT_READ)
          .addTenants("a")
          .addTenants("b")
          .build();
  private static final Token TOKEN =
      Token.newBuilder().setId("k7").setName("agent").setGrant(GRANT).build();

  private final Console console = new Console();

  @BeforeEach
  void answer() {
    console.api.answer(
        AccessServiceGrpc.getCreateTokenMethod(),
        CreateTokenResponse.newBuilder().setToken(TOKEN).setSecret("hg_k7_secret").build());
  }

  @AfterEach
  void close() {
    console.close();
  }

  private int run(String line) {
    return console.run(line.split(" "));
  }

  @Test
  void create_printsTheSecretAlone() throws InterruptedException {
    assertThat(run("tokens create agent --permissions ingest,READ --tenants a,b --for 90d"))
        .isZero();

    assertThat(console.out()).isEqualTo("hg_k7_secret\n");
    assertThat(console.err()).contains("token k7: ingest,read in a,b").doesNotContain("hg_");
    assertThat(console.api.takeRequest())
        .isEqualTo(
            CreateTokenRequest.newBuilder()
                .setName("agent")
                .setGrant(GRANT)
                .setEndUnixNano(TimeParser.unixNanos(Console.NOW.plus(Duration.ofDays(90))))
                .build());
  }

  @ParameterizedTest
  @CsvSource({"--strong,default", "--tenant=shop,shop", "--all-tenants,"})
  void create_isForAllTenantsOnlyOnRequest(String option, String tenant)
      throws InterruptedException {
    assertThat(run("tokens create agent --permissions read " + option)).isZero();

    CreateTokenRequest request = (CreateTokenRequest) console.api.takeRequest();
    assertThat(request.getGrant().getAllTenants()).isEqualTo(tenant == null);
    assertThat(request.getGrant().getTenantsList())
        .isEqualTo(tenant == null ? List.of() : List.of(tenant));
    assertThat(request.getEndUnixNano()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "tokens create a | --permissions",
        "tokens create a --permissions all | (expected: ingest, read, write or administer)",
        "tokens create a --permissions read --tenants a --all-tenants | mutually exclusive",
        "tokens create a --permissions read --for 99999d | --for: too long",
        "tokens --server 127.0.0.1:1 create a --permissions read | must come after the subcommand create",
        "tokens revoke hg_k7_secret | ID: this is a token's secret"
      })
  void usageError_createsNoToken(String line, String expectedError) {
    assertThat(run(line)).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(console.err()).contains(expectedError).doesNotContain("hg_");
    assertThat(console.out()).isEmpty();
  }

  @Test
  void list_marksExpiredTokens() {
    console.api.answer(
        AccessServiceGrpc.getListTokensMethod(),
        ListTokensResponse.newBuilder()
            .addTokens(TOKEN)
            .addTokens(TOKEN.toBuilder().setName("old\u001b[2J").setEndUnixNano(1))
            .build());

    assertThat(run("tokens")).isZero();
    assertThat(console.outLines().get(1)).containsPattern("k7 +agent +ingest,read +a,b +never");
    assertThat(console.outLines().get(2)).contains("expired").doesNotContain("\u001b");
  }

  @Test
  void revoke_namesTheId() throws InterruptedException {
    console.api.answer(
        AccessServiceGrpc.getRevokeTokenMethod(), RevokeTokenResponse.getDefaultInstance());

    assertThat(run("tokens revoke k7")).isZero();
    assertThat(console.api.takeRequest())
        .isEqualTo(RevokeTokenRequest.newBuilder().setId("k7").build());
  }

  @Test
  void whoami_failsIfUnauthenticated() {
    GetIdentityResponse unauthenticated =
        GetIdentityResponse.newBuilder().setRequiresAuthentication(true).build();
    console.api.answer(AccessServiceGrpc.getGetIdentityMethod(), unauthenticated);
    assertThat(run("whoami")).isEqualTo(ExitStatus.FAILED);
    assertThat(console.err()).contains("requires a token");

    console.api.answer(
        AccessServiceGrpc.getGetIdentityMethod(),
        unauthenticated.toBuilder()
            .setPrincipal("token:agent")
            .addGrants(GRANT)
            .addWarnings("a port is open")
            .build());
    assertThat(run("whoami")).isZero();
    assertThat(console.out()).containsPattern("token:agent +ingest,read +a,b +never");
    assertThat(console.err()).isEqualTo("a port is open\n");
  }
}
