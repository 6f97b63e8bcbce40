package io.heliograph.query.shard.codec;

import com.google.common.base.Throwables;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.List;

/** Encodes a record as its components, in the order of their declaration. Immutable. */
final class RecordCodec {

  /** Stands for a component that an older version did not write. */
  private static final byte[] ABSENT = {0};

  private final Constructor<?> constructor;
  private final Field[] fields;
  private final List<ShardCodec<Object>> components;

  private RecordCodec(Class<?> type, List<ShardCodec<Object>> components)
      throws ReflectiveOperationException {
    RecordComponent[] declared = type.getRecordComponents();
    Class<?>[] types = new Class<?>[declared.length];
    this.fields = new Field[declared.length];
    for (int i = 0; i < declared.length; i++) {
      types[i] = declared[i].getType();
      fields[i] = type.getDeclaredField(declared[i].getName());
    }
    this.constructor = type.getDeclaredConstructor(types);
    this.components = components;
    constructor.setAccessible(true);
    AccessibleObject.setAccessible(fields, true);
  }

  static ShardCodec<Object> of(Class<?> type, List<ShardCodec<Object>> components) {
    try {
      RecordCodec codec = new RecordCodec(type, components);
      return new ShardCodec<>(codec::write, codec::read).delimited();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot access the record " + type.getName(), e);
    }
  }

  private void write(Object record, ByteOutput out) {
    try {
      for (int i = 0; i < fields.length; i++) {
        components.get(i).write(fields[i].get(record), out);
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private Object read(ByteInput in) {
    Object[] values = new Object[fields.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = components.get(i).read(in.remaining() > 0 ? in : new ByteInput(ABSENT));
    }
    try {
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      Throwables.throwIfUnchecked(Throwables.getRootCause(e));
      throw new IllegalStateException(e);
    }
  }
}
