package io.heliograph.access.credential;

import io.grpc.StatusRuntimeException;
import io.heliograph.base.upgrade.UpgradeGate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores credentials for all servers. Thread-safe. */
public interface CredentialStore {

  /** Whether the store has loaded everything that was stored before this server started. */
  boolean isReady();

  /** Cheap enough for every request. */
  Optional<Credential> find(String id);

  Stream<Credential> all();

  /** All tokens, including expired ones. */
  default Stream<Credential> tokens() {
    return all().filter(credential -> credential.kind() == Credential.Kind.TOKEN);
  }

  /**
   * Whether the revocation of a credential may be in a file that is lost, until an administrator
   * accepts the loss. Cheap enough for every request.
   */
  boolean mayBeRevoked(String id);

  /**
   * Returns once the credential is durable and visible.
   *
   * @param principal the creator
   * @throws StatusRuntimeException if it can't be stored now
   */
  void add(Credential credential, String principal) throws InterruptedException;

  /**
   * Stores a new version of a credential. Does nothing if it was removed or replaced meanwhile.
   *
   * @throws StatusRuntimeException if it can't be stored now
   */
  void replace(Credential credential) throws InterruptedException;

  /**
   * Returns once the removal is visible. Does nothing if there is no such credential.
   *
   * @throws StatusRuntimeException if the removal can't be stored now
   */
  void remove(String id, String principal) throws InterruptedException;

  /** Closed while a server may misread a qualified principal, or a new version of a credential. */
  UpgradeGate upgradeGate();

  /** Backs up all changes now. Returns a warning if that failed. */
  default Optional<String> backUp() {
    return Optional.empty();
  }

  /** Warnings about changes that may be missing, one sentence each. */
  default List<String> warnings() {
    return List.of();
  }
}
