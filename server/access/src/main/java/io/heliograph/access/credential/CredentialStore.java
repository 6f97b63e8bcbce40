package io.heliograph.access.credential;

import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps credentials for all servers. Thread-safe. */
public interface CredentialStore {

  /** Whether it has all that was stored before this server started. */
  boolean isReady();

  /** Cheap enough for every request. */
  Optional<Credential> find(String id);

  Stream<Credential> all();

  /**
   * Returns once it is durable and found.
   *
   * @param principal who makes it
   * @throws StatusRuntimeException if it can't be stored now
   */
  void add(Credential credential, String principal) throws InterruptedException;

  /**
   * Returns once it is found no more. Does nothing if there is none.
   *
   * @throws StatusRuntimeException if that can't be stored now
   */
  void remove(String id, String principal) throws InterruptedException;
}
