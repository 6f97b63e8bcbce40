package io.heliograph.testkit.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HexFormat;

/** As much of ASN.1's distinguished encoding (X.690) as a certificate needs. */
final class Der {

  static final int INTEGER = 0x02;
  static final int BIT_STRING = 0x03;
  static final int OCTET_STRING = 0x04;
  static final int UTC_TIME = 0x17;
  static final int SEQUENCE = 0x30;

  private Der() {}

  static byte[] sequence(byte[]... parts) {
    return value(SEQUENCE, parts);
  }

  static byte[] value(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (length > 0xff) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length > 0x7f) {
      out.write(0x81);
    }
    out.write(length);
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }

  static byte[] integer(long number) {
    return value(INTEGER, BigInteger.valueOf(number).toByteArray());
  }

  /** An object identifier, from the hexadecimal digits of its content. */
  static byte[] oid(String digits) {
    return value(0x06, hex(digits));
  }

  static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits);
  }
}
