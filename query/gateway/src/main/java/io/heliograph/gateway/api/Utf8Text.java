package io.heliograph.gateway.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.linecorp.armeria.common.HttpData;
import io.heliograph.query.call.ApiErrors;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;

/** Strict UTF-8 decoding, for text that must be returned exactly as it was sent. */
final class Utf8Text {

  private Utf8Text() {}

  /**
   * Decodes a request body.
   *
   * @param field the field name for error messages
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the body is not valid UTF-8
   */
  static String of(HttpData body, String field) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(body.array())).toString();
    } catch (CharacterCodingException e) {
      throw ApiErrors.invalid(field, "not UTF-8 (expected: a JSON object in UTF-8)");
    }
  }
}
