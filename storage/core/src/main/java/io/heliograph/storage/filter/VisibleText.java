package io.heliograph.storage.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.storage.page.Bytes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.text.Normalizer;

/**
 * Texts as people see them. Words are cut from these, so that colours, the remains of UTF-16 and
 * the ways to write an accent hide none.
 *
 * <p>Left out are {@linkplain TerminalSequence colours of terminals} and the zero bytes that stand
 * behind each letter where UTF-16 was taken for UTF-8; other zero bytes separate. Letters and their
 * accents are composed (Unicode's form C). Most texts are seen as they are written, and are only
 * looked through, eight bytes at a time.
 */
public final class VisibleText {

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final long LOW_BITS = 0x0101010101010101L;
  private static final long HIGH_BITS = 0x8080808080808080L;
  private static final long ESCAPES = LOW_BITS * TerminalSequence.ESCAPE;

  /** The first byte of U+0300, before which nothing is composed. */
  private static final int FIRST_ACCENT = 0xcc;

  private VisibleText() {}

  /** Whether a text is seen as it is written. */
  static boolean isPlain(byte[] text, int from, int to) {
    int last = to - Long.BYTES;
    if (last < from) {
      return isPlainByBytes(text, from, to);
    }
    for (int at = from; at < last; at += Long.BYTES) {
      if (isSpecial(text, at)) {
        return isPlainByBytes(text, from, to);
      }
    }
    return !isSpecial(text, last) || isPlainByBytes(text, from, to);
  }

  /** Whether one of eight bytes is hidden, or begins a letter beyond ASCII. */
  private static boolean isSpecial(byte[] text, int at) {
    long eight = (long) LONGS.get(text, at);
    return (hidden(eight) | (eight & (eight << 1) & HIGH_BITS)) != 0;
  }

  private static boolean isPlainByBytes(byte[] text, int from, int to) {
    boolean mayCompose = false;
    for (int at = from; at < to; at++) {
      if (isHidden(text[at])) {
        return false;
      }
      mayCompose |= (text[at] & 0xff) >= FIRST_ACCENT;
    }
    return !mayCompose || isComposed(text, from, to);
  }

  /** Not zero if one of eight bytes is zero or an escape. */
  private static long hidden(long eight) {
    long escapes = eight ^ ESCAPES;
    return (((eight - LOW_BITS) & ~eight) | ((escapes - LOW_BITS) & ~escapes)) & HIGH_BITS;
  }

  private static boolean isHidden(byte letter) {
    return letter == 0 || letter == TerminalSequence.ESCAPE;
  }

  private static boolean isComposed(byte[] text, int from, int to) {
    return Normalizer.isNormalized(new String(text, from, to - from, UTF_8), Normalizer.Form.NFC);
  }

  /** The first byte that may be hidden, or {@code to}. */
  static int firstHidden(byte[] text, int from, int to) {
    int at = from;
    while (at <= to - Long.BYTES && hidden((long) LONGS.get(text, at)) == 0) {
      at += Long.BYTES;
    }
    while (at < to && !isHidden(text[at])) {
      at++;
    }
    return at;
  }

  /** The visible part of a text that isn't plain. */
  static byte[] of(byte[] text, int from, int to) {
    Bytes shown = shown(text, from, to);
    byte[] utf8 = shown.unsafeArray();
    return isComposed(utf8, 0, utf8.length)
        ? utf8
        : Normalizer.normalize(shown.utf8(), Normalizer.Form.NFC).getBytes(UTF_8);
  }

  /** A text without what is hidden; its letters are as they are. */
  public static Bytes shown(byte[] text, int from, int to) {
    byte[] shown = new byte[to - from];
    int length = 0;
    int at = from;
    while (at < to) {
      if (text[at] == TerminalSequence.ESCAPE && TerminalSequence.isWithinText(text, at, to)) {
        at = TerminalSequence.end(text, at, to);
      } else if (text[at] == 0 && isOfUtf16(text, at, from, to)) {
        at++;
      } else {
        shown[length++] = text[at++];
      }
    }
    return Bytes.copyOf(shown, 0, length);
  }

  /** Whether a text has something hidden. */
  public static boolean hides(byte[] text, int from, int to) {
    return firstHidden(text, from, to) < to;
  }

  /** Every other byte is zero there. */
  private static boolean isOfUtf16(byte[] text, int at, int from, int to) {
    return (at - 2 >= from && text[at - 2] == 0) || (at + 2 < to && text[at + 2] == 0);
  }

  /** Whether a word may go on behind something hidden. */
  static boolean hidesWithinWord(byte[] text, int from, int to) {
    int at = firstHidden(text, from, to);
    while (at < to) {
      int next = at;
      while (next < to && isHidden(text[next])) {
        next = text[next] == 0 ? next + 1 : TerminalSequence.end(text, next, to);
      }
      if (at > from && next < to && isWordPart(text[at - 1]) && isWordPart(text[next])) {
        return true;
      }
      at = firstHidden(text, next, to);
    }
    return false;
  }

  private static boolean isWordPart(byte letter) {
    return letter < 0
        || letter == '_'
        || letter == '.'
        || letter == '-'
        || Character.isLetterOrDigit(letter);
  }
}
