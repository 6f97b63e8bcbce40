package io.heliograph.alerting.notification;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The readers of stored delivery state accept any text. */
class ReceiptJsonRandomizedTest {

  private static final SortedMap<String, String> LABELS =
      new TreeMap<>(Map.of("severity", "warning"));

  private static final Receipt RECEIPT =
      new Receipt(
          7,
          Map.of(
              "i1",
              new Receipt.Entry(
                  new NotifiedAlert(LABELS, LABELS, 5, 0, "u", List.of(LABELS)),
                  LABELS,
                  Receipt.Entry.UNCONFIRMED)));

  private static final Undelivered UNDELIVERED =
      new Undelivered(
          List.of(new ReceiverFailure("chat", "shop", 5, "status 403")),
          List.of(
              new Undelivered.Ended("shop", AlertSource.ofLimitedRules(List.of(), 9)),
              new Undelivered.Ended(
                  "", ReceiptJson.source(true, Map.of("intervalMillis", "5"), 9))));

  @Test
  void documents_areReadAsWritten_andInUseUnlessEmpty() {
    assertThat(ReceiptJson.read(ReceiptJson.write(RECEIPT, Optional.empty()))).isEqualTo(RECEIPT);
    assertThat(Undelivered.read(UNDELIVERED.toJson())).isEqualTo(UNDELIVERED);
    assertThat(List.of(ReceiptJson.write(RECEIPT, Optional.empty()), UNDELIVERED.toJson()))
        .allMatch(Receipts::isInUse);
    assertThat(
            List.of(ReceiptJson.write(Receipt.NONE, Optional.empty()), Undelivered.NONE.toJson()))
        .noneMatch(Receipts::isInUse);
  }

  @Test
  void corruptDocument_causesNoException() {
    var random = Seeds.random("corrupt receipts");
    List<String> pieces =
        List.of("", "null", "[", "]", "{", "}", "[]", "{}", "\"", ",", "-1", "1e99");
    for (int round = 0; round < Rounds.of(2_000, 500_000); round++) {
      StringBuilder json =
          new StringBuilder(
              random.nextBoolean()
                  ? ReceiptJson.write(RECEIPT, Optional.empty())
                  : UNDELIVERED.toJson());
      int start = random.nextInt(json.length());
      json.replace(start, start + random.nextInt(12), pieces.get(random.nextInt(pieces.size())));
      assertThat(ReceiptJson.write(ReceiptJson.read(json.toString()), Optional.empty()))
          .isNotEmpty();
      assertThat(Undelivered.read(json.toString()).toJson()).isNotEmpty();
    }
  }
}
