package io.heliograph.access.credential;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.TeamDirectory;
import io.heliograph.api.definition.ApiMethod;
import io.heliograph.api.definition.ApiServices;
import io.heliograph.api.v1.AccessServiceGrpc;
import io.heliograph.api.v1.CreateTokenRequest;
import io.heliograph.api.v1.CreateTokenResponse;
import io.heliograph.api.v1.GetIdentityRequest;
import io.heliograph.api.v1.GetIdentityResponse;
import io.heliograph.api.v1.ListTokensRequest;
import io.heliograph.api.v1.ListTokensResponse;
import io.heliograph.api.v1.RevokeTokenRequest;
import io.heliograph.api.v1.RevokeTokenResponse;
import io.heliograph.api.v1.Token;
import io.heliograph.base.time.UnixNanos;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Implements {@code AccessService}. Thread-safe. */
public final class AccessApi extends AccessServiceGrpc.AccessServiceImplBase {

  private final CredentialRegistry credentials;
  private final TeamDirectory teams;
  private final GetIdentityResponse server;
  private final InstantSource clock;

  /**
   * @param server the server information that every authenticated caller receives
   */
  public AccessApi(
      CredentialRegistry credentials,
      TeamDirectory teams,
      GetIdentityResponse server,
      InstantSource clock) {
    this.credentials = credentials;
    this.teams = teams;
    this.server = server;
    this.clock = clock;
  }

  private interface Body<T> {
    T handle(Identity caller) throws InterruptedException;
  }

  private Optional<Identity> caller() {
    return server.getRequiresAuthentication()
        ? Optional.ofNullable(Identity.OF_CALL.get())
        : Optional.of(Identity.ANONYMOUS);
  }

  @Override
  public void getIdentity(
      GetIdentityRequest request, StreamObserver<GetIdentityResponse> observer) {
    observer.onNext(caller().map(this::describe).orElseGet(this::describeToAnonymous));
    observer.onCompleted();
  }

  private GetIdentityResponse describe(Identity caller) {
    return server.toBuilder()
        .setPrincipal(caller.principal())
        .addAllGrants(caller.grants().stream().map(TokenMessages::of).toList())
        .addAllGrants(caller.memberships().stream().map(TokenMessages::of).distinct().toList())
        .addAllRpcsDeniedToTeams(caller.memberships().isEmpty() ? List.of() : rpcsWithoutScopes())
        .setEndUnixNano(caller.end().map(UnixNanos::of).orElse(0L))
        .build();
  }

  private static List<String> rpcsWithoutScopes() {
    return ApiServices.methods().stream()
        .filter(method -> !method.supportsScopes())
        .map(ApiMethod::definition)
        .map(rpc -> rpc.getService().getName() + "/" + rpc.getName())
        .toList();
  }

  private GetIdentityResponse describeToAnonymous() {
    return GetIdentityResponse.newBuilder()
        .setRequiresAuthentication(true)
        .setHasProvider(server.getHasProvider())
        .build();
  }

  @Override
  public void createToken(
      CreateTokenRequest request, StreamObserver<CreateTokenResponse> observer) {
    respond(observer, caller -> create(caller, request));
  }

  private CreateTokenResponse create(Identity caller, CreateTokenRequest request)
      throws InterruptedException {
    String name = TokenMessages.name(request.getName());
    Grant grant = TokenMessages.grant(request.getGrant());
    Optional<Instant> end = TokenMessages.end(request.getEndUnixNano(), clock.instant());
    if (!caller.administers(grant)) {
      throw Status.PERMISSION_DENIED
          .withDescription(
              "grant.tenants: permission denied (expected: only tenants that "
                  + caller.principal()
                  + " administers)")
          .asRuntimeException();
    }
    CredentialRegistry.Issued issued =
        credentials.makeToken(
            name,
            grant,
            TokenMessages.memberships(request.getGrant(), teams),
            end,
            caller.principal());
    return CreateTokenResponse.newBuilder()
        .setToken(TokenMessages.of(issued.credential()))
        .setSecret(issued.secret())
        .build();
  }

  @Override
  public void listTokens(ListTokensRequest request, StreamObserver<ListTokensResponse> observer) {
    Comparator<Token> order =
        Comparator.comparing(Token::getName).thenComparingLong(Token::getCreatedUnixNano);
    respond(
        observer,
        caller ->
            ListTokensResponse.newBuilder()
                .addAllTokens(tokensOf(caller).map(TokenMessages::of).sorted(order).toList())
                .addAllWarnings(credentials.warnings())
                .build());
  }

  private Stream<Credential> tokensOf(Identity caller) {
    return credentials
        .tokens()
        .filter(
            token -> token.identity().unrestrictedGrants().stream().allMatch(caller::administers));
  }

  @Override
  public void revokeToken(
      RevokeTokenRequest request, StreamObserver<RevokeTokenResponse> observer) {
    respond(observer, caller -> revoke(caller, request.getId()));
  }

  /** Tokens that the caller does not administer get the same response as nonexistent ones. */
  private RevokeTokenResponse revoke(Identity caller, String id) throws InterruptedException {
    if (!TokenFormat.isId(id)) {
      throw TokenMessages.invalid(
          "id: invalid token ID (expected: 16 hexadecimal digits, as listed)");
    }
    if (tokensOf(caller).noneMatch(token -> token.id().equals(id))) {
      throw Status.NOT_FOUND.withDescription("token: " + id + " not found").asRuntimeException();
    }
    credentials.revoke(id, caller.principal());
    return RevokeTokenResponse.getDefaultInstance();
  }

  /** Responds on a new thread, because the call blocks on the store. */
  private <T> void respond(StreamObserver<T> observer, Body<T> body) {
    Identity caller = caller().orElseThrow(Status.UNAUTHENTICATED::asRuntimeException);
    Thread.ofVirtual()
        .name("tokens")
        .start(() -> {
          try {
            observer.onNext(body.handle(caller));
            observer.onCompleted();
          } catch (InterruptedException e) {
            observer.onError(
                Status.UNAVAILABLE.withDescription("the server is shutting down").asException());
          } catch (RuntimeException e) {
            observer.onError(e);
          }
        });
  }
}
