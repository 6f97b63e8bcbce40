package io.heliograph.server.simulation;

import java.lang.reflect.RecordComponent;
import java.util.StringJoiner;

/**
 * One step of a simulation: a record that acts on the servers, and notes their promises in the
 * model. It does nothing if its precondition does not hold, so any subsequence of a run is a valid
 * run.
 */
interface Operation {

  void apply(World world) throws Exception;

  /** The Java expression that creates this operation. */
  default String source() {
    if (!getClass().isRecord()) {
      return "world -> ...";
    }
    StringJoiner call = new StringJoiner(", ", "new " + getClass().getSimpleName() + "(", ")");
    for (RecordComponent component : getClass().getRecordComponents()) {
      try {
        Object value = component.getAccessor().invoke(this);
        call.add(value instanceof String ? "\"" + value + "\"" : String.valueOf(value));
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("cannot read " + component, e);
      }
    }
    return call.toString();
  }
}
