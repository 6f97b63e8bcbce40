/**
 * Reads and writes OTLP's protobuf encoding in place: flyweight views over {@code byte[]}, no
 * generated classes and, after warm-up, no allocation.
 *
 * <p>This package holds what the three signals share. {@link io.heliograph.wire.WireCursor}
 * iterates over the fields of one message, {@link io.heliograph.wire.RequestWalker} over the
 * resources, scopes and items of a request; {@link io.heliograph.wire.ResourceView}, {@link
 * io.heliograph.wire.ScopeView}, {@link io.heliograph.wire.AttributesView} and {@link
 * io.heliograph.wire.AnyValueView} are views of the common messages; {@link
 * io.heliograph.wire.WireWriter} writes. The signals are in {@code wire.trace}, {@code wire.log}
 * and {@code wire.metric}; {@code wire.validation} decides which items are valid.
 *
 * <p>The semantics are those of the generated classes: fields in any order, the last scalar wins, a
 * singular message that occurs twice is merged, the last field of a oneof wins, repeated numbers
 * may be packed, unpacked or both, a field with an unexpected wire type is unknown, unknown fields
 * are skipped. Two differences: invalid UTF-8 is detected only by the validator, and messages may
 * nest deeper than 100.
 *
 * <p>Views are mutable and reused: a view passed to a visitor is valid until the visitor's method
 * returns, and an accessor's result is valid until the view is pointed at another message. Views
 * are confined to the reading thread.
 */
@NullMarked
package io.heliograph.wire;

import org.jspecify.annotations.NullMarked;
