package io.heliograph.access.tls;

import com.google.common.primitives.Bytes;
import java.security.PublicKey;
import java.util.Arrays;

/** Wraps a PKCS #1 (RSA) or SEC 1 (EC) key in the PKCS #8 format (RFC 5208) that Java reads. */
final class Pkcs8 {

  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};
  private static final int LONG_FORM = 0x80;

  private Pkcs8() {}

  /** Copies the algorithm identifier, including the curve, from the public key. */
  static byte[] around(byte[] key, PublicKey publicKey) {
    return value(SEQUENCE, Bytes.concat(VERSION_0, algorithm(publicKey), value(OCTET_STRING, key)));
  }

  /** The first element of a SubjectPublicKeyInfo; it is short for RSA and named curves. */
  private static byte[] algorithm(PublicKey key) {
    byte[] info = key.getEncoded();
    int start = 2 + ((info[1] & LONG_FORM) == 0 ? 0 : info[1] & 0x7f);
    return Arrays.copyOfRange(info, start, start + 2 + (info[start + 1] & 0x7f));
  }

  private static byte[] value(int tag, byte[] content) {
    int length = content.length;
    int digits = length < LONG_FORM ? 0 : (39 - Integer.numberOfLeadingZeros(length)) / 8;
    byte[] head = new byte[2 + digits];
    head[0] = (byte) tag;
    head[1] = (byte) (digits == 0 ? length : LONG_FORM | digits);
    for (int i = 0; i < digits; i++) {
      head[head.length - 1 - i] = (byte) (length >>> (8 * i));
    }
    return Bytes.concat(head, content);
  }
}
