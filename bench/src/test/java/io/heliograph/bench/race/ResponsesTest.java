package io.heliograph.bench.race;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ResponsesTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'status':'success','warnings':[],'data':{'result':[{'metric':{},'values':[[1,'2']]}]}}",
        "{'total':'1','statistics':{'complete':true,'warnings':['sampled']}}",
        "{'series':[{'labels':[],'samples':[{'value':1}]}]}",
        "{'count(*)':'1'}\n{'count(*)':'2'}\n"
      })
  void completeResponse_passes(String body) {
    assertThatNoException().isThrownBy(() -> Responses.requireComplete(json(body)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "{'data':{'result':[]}}", "{'series':[]}"})
  void emptyResponse_fails(String body) {
    assertThatThrownBy(() -> Responses.requireComplete(json(body))).hasMessage("empty response");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'data':{'result':[{}]},'warnings':['timeout']}",
        "{'series':[{}],'status':'PARTIAL'}",
        "{'total':'1','statistics':{'warnings':['timeout']}}"
      })
  void partialResponse_fails(String body) {
    assertThatThrownBy(() -> Responses.requireComplete(json(body)))
        .hasMessageStartingWith("partial response");
  }

  private static byte[] json(String body) {
    return body.replace('\'', '"').getBytes(UTF_8);
  }
}
