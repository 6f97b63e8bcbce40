package io.heliograph.query.usage;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that the index spares comparisons, and misses no covered pattern. */
class TemplateIndexTest {

  @Test
  void candidates_haveEveryCoveredPattern_inOrder() {
    List<String> words = List.of("a", "ab", "<*>", "a<*>", "b…", "");
    List<TemplateRegex> all =
        Lists.cartesianProduct(words, words, words).stream()
            .map(template -> new TemplateRegex(String.join(" ", template)))
            .toList();
    TemplateIndex index = new TemplateIndex(all, all);

    for (TemplateRegex pattern : all) {
      assertThat(index.candidates(pattern).stream().filter(pattern::covers))
          .as(pattern.template())
          .containsExactlyElementsOf(all.stream().filter(pattern::covers).toList());
    }
  }

  @Test
  void candidates_areThoseWithTheRarestWord() {
    List<TemplateRegex> all =
        IntStream.range(0, 1_000)
            .mapToObj(i -> new TemplateRegex("<*> the job step" + i + " has ended"))
            .toList();
    TemplateRegex wanted = all.get(7);

    assertThat(new TemplateIndex(all, List.of(wanted)).candidates(wanted)).containsExactly(wanted);
  }
}
