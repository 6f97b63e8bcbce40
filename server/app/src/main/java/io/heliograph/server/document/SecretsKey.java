package io.heliograph.server.document;

import com.google.common.hash.Hashing;
import java.util.HexFormat;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/**
 * The key that encrypts secrets. Immutable.
 *
 * @param id identifies the key without revealing it
 */
record SecretsKey(SecretKey key, String id) {

  private static final int ID_BYTES = 4;

  static SecretsKey of(byte[] bytes) {
    byte[] hash = Hashing.sha256().hashBytes(bytes).asBytes();
    return new SecretsKey(
        new SecretKeySpec(bytes, "AES"), HexFormat.of().formatHex(hash, 0, ID_BYTES));
  }

  /** Omits the key. */
  @Override
  public String toString() {
    return "SecretsKey[" + id + "]";
  }
}
