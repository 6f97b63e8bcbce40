package io.heliograph.query.call;

import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.heliograph.api.text.OutsideScope;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.storage.budget.ThinnedRange;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/** Flags a response of any type as incomplete or thinned. Confined to one thread. */
final class ResponseMarker {

  private static final List<Integer> COSTS =
      List.of(
          QueryStatistics.PARTITIONS_FIELD_NUMBER,
          QueryStatistics.PAGES_CANDIDATE_FIELD_NUMBER,
          QueryStatistics.PAGES_DECODED_FIELD_NUMBER,
          QueryStatistics.BYTES_DECODED_FIELD_NUMBER);

  private final List<Warning> warnings;
  private final boolean isIncomplete;
  private final List<ThinnedRange> thinned;
  private final List<String> hidden;
  private final boolean keepsCosts;
  private boolean hasMarked;

  /**
   * @param warnings the reasons why the response is incomplete
   * @param thinned these add warnings too, but a retry would give no more
   * @param hidden the {@link HiddenServices}, whose warnings leave the response complete too
   * @param keepsCosts false for a scoped call: the index covers hidden rows too, so the number of
   *     candidate pages would reveal whether one of them has a value
   */
  ResponseMarker(
      List<Warning> warnings, List<ThinnedRange> thinned, List<String> hidden, boolean keepsCosts) {
    this.keepsCosts = keepsCosts;
    this.warnings =
        Streams.concat(
                hidden.stream().map(OutsideScope::warning).map(WarningKind.OUTSIDE_SCOPE::warning),
                warnings.stream(),
                thinned.stream().map(ThinnedWarnings::sentence).map(WarningKind.THINNED::warning))
            .toList();
    this.isIncomplete = !warnings.isEmpty();
    this.thinned = thinned;
    this.hidden = hidden;
  }

  /** Only adds warnings that leave the response complete. */
  ResponseMarker(List<Warning> remarks) {
    this.warnings = remarks;
    this.isIncomplete = false;
    this.thinned = List.of();
    this.hidden = List.of();
    this.keepsCosts = true;
  }

  /** Whether a message had a field for the warnings. */
  boolean hasMarked() {
    return hasMarked;
  }

  @SuppressWarnings("unchecked") // The result has the message's type.
  <T> T mark(MethodDescriptor<?, T> method, T message) {
    return (T)
        switch (message) {
          case ByteString encoded -> markEncoded(method, encoded);
          case Message result -> mark(result);
          default -> message;
        };
  }

  /** Spans and log records have no statistics, and are too large to parse without a reservation. */
  private ByteString markEncoded(MethodDescriptor<?, ?> method, ByteString encoded) {
    if (!(method.getSchemaDescriptor() instanceof ProtoMethodDescriptorSupplier schema)) {
      throw new IllegalStateException(
          "no protobuf schema for method " + method.getFullMethodName());
    }
    Descriptor type = schema.getMethodDescriptor().getOutputType();
    IntPredicate hasItems = number -> hasOnlyItems(type.findFieldByNumber(number));
    try {
      Message marked =
          mark(DynamicMessage.parseFrom(type, EncodedFields.only(encoded, hasItems.negate())));
      return EncodedFields.only(encoded, hasItems).concat(marked.toByteString());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException(
          "failed to parse the response of " + method.getFullMethodName(), e);
    }
  }

  /** Whether a field is a list of messages, or a batch of such lists. Marking changes neither. */
  private static boolean hasOnlyItems(FieldDescriptor field) {
    return isList(field)
        || (field.getType() == FieldDescriptor.Type.MESSAGE
            && field.getMessageType().getFields().stream().allMatch(ResponseMarker::isList));
  }

  private static boolean isList(FieldDescriptor field) {
    return field.isRepeated()
        && !field.isMapField()
        && field.getType() == FieldDescriptor.Type.MESSAGE;
  }

  /** Statistics are in the response or its summary. In a stream, only the last message has them. */
  private Message mark(Message message) {
    Message.Builder marked = message.toBuilder();
    if (isStatistics(message)) {
      markStatistics(marked);
    }
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      if (field.isRepeated()) {
        if (field.getName().equals(ApiWarnings.TEXTS)) {
          hasMarked = true;
          ApiWarnings.add(marked, warnings);
        }
      } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
          && message.hasField(field)) {
        marked.setField(field, mark((Message) message.getField(field)));
      }
    }
    return marked.build();
  }

  private void markStatistics(Message.Builder statistics) {
    IntFunction<FieldDescriptor> fields = statistics.getDescriptorForType()::findFieldByNumber;
    if (!keepsCosts) {
      COSTS.forEach(number -> statistics.clearField(fields.apply(number)));
    }
    if (isIncomplete) {
      statistics.setField(fields.apply(QueryStatistics.COMPLETE_FIELD_NUMBER), false);
    }
    if (!hidden.isEmpty()) {
      statistics.setField(fields.apply(QueryStatistics.HIDDEN_SERVICES_FIELD_NUMBER), hidden);
    }
    for (ThinnedRange range : thinned) {
      statistics.addRepeatedField(
          fields.apply(QueryStatistics.THINNED_FIELD_NUMBER), ThinnedWarnings.message(range));
    }
  }

  private static boolean isStatistics(Message message) {
    return message
        .getDescriptorForType()
        .getFullName()
        .equals(QueryStatistics.getDescriptor().getFullName());
  }
}
