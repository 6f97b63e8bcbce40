package io.heliograph.query.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextMatcherTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          order * of Ingeborg Halvorsen failed | order 17 of Ingeborg Halvorsen failed | true
          order <*> of Ingeborg Halv…          | order 17 of Ingeborg Halvorsen failed | true
          order * of Ingeborg Berg failed      | order 17 of Ingeborg Halvorsen failed | false
          Denied: no card                      | no card                               | true
          kim                                  | kimono                                | false
          unknown user <kim>                   | unknown user <bob>                    | false
          Timeout of Halvorsen                 | failed\\nTimeout of Halvorsen         | true
          山田太郎の支払…                       | 山田太郎の支払いに失敗しました          | true
          *                                    | anything                              | false
          """)
  void copy_matches_an_item_that_has_its_words(String copy, String message, boolean matches) {
    TextMatcher matcher = new TextMatcher(List.of(TextCopy.quote(copy)));

    matcher.accept(List.of("Denied", message));

    assertThat(matcher.matched()).hasSize(matches ? 1 : 0);
  }
}
