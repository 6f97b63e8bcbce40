package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

final class KillStageTest {

  /** A stage whose method was renamed would no longer be counted, without a word. */
  @Test
  void namedMethods_exist() throws ClassNotFoundException {
    for (String name : KillStage.BY_METHOD.keySet()) {
      int dot = name.lastIndexOf('.');
      assertThat(Class.forName(KillStage.PACKAGE + name.substring(0, dot)).getDeclaredMethods())
          .as(name)
          .extracting(Method::getName)
          .contains(name.substring(dot + 1));
    }
  }
}
