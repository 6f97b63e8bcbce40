/**
 * Writes OTLP's own JSON form from its protobuf form.
 *
 * <p>Start at {@link io.heliograph.otlpjson.OtlpJsonWriter}. It differs from protobuf's JSON in
 * that trace and span IDs are hexadecimal and enums are numbers. The query service returns this
 * format and the terminal client prints it. The receiver parses it.
 *
 * <p>A writer is confined to one thread.
 */
@NullMarked
package io.heliograph.otlpjson;

import org.jspecify.annotations.NullMarked;
