package io.heliograph.gateway.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.linecorp.armeria.common.HttpData;
import io.heliograph.query.call.ApiErrors;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;

/** Text that must come back as it was sent. */
final class Utf8Text {

  private Utf8Text() {}

  /**
   * Reads a body.
   *
   * @param field which it is, for messages
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if it is no UTF-8
   */
  static String of(HttpData body, String field) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(body.array())).toString();
    } catch (CharacterCodingException e) {
      throw ApiErrors.invalid(field, "not UTF-8 (expected: a JSON object in UTF-8)");
    }
  }
}
