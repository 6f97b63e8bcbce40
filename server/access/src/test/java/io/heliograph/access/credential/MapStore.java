package io.heliograph.access.credential;

import io.grpc.Status;
import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.Membership;
import io.heliograph.base.upgrade.UpgradeGate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Keeps credentials as the text that the server stores. */
public final class MapStore implements CredentialStore {

  final Map<String, String> stored = new ConcurrentHashMap<>();
  public volatile boolean isReady = true;
  volatile boolean isWritable = true;
  volatile UpgradeGate upgradeGate = UpgradeGate.OPEN;

  /** Why the backup is incomplete. */
  volatile Optional<String> warning = Optional.empty();

  /** The secret of a new token that never expires. */
  public static String token(CredentialRegistry credentials, Grant grant)
      throws InterruptedException {
    return credentials.makeToken("test", grant, List.of(), Optional.empty(), "").secret();
  }

  /** The secret of a new token of a team. */
  public static String token(CredentialRegistry credentials, Membership team)
      throws InterruptedException {
    return credentials
        .makeToken("test", team.unrestricted(), List.of(team), Optional.empty(), "")
        .secret();
  }

  @Override
  public UpgradeGate upgradeGate() {
    return upgradeGate;
  }

  @Override
  public boolean isReady() {
    return isReady;
  }

  @Override
  public Optional<Credential> find(String id) {
    return Optional.ofNullable(stored.get(id)).map(json -> CredentialJson.read(id, json));
  }

  @Override
  public Stream<Credential> all() {
    return stored.keySet().stream().flatMap(id -> find(id).stream());
  }

  @Override
  public boolean mayBeRevoked(String id) {
    return false;
  }

  @Override
  public void add(Credential credential, String principal) {
    checkWritable();
    stored.put(credential.id(), CredentialJson.write(credential));
  }

  @Override
  public void replace(Credential credential) {
    checkWritable();
    stored.replace(credential.id(), CredentialJson.write(credential));
  }

  @Override
  public void remove(String id, String principal) {
    checkWritable();
    stored.remove(id);
  }

  private void checkWritable() {
    if (!isWritable) {
      throw Status.UNAVAILABLE.asRuntimeException();
    }
  }

  @Override
  public Optional<String> backUp() {
    return warning;
  }

  @Override
  public List<String> warnings() {
    return warning.stream().toList();
  }

  /** The secret of a new session with the permissions of a user. */
  public static String session(CredentialRegistry credentials, Identity user)
      throws InterruptedException {
    return credentials.beginSession(user, Instant.MAX).secret();
  }
}
