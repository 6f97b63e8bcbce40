package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.RequestHistory.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.SubjectState.State;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateDecisionTest {

  private static final long END = 300 * MINUTE;

  /** A run is MINUTES:REQUESTS, with optional :ERRORS, :MILLISECONDS and :WEIGHT. */
  private static RequestHistory history(String runs) {
    List<Requests> steps = new ArrayList<>();
    long end = END;
    for (String run : Splitter.on(' ').splitToList(runs).reversed()) {
      double[] v = {0, 0, 0, 2, 1};
      double[] given =
          Splitter.on(':').splitToStream(run).mapToDouble(Double::parseDouble).toArray();
      System.arraycopy(given, 0, v, 0, given.length);
      double nanos = v[3] * 1e6;
      for (int i = 0; i < v[0]; i++, end -= MINUTE) {
        if (v[1] > 0) {
          steps.addFirst(
              new Requests(
                  end - MINUTE,
                  end,
                  v[1] * v[4],
                  v[1],
                  v[2] / v[1],
                  nanos,
                  nanos,
                  1.5 * nanos,
                  2.5 * nanos));
        }
      }
    }
    return new RequestHistory(steps, END);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          usual errors         | 30:1000:25 1:1000:35            | NORMAL    | 0    | ''
          rise from none       | 30:1000 2:1000:8                | FAILING   | 2    | 0.8 % errors in the last 1 min, usually 0 %
          start in a minute    | 30:1000 1:1000:25 2:1000:100    | FAILING   | 2.25 | 10 % errors in the last 1 min, usually 0 %
          lasting fault        | 5:1000:1 40:1000:110            | FAILING   | 40   | 11 % errors in the last 1 min, usually 0.1 %
          fault at first       | 2:1000:500 40:1000 2:1000:30    | FAILING   | 2    | 3 % errors in the last 1 min, usually 0 %
          always broken        | 2:30:30                         | FAILING   | 2    | 100 % errors in the last 1 min
          one large batch      | 1:120 1:5000:0:0.06 2:120       | NORMAL    | 0    | ''
          slower               | 30:1000 2:1000:0:9              | SLOW      | 2    | median 9 ms in the last 1 min, usually 2 ms
          recovery             | 9:100 5:100:40 1:100:20 3:100   | RECOVERED | 3.5  | ''
          recovery after pause | 9:100 3:100:40 6:0 4:100        | RECOVERED | 4    | ''
          old recovery         | 30:1000 12:1000:110 15:1000     | NORMAL    | 0    | ''
          one bad minute       | 30:1000 1:1000:110 3:1000       | NORMAL    | 0    | ''
          one error in few     | 60:3 1:3:1                      | NORMAL    | 0    | ''
          only errors in few   | 60:3 3:3:3                      | FAILING   | 3    | 60 % errors in the last 5 min, usually 0 %
          proven in five       | 30:50:1 5:50:5                  | FAILING   | 5    | 10 % errors in the last 5 min, usually 2 %
          but no longer        | 30:50:1 5:50:5 1:50:1           | NORMAL    | 0    | ''
          sampled baseline     | 10:16:0:2:64 1:1000:10          | NORMAL    | 0    | ''
          new                  | 1:99 1:1000:400                 | UNKNOWN   | 0    | no baseline yet
          short pause          | 30:100 1:0                      | IDLE      | 0    | no requests in the last 1 min
          silence              | 30:100 1:50 2:0                 | SILENT    | 2.5  | no requests in the last 2 min
          silence in a fault   | 30:100 5:100:50 2:0             | SILENT    | 2    | no requests in the last 2 min
          second silence       | 30:100 9:0 5:100 2:0            | SILENT    | 2    | no requests in the last 2 min
          retired              | 30:100 61:0                     | IDLE      | 0    | no requests in the last 61 min
          schedule             | 4:100 9:0 4:100 9:0 4:100 9:0   | IDLE      | 0    | no requests in the last 9 min
          missed schedule      | 1:100 2:0 1:100 2:0 1:100 6:0   | SILENT    | 6    | no requests in the last 6 min
          rare requests        | 200:1 3:0                       | NORMAL    | 0    | ''
          requests in progress | 30:100:0:180000 3:0             | NORMAL    | 0    | ''
          """)
  void requests_decide_the_state(
      String name, String runs, String state, double minutesAgo, String reason) {
    SubjectState.Builder found = StateDecision.of(history(runs), List.of(), true);

    assertThat(found.getState()).as(name).isEqualTo(State.valueOf("STATE_" + state));
    assertThat(found.getReason()).isEqualTo(reason);
    assertThat(found.getSinceUnixNano())
        .isEqualTo(minutesAgo == 0 ? 0 : END - Math.round(minutesAgo * 60e9));
  }

  @Test
  void incomplete_read_is_no_silence() {
    assertThat(StateDecision.of(history("30:100 3:0"), List.of(), false).getState())
        .isEqualTo(State.STATE_UNKNOWN);
  }
}
