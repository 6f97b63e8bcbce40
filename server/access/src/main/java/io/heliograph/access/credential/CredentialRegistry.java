package io.heliograph.access.credential;

import io.grpc.Status;
import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.Membership;
import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitSource;
import io.heliograph.base.limit.LimitUse;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates, verifies and revokes tokens and sessions. Thread-safe. */
public final class CredentialRegistry implements LimitSource {

  /** Together with the session limit, this stays below a tenant's document limit. */
  static final int TOKENS_MAX = 4_000;

  private static final int SESSIONS_MAX = 5_000;
  static final int SESSIONS_PER_PRINCIPAL_MAX = 20;

  private static final Limit TOKENS =
      new Limit("tokens", "Tokens", "No token can be created. Revoke expired or unused tokens.");
  private static final Limit SESSIONS =
      new Limit(
          "sessions",
          "Sessions",
          "Each login ends the oldest session. Shorten auth.session-duration.");

  /** Expired sessions removed per login: enough to keep up, and few enough to keep logins fast. */
  private static final int EXPIRED_REMOVED_PER_LOGIN = 3;

  private final CredentialStore store;
  private final TokenPrincipals principals;
  private final @Nullable Credential admin;
  private final InstantSource clock;
  private final SecureRandom random;

  /** A newly created credential, with the only copy of its secret. */
  record Issued(Credential credential, String secret) {
    @Override
    public String toString() {
      return credential.id();
    }
  }

  public CredentialRegistry(
      CredentialStore store, Optional<AdminToken> admin, InstantSource clock, SecureRandom random) {
    this.store = store;
    this.principals = new TokenPrincipals(store);
    this.admin = admin.map(AdminToken::credential).orElse(null);
    this.clock = clock;
    this.random = random;
  }

  /** Returns the identity for a secret; empty if it is unknown, expired or revoked. */
  public Optional<Identity> verify(Credential.Kind kind, String secret) {
    String hash = TokenFormat.hash(secret);
    if (admin != null && kind == admin.kind() && TokenFormat.isSame(hash, admin.hash())) {
      return Optional.of(admin.identity());
    }
    return find(kind, secret, hash).filter(this::isValid).map(principals::identityOf);
  }

  /** Whether a secret belongs to a credential whose revocation may have been lost. */
  public boolean mayBeRevoked(Credential.Kind kind, String secret) {
    return store.mayBeRevoked(TokenFormat.idOf(secret))
        && find(kind, secret, TokenFormat.hash(secret)).isPresent();
  }

  private Optional<Credential> find(Credential.Kind kind, String secret, String hash) {
    return store
        .find(TokenFormat.idOf(secret))
        .filter(found -> found.kind() == kind && TokenFormat.isSame(hash, found.hash()));
  }

  /** Whether a verified credential has neither expired nor been revoked since. */
  public boolean isStillValid(Identity identity) {
    return isValid(identity.credentialId());
  }

  /**
   * Whether the result of {@link #verify} is reliable. Shortly after startup, the store may not
   * have applied a token's creation or revocation yet.
   */
  public boolean isAuthoritative(Optional<Identity> verified) {
    return store.isReady() || verified.filter(found -> isAdmin(found.credentialId())).isPresent();
  }

  private boolean isAdmin(String id) {
    return admin != null && admin.id().equals(id);
  }

  private boolean isValid(String id) {
    return isAdmin(id) || store.find(id).filter(this::isValid).isPresent();
  }

  private boolean isValid(Credential credential) {
    return !credential.hasEnded(clock.instant())
        && !store.mayBeRevoked(credential.id())
        && (credential.kind() == Credential.Kind.TOKEN
            || credential.origin().isEmpty()
            || isValid(credential.origin()));
  }

  /** All tokens, including expired ones. */
  Stream<Credential> tokens() {
    return store.tokens();
  }

  /**
   * @param memberships if there are any, they replace the grant
   */
  Issued makeToken(
      String name, Grant grant, List<Membership> memberships, Optional<Instant> end, String creator)
      throws InterruptedException {
    if (tokens().count() >= TOKENS_MAX) {
      throw Status.RESOURCE_EXHAUSTED
          .withDescription(
              "the limit of " + TOKENS_MAX + " tokens is reached; revoke expired or unused tokens")
          .asRuntimeException();
    }
    Identity identity =
        new Identity(
            Credential.TOKEN_PRINCIPAL + name,
            TokenFormat.newId(random),
            memberships.isEmpty() ? List.of(grant) : List.of(),
            memberships,
            end);
    return issue(Credential.Kind.TOKEN, principals.named(identity), creator, creator);
  }

  /**
   * @param origin the token that starts the session and bounds its life, or a user without a
   *     credential ID
   */
  Issued beginSession(Identity origin, Instant end) throws InterruptedException {
    String principal = origin.principal();
    for (Credential old : sessionsToRemove(principal)) {
      store.remove(old.id(), "");
    }
    Identity identity =
        new Identity(
            principal,
            TokenFormat.newId(random),
            origin.grants(),
            origin.memberships(),
            Optional.of(end));
    return issue(Credential.Kind.SESSION, identity, origin.credentialId(), principal);
  }

  /** A few expired sessions, plus the oldest ones that would exceed a limit. */
  private Set<Credential> sessionsToRemove(String principal) {
    Map<Boolean, List<Credential>> byValidity =
        store
            .all()
            .filter(credential -> credential.kind() == Credential.Kind.SESSION)
            .sorted(Comparator.comparing(Credential::created))
            .collect(Collectors.partitioningBy(this::isValid));
    List<Credential> validSessions = byValidity.getOrDefault(true, List.of());
    List<Credential> own =
        validSessions.stream()
            .filter(each -> each.identity().principal().equals(principal))
            .toList();
    return Stream.of(
            byValidity.getOrDefault(false, List.of()).stream().limit(EXPIRED_REMOVED_PER_LOGIN),
            own.stream().limit(Math.max(0, own.size() + 1 - SESSIONS_PER_PRINCIPAL_MAX)),
            validSessions.stream().limit(Math.max(0, validSessions.size() + 1 - SESSIONS_MAX)))
        .flatMap(Function.identity())
        .collect(Collectors.toSet());
  }

  private Issued issue(Credential.Kind kind, Identity identity, String origin, String author)
      throws InterruptedException {
    String secret = TokenFormat.make(identity.credentialId(), random);
    Credential credential =
        new Credential(kind, identity, TokenFormat.hash(secret), clock.instant(), origin);
    store.add(credential, author);
    return new Issued(credential, secret);
  }

  void revoke(String id, String principal) throws InterruptedException {
    Credential revoked = store.find(id).orElse(null);
    // A revocation must not wait for the end of an upgrade.
    if (revoked != null && revoked.kind() == Credential.Kind.TOKEN) {
      principals.storeQualified(revoked.identity());
    }
    store.remove(id, principal);
  }

  /**
   * Ends the sessions whose logout may have been lost, before the loss is accepted. Unlike tokens,
   * they are in no list that an administrator could check.
   */
  public void endSessionsThatMayBeRevoked() throws InterruptedException {
    for (Credential each : store.all().toList()) {
      if (each.kind() == Credential.Kind.SESSION && store.mayBeRevoked(each.id())) {
        store.remove(each.id(), "");
      }
    }
  }

  Optional<String> backUp() {
    return store.backUp();
  }

  List<String> warnings() {
    return store.warnings();
  }

  @Override
  public List<LimitUse> limitUses() {
    long tokens = tokens().count();
    return List.of(
        TOKENS.ofServer(tokens, TOKENS_MAX),
        SESSIONS.ofServer(Math.max(0, store.all().count() - tokens), SESSIONS_MAX));
  }
}
