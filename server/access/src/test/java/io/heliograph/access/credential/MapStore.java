package io.heliograph.access.credential;

import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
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

  /** The secret of a new token that never expires. */
  public static String token(CredentialRegistry credentials, Grant grant)
      throws InterruptedException {
    return credentials.makeToken("test", grant, List.of(), Optional.empty(), "").secret();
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
  public void add(Credential credential, String principal) {
    stored.put(credential.id(), CredentialJson.write(credential));
  }

  @Override
  public void remove(String id, String principal) {
    stored.remove(id);
  }

  /** The secret of a new session with the permissions of a user. */
  public static String session(CredentialRegistry credentials, Identity user)
      throws InterruptedException {
    return credentials.beginSession(user, Instant.MAX).secret();
  }
}
