package io.heliograph.access.credential;

import static io.heliograph.access.credential.Credential.TOKEN_PRINCIPAL;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toUnmodifiableSet;

import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.Membership;
import io.heliograph.access.Permission;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the principal of a token. A principal owns private documents and comments, so two teams
 * that both name a token {@code ci} must not share one. Their principals are <i>qualified</i>:
 * {@code shop/token:ci} and {@code risk/token:ci}. Thread-safe.
 *
 * <p>A stored token can have the <i>plain</i> principal {@code token:ci} and teams. It keeps that,
 * and so keeps its documents, unless a namesake of other teams could have written them. For
 * example, if {@code shop} may write and {@code risk} only read, {@code shop} keeps it. If both may
 * write, the author is unknown: both are qualified, and only administrators see the documents.
 */
final class TokenPrincipals {

  /** With the longest name, a principal then fits into a document's owner. */
  private static final int TEAMS_LENGTH_MAX = 90;

  private static final Pattern PREFIX = Pattern.compile("^[^:]*" + TOKEN_PRINCIPAL);

  private final CredentialStore store;

  private volatile @Nullable Contested contested;

  /**
   * The tokens that lose their plain principal.
   *
   * @param isFinal false during an upgrade, when other servers can still create such tokens
   */
  private record Contested(Set<String> ids, boolean isFinal) {}

  TokenPrincipals(CredentialStore store) {
    this.store = store;
  }

  static String name(Identity token) {
    return PREFIX.matcher(token.principal()).replaceFirst("");
  }

  /** The identity of a valid credential. A session has the principal of its token. */
  Identity identityOf(Credential credential) {
    Identity token =
        credential.kind() == Credential.Kind.TOKEN
            ? credential.identity()
            : store.find(credential.origin()).orElse(credential).identity();
    return credential
        .identity()
        .named(contested().contains(token.credentialId()) ? qualified(token) : token.principal());
  }

  /**
   * Gives a new token its principal. The replacement of a token gets the same one.
   *
   * @param token has the plain principal
   */
  Identity named(Identity token) throws InterruptedException {
    if (store.upgradeGate().isOpen()) {
      storeQualified(token);
    }
    List<Identity> namesakes =
        tokens().filter(other -> areNamesakes(token, other, Permission.READ)).toList();
    boolean isTaken = namesakes.stream().anyMatch(other -> isRival(token, other));
    boolean prefersPlain =
        namesakes.stream()
            .filter(other -> teams(other).equals(teams(token)))
            .findAny()
            .map(TokenPrincipals::isPlain)
            .orElse(token.memberships().isEmpty());
    if (prefersPlain && !isTaken) {
      return token;
    }
    store.upgradeGate().require("create a token that has teams, or the name of a team's token");
    return token.named(qualified(token));
  }

  /**
   * Stores the principals of the contested tokens with the name of one. Without that, revoking one
   * of two would give all their documents to the other at the next start.
   */
  void storeQualified(Identity namesake) throws InterruptedException {
    for (String id : contested()) {
      Credential token = store.find(id).orElse(null);
      // A new version would no longer be older than the loss.
      if (token != null
          && isPlain(token.identity())
          && name(token.identity()).equals(name(namesake))
          && !store.mayBeRevoked(id)) {
        store.replace(
            new Credential(
                token.kind(), identityOf(token), token.hash(), token.created(), token.origin()));
      }
    }
  }

  private Set<String> contested() {
    Contested found = contested;
    boolean isFinal = store.upgradeGate().isOpen();
    if ((found == null || found.isFinal != isFinal) && store.isReady()) {
      Set<String> ids =
          tokens()
              .filter(TokenPrincipals::isPlain)
              .collect(groupingBy(Identity::principal))
              .values()
              .stream()
              .flatMap(group -> group.stream().filter(token -> isContested(token, group)))
              .map(Identity::credentialId)
              .collect(toUnmodifiableSet());
      found = new Contested(ids, isFinal);
      contested = found;
    }
    return found == null ? Set.of() : found.ids;
  }

  private Stream<Identity> tokens() {
    return store.tokens().map(Credential::identity);
  }

  private static boolean isContested(Identity token, List<Identity> others) {
    return others.stream()
        .anyMatch(other -> areNamesakes(token, other, Permission.WRITE) && isRival(token, other));
  }

  private static boolean isRival(Identity token, Identity namesake) {
    return isPlain(namesake) && !teams(namesake).equals(teams(token));
  }

  /** Whether the other has the same name, and a permission in a tenant that the token can read. */
  private static boolean areNamesakes(Identity token, Identity other, Permission permission) {
    return name(token).equals(name(other))
        && grants(token, Permission.READ)
            .anyMatch(own -> grants(other, permission).anyMatch(each -> shareTenant(own, each)));
  }

  private static Stream<Grant> grants(Identity token, Permission permission) {
    return token.unrestrictedGrants().stream().filter(grant -> grant.allows(permission));
  }

  private static boolean shareTenant(Grant one, Grant other) {
    return one.isForAllTenants()
        || other.isForAllTenants()
        || !Collections.disjoint(one.tenants(), other.tenants());
  }

  private static boolean isPlain(Identity token) {
    return token.principal().startsWith(TOKEN_PRINCIPAL);
  }

  /**
   * No user has this principal: in a user's name with a colon, the first one precedes any slash.
   */
  private static String qualified(Identity token) {
    String teams = teams(token);
    String shown =
        teams.length() > TEAMS_LENGTH_MAX ? "#" + TokenFormat.hash(teams).substring(0, 32) : teams;
    return (shown.isEmpty() ? "*" : shown) + "/" + TOKEN_PRINCIPAL + name(token);
  }

  private static String teams(Identity token) {
    return token.memberships().stream().map(TokenPrincipals::team).sorted().collect(joining("+"));
  }

  /** A team inherits nothing from a deleted one of the same name. */
  private static String team(Membership membership) {
    long recreated = membership.recreatedUnixNanos();
    return recreated == 0 ? membership.team() : membership.team() + "." + recreated;
  }
}
