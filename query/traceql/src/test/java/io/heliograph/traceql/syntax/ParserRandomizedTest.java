package io.heliograph.traceql.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.syntax.SyntaxException;
import io.heliograph.testkit.Seeds;
import io.heliograph.traceql.evaluation.RandomQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ParserRandomizedTest {

  private static final int ROUNDS = 5_000;

  /** Fragments from which query-like strings are built. */
  private static final String[] PIECES =
      ("{ } ( ) | || && & ! = != =~ !~ < > <= >= << >> ~ !> &> &>> !<< + - * / % ^ , . : \" ` \\ //"
              + " /* */ span. .a resource.b parent. event:name span:id name status kind duration ok"
              + " error server nil true minInt 1 1.5 .5 1e9 1e-9 10s 1h30m 99999999999999999999"
              + " count() avg( by( select( coalesce() rate() topk( quantile_over_time( compare("
              + " interval interval( incomplete_interval( start( end( event( first( last( from( to("
              + " with ( x=1 \"text\" `raw` é \ud83d\ude00 \u0000 \n")
          .split(" ");

  private final SplittableRandom random = Seeds.random("ParserRandomizedTest");
  private final RandomQueries queries = new RandomQueries(random);

  /** Any input is either parsed or rejected with a position. */
  private static void read(String text) {
    Query query;
    try {
      query = Parser.parse(text);
    } catch (SyntaxException e) {
      List<String> lines = text.lines().toList();
      long lineCount = text.chars().filter(letter -> letter == '\n').count() + 1;
      assertThat(e.line()).as(text).isBetween(1, (int) lineCount);
      int length = e.line() <= lines.size() ? text.split("\n", -1)[e.line() - 1].length() : 0;
      assertThat(e.column()).as(text).isBetween(1, length + 1);
      return;
    }
    assertThat(Parser.parse(Printer.print(query))).as(text).isEqualTo(query);
  }

  @Test
  @Tag("slow")
  void query_isPrinted_andReadAsTheSame() {
    for (int i = 0; i < ROUNDS; i++) {
      String text = queries.next();
      Query query = Parser.parse(text);
      String printed = Printer.print(query);

      assertThat(Parser.parse(printed)).as("%s%n%s", text, printed).isEqualTo(query);
      assertThat(Printer.print(Parser.parse(printed))).isEqualTo(printed);
    }
  }

  @Test
  void piecesInAnyOrder_areReadOrRejected() {
    for (int i = 0; i < ROUNDS; i++) {
      StringBuilder text = new StringBuilder();
      for (int n = random.nextInt(15); n > 0; n--) {
        text.append(PIECES[random.nextInt(PIECES.length)]).append(random.nextBoolean() ? " " : "");
      }
      read(text.toString());
    }
  }

  @Test
  void changedQueries_areReadOrRejected() {
    for (int i = 0; i < ROUNDS; i++) {
      List<String> letters = new ArrayList<>(List.of(queries.next().split("")));
      for (int n = 1 + random.nextInt(3); n > 0 && !letters.isEmpty(); n--) {
        int place = random.nextInt(letters.size());
        switch (random.nextInt(4)) {
          case 0 -> letters.remove(place);
          case 1 -> letters.add(place, PIECES[random.nextInt(PIECES.length)]);
          case 2 -> letters.set(place, PIECES[random.nextInt(PIECES.length)]);
          default -> letters.subList(place, letters.size()).clear();
        }
      }
      read(String.join("", letters));
    }
  }
}
