package io.heliograph.access.credential;

import static io.heliograph.access.Permission.ADMINISTER;
import static io.heliograph.access.Permission.INGEST;
import static io.heliograph.access.Permission.READ;
import static io.heliograph.access.Permission.WRITE;
import static io.heliograph.access.credential.Credential.Kind.TOKEN;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Throwables;
import com.google.common.collect.Iterables;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.TeamDirectory;
import io.heliograph.api.v1.CreateTokenRequest;
import io.heliograph.api.v1.CreateTokenResponse;
import io.heliograph.api.v1.GetIdentityRequest;
import io.heliograph.api.v1.GetIdentityResponse;
import io.heliograph.api.v1.ListTokensRequest;
import io.heliograph.api.v1.ListTokensResponse;
import io.heliograph.api.v1.RevokeTokenRequest;
import io.heliograph.api.v1.RevokeTokenResponse;
import io.heliograph.api.v1.Team;
import io.heliograph.api.v1.Token;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.testkit.VirtualClock;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests and responses are in the text format of protobuf. */
@Timeout(60)
class AccessApiTest {
  private static final Identity ROOT = administrator();
  private static final String READS_FIRM = "rights: RIGHT_READ tenants: 'firm'";
  private static final TeamDirectory TEAMS =
      () -> {
        Team team = Team.newBuilder().addServices("cart").build();
        return Map.of("firm", Map.of("shop", team, "risk", team));
      };

  private final VirtualClock clock = new VirtualClock(Instant.EPOCH.plusNanos(100));
  private final MapStore store = new MapStore();
  private final CredentialRegistry credentials =
      new CredentialRegistry(store, Optional.empty(), clock, new SecureRandom());
  private AccessApi api = api("requires_authentication: true has_provider: true warnings: 'w'");

  private AccessApi api(String server) {
    return new AccessApi(credentials, TEAMS, parse(server, GetIdentityResponse.class), clock);
  }

  private static Identity administrator(String... tenants) {
    Grant grant = new Grant(Set.of(ADMINISTER), Set.of(tenants));
    return new Identity("ada", "id", List.of(grant), Optional.empty());
  }

  private static <T extends Message> T parse(String text, Class<T> type) {
    try {
      return TextFormat.parse(text, type);
    } catch (TextFormat.ParseException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns the response once the call has ended, or throws its error. */
  private static <T> T call(@Nullable Identity caller, Consumer<StreamObserver<T>> method) {
    List<T> responses = new ArrayList<>();
    CompletableFuture<Optional<Throwable>> error = new CompletableFuture<>();
    StreamObserver<T> observer =
        new StreamObserver<>() {
          @Override
          public void onNext(T response) {
            responses.add(response);
          }

          @Override
          public void onError(Throwable failure) {
            error.complete(Optional.of(failure));
          }

          @Override
          public void onCompleted() {
            error.complete(Optional.empty());
          }
        };
    Context.ROOT.withValue(Identity.OF_CALL, caller).run(() -> method.accept(observer));
    error.join().ifPresent(Throwables::throwIfUnchecked);
    return Iterables.getOnlyElement(responses);
  }

  private CreateTokenResponse create(@Nullable Identity caller, String request) {
    return call(caller, out -> api.createToken(parse(request, CreateTokenRequest.class), out));
  }

  @CanIgnoreReturnValue
  private CreateTokenResponse create(String name, String grant) {
    return create(ROOT, "name: '%s' grant { %s }".formatted(name, grant));
  }

  private ListTokensResponse list(@Nullable Identity caller) {
    return call(caller, out -> api.listTokens(ListTokensRequest.getDefaultInstance(), out));
  }

  @CanIgnoreReturnValue
  private RevokeTokenResponse revoke(Identity caller, String id) {
    return call(
        caller, out -> api.revokeToken(RevokeTokenRequest.newBuilder().setId(id).build(), out));
  }

  private GetIdentityResponse describe(@Nullable Identity caller) {
    return call(caller, out -> api.getIdentity(GetIdentityRequest.getDefaultInstance(), out));
  }

  private Identity identity(CreateTokenResponse created) {
    return credentials.verify(TOKEN, created.getSecret()).orElseThrow().current(TEAMS);
  }

  @Test
  void new_token_has_what_was_requested_and_its_secret_is_not_stored() {
    String grant =
        "grant { rights: [RIGHT_INGEST, RIGHT_READ, RIGHT_WRITE, RIGHT_ADMINISTER]"
            + " tenants: ['a', 'b'] } end_unix_nano: 101";

    CreateTokenResponse created = create(administrator("a", "b"), "name: ' ci ' " + grant);

    String id = identity(created).credentialId();
    assertThat(created.getSecret()).matches("hg_" + id + "_[0-9a-f]{64}");
    assertThat(created.getToken())
        .isEqualTo(
            parse(
                "id: '%s' name: 'ci' created_unix_nano: 100 creator: 'ada' %s".formatted(id, grant),
                Token.class));
    assertThat(list(ROOT).getTokensList()).containsExactly(created.getToken());
    assertThat(store.stored.toString()).doesNotContain(created.getSecret().substring(20));
  }

  @Test
  void token_of_teams_has_no_permission_for_the_whole_tenant() {
    CreateTokenResponse created =
        create("ci", "rights: RIGHT_WRITE team_tenant: 'firm' teams: ['shop', 'risk', 'shop']");

    assertThat(created.getToken().getGrant())
        .isEqualTo(
            parse(
                "rights: RIGHT_WRITE team_tenant: 'firm' teams: ['risk', 'shop']",
                io.heliograph.api.v1.Grant.class));
    assertThat(identity(created).scope(WRITE, "firm"))
        .contains(ServiceScope.of(List.of("risk", "shop"), List.of("cart")));
    assertThat(identity(created).scope(INGEST, "firm")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "all_tenants: true",
        "tenants: ['a', 'firm']",
        "team_tenant: 'firm' teams: 'shop'"
      })
  void administrator_of_a_tenant_cannot_create_see_or_revoke_a_token_for_others(String where) {
    Identity caller = administrator("a");
    String request = "name: 'ci' grant { rights: RIGHT_READ " + where + " }";

    assertThatThrownBy(() -> create(caller, request))
        .hasMessageStartingWith("PERMISSION_DENIED: grant.tenants:");
    String id = create(ROOT, request).getToken().getId();

    assertThat(list(caller).getTokensList()).isEmpty();
    assertThatThrownBy(() -> revoke(caller, id))
        .hasMessage("NOT_FOUND: token: " + id + " not found");
    assertThat(store.stored).containsOnlyKeys(id);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "tenants: 'a' | grant.rights: none",
        "rights: RIGHT_UNSPECIFIED tenants: 'a' | grant.rights: unknown",
        "rights: RIGHT_READ | grant.tenants: 0",
        "rights: RIGHT_READ tenants: 'a' all_tenants: true | grant.tenants: 1",
        "rights: RIGHT_READ tenants: 'a/b' | grant.tenants: invalid tenant name",
        "rights: RIGHT_READ tenants: '_access' | grant.tenants: invalid tenant name",
        "rights: RIGHT_READ teams: 'shop' | grant.teams: invalid combination",
        "rights: RIGHT_READ team_tenant: 'firm' | grant.teams: invalid combination",
        "teams: 'shop' team_tenant: 'firm' tenants: 'a' | grant.teams: invalid combination",
        "teams: 'shop' team_tenant: 'firm' all_tenants: true | grant.teams: invalid combination",
        "rights: RIGHT_READ team_tenant: 'firm' teams: 'Shop' | grant.teams: invalid team name",
        "rights: RIGHT_READ team_tenant: 'firm' teams: 'shops' | grant.teams: the tenant firm has"
            + " no team shops (the nearest name is shop)"
      })
  void invalid_grant_is_rejected(String grant, String message) {
    assertThatThrownBy(() -> create("ci", grant))
        .hasMessageStartingWith("INVALID_ARGUMENT: " + message);
    assertThat(store.stored).isEmpty();
  }

  @Test
  void name_is_at_most_100_printable_characters_and_not_admin() {
    assertThat(create("a".repeat(100), READS_FIRM).getToken().getName()).hasSize(100);
    for (String name : List.of(" ", "a".repeat(101), "a\\nb", " admin")) {
      assertThatThrownBy(() -> create(name, READS_FIRM))
          .hasMessageStartingWith("INVALID_ARGUMENT: name:");
    }
  }

  @Test
  void token_names_at_most_1000_tenants() {
    String grant =
        IntStream.range(0, 1_000)
            .mapToObj(i -> "tenants: 't" + i + "'")
            .collect(joining(" ", "rights: RIGHT_READ ", ""));

    assertThat(create("ci", grant).getToken().getGrant().getTenantsCount()).isEqualTo(1_000);
    assertThatThrownBy(() -> create("ci", grant + " tenants: 'more'"))
        .hasMessageStartingWith("INVALID_ARGUMENT: grant.tenants: 1001");
  }

  @Test
  void token_that_has_already_expired_is_not_created() {
    assertThatThrownBy(
            () -> create(ROOT, "name: 'ci' end_unix_nano: 100 grant { " + READS_FIRM + " }"))
        .hasMessageStartingWith("INVALID_ARGUMENT: end_unix_nano:");
  }

  @Test
  void list_is_sorted_by_name_and_age_has_warnings_and_omits_sessions() throws Exception {
    for (String name : List.of("b", "a", "b")) {
      create(name, READS_FIRM);
      clock.advance(Duration.ofNanos(1));
    }
    MapStore.session(credentials, new Identity("ada", "", ROOT.grants(), Optional.empty()));
    store.warning = Optional.of("revocations may be lost");

    ListTokensResponse list = list(ROOT);

    assertThat(list.getTokensList())
        .extracting(token -> token.getName() + token.getCreatedUnixNano())
        .containsExactly("a101", "b100", "b102");
    assertThat(list.getWarningsList()).containsExactly("revocations may be lost");
  }

  @Test
  void revocation_takes_an_id_and_ends_only_that_token() {
    CreateTokenResponse revoked = create("a", READS_FIRM);
    String kept = create("b", READS_FIRM).getToken().getId();

    assertThatThrownBy(() -> revoke(ROOT, revoked.getSecret()))
        .hasMessageStartingWith("INVALID_ARGUMENT: id:")
        .hasMessageNotContaining(revoked.getSecret());
    assertThat(revoke(administrator("firm"), revoked.getToken().getId())).isNotNull();

    assertThat(store.stored).containsOnlyKeys(kept);
    assertThatThrownBy(() -> revoke(ROOT, revoked.getToken().getId()))
        .hasMessageStartingWith("NOT_FOUND");
  }

  @Test
  void anonymous_caller_learns_only_how_to_log_in() {
    assertThat(describe(null))
        .isEqualTo(
            parse("requires_authentication: true has_provider: true", GetIdentityResponse.class));
    assertThatThrownBy(() -> list(null)).hasMessage("UNAUTHENTICATED");
  }

  @Test
  void tokens_can_be_prepared_before_authentication_is_on() {
    api = api("");

    assertThat(
            identity(create((Identity) null, "name: 'ci' grant { " + READS_FIRM + " }"))
                .may(READ, "firm"))
        .isTrue();
  }

  @Test
  void caller_learns_its_permissions_and_their_end() {
    String grant = "{ rights: RIGHT_READ all_tenants: true } end_unix_nano: 200";

    assertThat(describe(identity(create(ROOT, "name: 'ci' grant " + grant))))
        .isEqualTo(
            parse(
                "requires_authentication: true has_provider: true warnings: 'w'"
                    + " principal: 'token:ci' grants "
                    + grant,
                GetIdentityResponse.class));
  }

  @Test
  void member_of_a_team_learns_its_services_and_the_calls_that_it_is_denied() {
    String grant = "rights: RIGHT_READ team_tenant: 'firm' teams: 'shop'";

    GetIdentityResponse member = describe(identity(create("ci", grant)));

    assertThat(member.getGrantsList())
        .containsExactly(parse(grant + " services: 'cart'", io.heliograph.api.v1.Grant.class));
    assertThat(member.getRpcsDeniedToTeamsList())
        .contains("AdminService/Flush")
        .doesNotContain("AdminService/GetStatus");
  }
}
