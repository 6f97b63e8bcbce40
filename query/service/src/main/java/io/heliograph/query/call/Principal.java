package io.heliograph.query.call;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.Context;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The caller's identity, from the call's metadata. This class does not verify it; with
 * authentication on, the gate replaces it with the verified identity first.
 *
 * <p>Metadata and HTTP headers are ASCII, so other characters are percent-encoded.
 */
@GatewayApi
public final class Principal {

  /** Metadata key and HTTP header. */
  public static final String HEADER = "x-heliograph-principal";

  static final Context.Key<String> KEY = Context.keyWithDefault("heliograph-principal", "");

  private static final Pattern ENCODED = Pattern.compile("(?:%[0-9A-Fa-f]{2})+");

  private Principal() {}

  /** Returns the principal of the current thread's call; empty if none was given. */
  public static String current() {
    return KEY.get();
  }

  /** Decodes a header; anything that is not encoded UTF-8 stays as it is. */
  static String decode(String header) {
    return ENCODED
        .matcher(header)
        .replaceAll(run -> java.util.regex.Matcher.quoteReplacement(decodeRun(run.group())));
  }

  private static String decodeRun(String encoded) {
    byte[] bytes = HexFormat.of().withPrefix("%").parseHex(encoded);
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return encoded;
    }
  }
}
