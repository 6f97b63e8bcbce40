package io.heliograph.detection.attribution;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import io.heliograph.detection.Cause;
import io.heliograph.detection.Operation;
import io.heliograph.detection.ServiceSettings;
import io.heliograph.detection.model.State;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RenamedServiceTest {

  @ParameterizedTest
  @CsvSource({"shop/cart, cart", "/cart, /cart"})
  void databaseWithTheSameName_getsTheNameOfItsNextSteps(String service, String database) {
    CallGraph graph = new CallGraph();
    requireNonNull(graph.see("web", "cart", 0)).peer = Cause.Kind.SERVICE;
    requireNonNull(graph.see("report", "cart", 0)).peer = Cause.Kind.DATABASE;
    ByteArrayDataOutput out = ByteStreams.newDataOutput();
    graph.transfer(State.writing(out));
    for (String caller : List.of("web", "report", "cart")) {
      var _ = State.writing(out).of(Operation.Role.CALL.of(caller, "cart"));
    }

    State state = State.reading(ByteStreams.newDataInput(out.toByteArray()));
    state.rename(Map.of("cart", service));
    CallGraph renamed = new CallGraph();
    renamed.transfer(state);

    assertThat(renamed.find("web").callees).containsOnlyKeys(service);
    assertThat(renamed.find("report").callees).containsOnlyKeys(database);
    for (String callee : List.of(service, database, database)) {
      assertThat(state.of(Operation.NONE).name()).isEqualTo(callee);
    }
  }

  @Test
  void service_staysInItsHalfOfACanary() {
    for (int i = 0; i < 20; i++) {
      assertThat(ServiceSettings.isCandidates("shop/s" + i))
          .isEqualTo(ServiceSettings.isCandidates("s" + i));
    }
  }
}
