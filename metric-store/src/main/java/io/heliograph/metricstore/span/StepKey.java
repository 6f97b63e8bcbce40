package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.wire.Slice;
import io.heliograph.wire.Utf8;
import io.heliograph.wire.trace.OtherNames;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A reusable byte key for a sum: a number, an origin (service and environment) and a name. The
 * origin is kept while the name changes from span to span. Confined to one thread.
 */
final class StepKey {

  /*
   *   u8 number and flags | u16 service length | u16 environment length | service | environment | name
   */

  /** A flag: the name is the first label and the service the second, as in a call from a queue. */
  static final int REVERSED = 0x20;

  /** A flag: the key stands for all of the service's names above the cardinality limit. */
  private static final int OVERFLOW = 0x40;

  /** Each string becomes a label of several series in every step. Real names are far shorter. */
  static final int TEXT_BYTES_MAX = 1024;

  /** Joins strings, such as a service's name and namespace. UTF-8 never has this byte. */
  static final byte SEPARATOR = (byte) 0xFF;

  private static final int HEADER_BYTES = 5;
  private static final VarHandle SHORT =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);

  private final Slice otherNames = new Slice().wrapUtf8(OtherNames.NAME);
  private byte[] bytes = new byte[256];
  private int originEnd = HEADER_BYTES;
  private int length = HEADER_BYTES;

  /** The string that stands for a service in a key: its kept name, and its namespace if any. */
  static Bytes service(Bytes name, Slice namespace) {
    byte[] joined = Arrays.copyOf(name.unsafeArray(), name.length() + 1 + namespace.length());
    joined[name.length()] = SEPARATOR;
    System.arraycopy(
        namespace.array(), namespace.offset(), joined, name.length() + 1, namespace.length());
    return namespace.isEmpty()
        ? name
        : Bytes.copyOf(joined, 0, Utf8.prefixLength(joined, 0, joined.length, TEXT_BYTES_MAX));
  }

  static Bytes service(ServiceId id) {
    return service(kept(id.name()), new Slice().wrapUtf8(id.namespace()));
  }

  /** Reverses {@link #service(ServiceId)}. */
  static ServiceId serviceId(Bytes joined) {
    Bytes name = plain(joined);
    int namespace = Math.min(joined.length(), name.length() + 1);
    return new ServiceId(
        Bytes.copyOf(joined.unsafeArray(), namespace, joined.length() - namespace).utf8(),
        name.utf8());
  }

  /** A string of a key without its namespace. */
  static Bytes plain(Slice text) {
    int end = text.offset();
    while (end < text.end() && text.array()[end] != SEPARATOR) {
      end++;
    }
    return Bytes.copyOf(text.array(), text.offset(), end - text.offset());
  }

  static Bytes plain(Bytes text) {
    return plain(new Slice().wrap(text.unsafeArray(), 0, text.length()));
  }

  /** Sets the origin. Both strings must be results of {@link #kept} or of {@code service}. */
  void origin(Bytes service, Bytes environment) {
    originEnd = HEADER_BYTES + service.length() + environment.length();
    ensure(originEnd);
    SHORT.set(bytes, 1, (short) service.length());
    SHORT.set(bytes, 3, (short) environment.length());
    System.arraycopy(service.unsafeArray(), 0, bytes, HEADER_BYTES, service.length());
    System.arraycopy(
        environment.unsafeArray(), 0, bytes, HEADER_BYTES + service.length(), environment.length());
    length = originEnd;
  }

  /** Sets the number, with its flags, and the name. */
  StepKey with(int number, Slice name) {
    int textLength = Utf8.prefixLength(name.array(), name.offset(), name.length(), TEXT_BYTES_MAX);
    length = originEnd + textLength;
    ensure(length);
    bytes[0] = (byte) number;
    System.arraycopy(name.array(), name.offset(), bytes, originEnd, textLength);
    return this;
  }

  /** Turns this key into the overflow key of its origin and number. */
  StepKey toOverflow() {
    return with(bytes[0] | OVERFLOW, otherNames);
  }

  boolean isOverflow() {
    return isOverflow(bytes, 0);
  }

  long serviceHash(long seed) {
    return ByteHash.hash(bytes, HEADER_BYTES, serviceLength(bytes, 0), seed);
  }

  /** Returns a copy of a string, truncated as in a key. */
  static Bytes kept(Slice text) {
    return Bytes.copyOf(
        text.array(),
        text.offset(),
        Utf8.prefixLength(text.array(), text.offset(), text.length(), TEXT_BYTES_MAX));
  }

  static Bytes kept(String text) {
    return kept(new Slice().wrapUtf8(text));
  }

  private void ensure(int needed) {
    if (needed > bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * needed);
    }
  }

  byte[] bytes() {
    return bytes;
  }

  int length() {
    return length;
  }

  /** The number, without flags, of a key that begins at an index. */
  static int number(byte[] data, int start) {
    return data[start] & ~(REVERSED | OVERFLOW);
  }

  /** A copy of a key with another number, and the same flags. */
  static Bytes renumbered(Bytes key, int number) {
    byte[] data = key.unsafeArray().clone();
    data[0] = (byte) (data[0] - number(data, 0) + number);
    return Bytes.copyOf(data, 0, data.length);
  }

  static boolean isOverflow(byte[] data, int start) {
    return (data[start] & OVERFLOW) != 0;
  }

  static boolean isReversed(byte[] data, int start) {
    return (data[start] & REVERSED) != 0;
  }

  static Slice service(byte[] data, int start, Slice into) {
    return into.wrap(data, start + HEADER_BYTES, serviceLength(data, start));
  }

  static Slice environment(byte[] data, int start, Slice into) {
    int from = start + HEADER_BYTES + serviceLength(data, start);
    return into.wrap(data, from, (short) SHORT.get(data, start + 3));
  }

  static Slice name(byte[] data, int start, int length, Slice into) {
    int from = environment(data, start, into).end();
    return into.wrap(data, from, start + length - from);
  }

  private static int serviceLength(byte[] data, int start) {
    return (short) SHORT.get(data, start + 1);
  }
}
