package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WireCompatibilityTest {

  private static final String RELEASED =
      """
      method count | call request:Count response:list<Bucket>
      Count | record start:long end:long limit:int order:Order where:Test
      Order | enum OLDEST:- NEWEST:-
      Test | sealed Not:Negation Has:Presence
      Negation | record test:Test
      Presence | record name:string
      Bucket | record level:Level sums:custom.Sums
      Level | enum INFO:- ERROR:-
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          Bucket;            Step
          start:;            from:
          limit:int;         limit:long
          where:Test;        where:Test step:long level:Level having:optional<Test>
          OLDEST:- NEWEST:-; NEWEST:- ANY:- OLDEST:-
          Has:Presence;      Has:Presence Lacks:Presence
          """)
  void compatibleChange_isAllowed(String before, String after) {
    assertThat(problems(before, after)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          method count;        method total;           method count: missing
          call;                stream;                 its kind is stream
          start:long end:long; end:long start:long;    Count: components are [end, start
          start:long;          step:long start:long;   Count: components are [step, start
          order:Order where;   where;                  Count: components are
          start:long;          start:int;              start is int (expected: long)
          name:string;         name:optional<string>;  Presence: name is optional<string>
          list<Bucket>;        set<Bucket>;            response is set<Bucket>
          Has:;                Exists:;                Test: Has is missing
          OLDEST;              FIRST;                  Order: OLDEST is missing
          ERROR:-;             ERROR:- FATAL:-;        Level: FATAL is new
          where:Test;          where:Test not:Negation; new component not
          where:Test;          where:Test s:custom.S;  new component s
          """)
  void incompatibleChange_isReported(String before, String after, String message) {
    assertThat(problems(before, after)).singleElement().asString().contains(message);
  }

  private static List<String> problems(String before, String after) {
    assertThat(RELEASED).contains(before);
    return WireCompatibility.problems(
        WireSchema.parse(RELEASED), WireSchema.parse(RELEASED.replace(before, after)));
  }
}
