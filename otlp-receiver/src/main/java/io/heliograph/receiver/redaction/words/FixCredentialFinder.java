package io.heliograph.receiver.redaction.words;

import io.heliograph.base.text.FixFields;
import java.util.Set;

/** Finds the credentials in FIX messages, which have numeric tags in place of names. */
public final class FixCredentialFinder extends WordFinder {
  /** SecureData, Password, NewPassword, EncryptedPassword and EncryptedNewPassword. */
  private static final Set<Integer> CREDENTIALS = Set.of(91, 554, 925, 1402, 1404);

  /** Before FIX 4.3, a logon has its password here. News and emails have ordinary data. */
  private static final int RAW_DATA = 96;

  private final FixFields fields = FixFields.ofFragments();

  /** Whether the message is a Logon or UserRequest, or its type is unknown. */
  private boolean mayLogOn;

  @Override
  public boolean isTrigger(int character) {
    return character == '=' || character == '\\';
  }

  @Override
  public boolean needsUncolouredText() {
    return true;
  }

  @Override
  public void reset(byte[] array, int from, int to) {
    super.reset(array, from, to);
    fields.reset(array, from, to);
    mayLogOn = true;
  }

  @Override
  public boolean next() {
    while (fields.next()) {
      int from = fields.valueStart();
      int to = fields.valueEnd();
      if (fields.tag() == FixFields.MESSAGE_TYPE) {
        mayLogOn = has(from, to - from == 1 ? "A" : "BE");
      } else if (to > from
          && (fields.tag() == RAW_DATA ? mayLogOn : CREDENTIALS.contains(fields.tag()))) {
        return found(from, to);
      }
    }
    return false;
  }
}
