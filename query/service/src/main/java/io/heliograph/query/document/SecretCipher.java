package io.heliograph.query.document;

/** Encrypts the values of secrets. Thread-safe. */
@FunctionalInterface
public interface SecretCipher {

  /**
   * A value as it is stored.
   *
   * @param name of the secret, which the value can't be moved from
   * @return a JSON object
   * @throws io.grpc.StatusRuntimeException FAILED_PRECONDITION if there is no key for it
   */
  String encrypt(String tenant, String name, String value);
}
