package io.heliograph.access.credential;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.Permission;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.syntax.file.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The admin token, stored in a file. It bootstraps other tokens and authenticates servers to each
 * other.
 */
public final class AdminToken {

  /** No other token has this name. */
  static final String NAME = "admin";

  private static final int FILE_BYTES_MAX = 4 << 10;
  private static final Pattern TOKEN = Pattern.compile("[!-~]{32,1024}");

  private final String secret;

  private AdminToken(String secret) {
    this.secret = secret;
  }

  /**
   * Reads the file.
   *
   * @throws IOException if it can't be read or has no token; the message contains none of its
   *     content
   */
  public static AdminToken read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      String secret = TextFiles.strip(TextFiles.decodeOrLatin1(in.readNBytes(FILE_BYTES_MAX)));
      if (!TOKEN.matcher(secret).matches()) {
        throw new IOException(
            "invalid token (expected: one line of 32 to 1,024 random letters, digits or symbols)");
      }
      return new AdminToken(secret);
    }
  }

  /** Creates the file with a new token, readable only by the server's user. */
  public static AdminToken make(Path file, SecureRandom random) throws IOException {
    String secret = TokenFormat.make(TokenFormat.newId(random), random);
    DurableFiles.createPrivate(file, US_ASCII.encode(secret + "\n"));
    return new AdminToken(secret);
  }

  /** The value of the Authorization header. */
  public String authorization() {
    return "Bearer " + secret;
  }

  /** The ID depends on the secret, so replacing the file ends the old token's sessions. */
  Credential credential() {
    String hash = TokenFormat.hash(secret);
    Identity identity =
        new Identity(
            Credential.TOKEN_PRINCIPAL + NAME,
            NAME + "-" + TokenFormat.hash(hash).substring(0, 8),
            List.of(Grant.everywhere(Permission.ADMINISTER)),
            Optional.empty());
    return new Credential(Credential.Kind.TOKEN, identity, hash, Instant.EPOCH, "");
  }
}
