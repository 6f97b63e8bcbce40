package io.heliograph.wire.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.FastPathKeyValue;
import io.heliograph.wire.KeyValueView;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.SliceList;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Defines the weight of a span: the number of spans that it represents after sampling.
 *
 * <p>A span can state its weight in the trace state, in the attribute {@code SampleRate} of itself
 * or of its resource, and in Jaeger's sampler tags. Of several weights the greatest counts, because
 * a later sampler can only lower the probability, and may leave the earlier statement in place. For
 * example, an SDK that keeps everything writes {@code ot=th:0}, and a proxy then adds {@code
 * SampleRate=8}. The weight is 8.
 */
public final class SamplingWeight {
  /** One span in this many was kept. */
  public static final String RATE = "SampleRate";

  public static final String SAMPLER_TYPE = "sampler.type";

  /** A probability, if the type is {@link #PROBABILISTIC}. */
  public static final String SAMPLER_PARAMETER = "sampler.param";

  public static final String PROBABILISTIC = "probabilistic";

  /** The span attributes that a weight depends on. */
  public static final Set<String> KEYS = Set.of(RATE, SAMPLER_TYPE, SAMPLER_PARAMETER);

  /** A greater weight is invalid. A single such span would overflow the sums of its service. */
  private static final double MAX = 0x1p30;

  private static final Pattern DECIMAL =
      Pattern.compile("\\d{1,20}(\\.\\d{1,30})?([eE][-+]?\\d{1,3})?");
  private static final Slice RATE_KEY = new Slice().wrapUtf8(RATE);
  private static final Slice TYPE_KEY = new Slice().wrapUtf8(SAMPLER_TYPE);
  private static final Slice PARAMETER_KEY = new Slice().wrapUtf8(SAMPLER_PARAMETER);
  private static final Slice PROBABILISTIC_TYPE = new Slice().wrapUtf8(PROBABILISTIC);

  private SamplingWeight() {}

  /**
   * @param resourceWeight from {@link #ofAttributes} of the span's resource
   */
  public static double of(SpanView span, double resourceWeight) {
    return Math.max(
        resourceWeight, Math.max(ofTraceState(span.traceState()), ofAttributes(span.attributes())));
  }

  /** The weight that the attributes of a span or a resource state; 1 if they state none. */
  public static double ofAttributes(AttributesView attributes) {
    SliceList messages = attributes.messages();
    for (int i = 0; i < messages.size(); i++) {
      if (mayBeWeight(messages.array(), messages.offset(i), messages.length(i))) {
        return decode(attributes);
      }
    }
    return 1;
  }

  /** Rules out nearly all other attributes by the length and two letters of their keys. */
  private static boolean mayBeWeight(byte[] array, int offset, int length) {
    if (length < RATE.length()) {
      return false;
    }
    int keyLength = array[offset + 1];
    int key = FastPathKeyValue.keyOffset(offset);
    return array[offset] != OtlpTag.KeyValue.KEY
        || keyLength < 0
        || ((keyLength == RATE.length() || keyLength == SAMPLER_PARAMETER.length())
            && array[key + 1] == 'a'
            && array[key + 2] == 'm');
  }

  private static double decode(AttributesView attributes) {
    double byRate = 1;
    double byProbability = 1;
    boolean isProbabilistic = false;
    for (int i = 0; i < attributes.size(); i++) {
      KeyValueView attribute = attributes.at(i);
      if (attribute.key().contentEquals(RATE_KEY)) {
        byRate = Math.max(byRate, ofRate(number(attribute.value())));
      } else if (attribute.key().contentEquals(PARAMETER_KEY)) {
        byProbability = Math.max(byProbability, ofProbability(number(attribute.value())));
      } else if (attribute.key().contentEquals(TYPE_KEY)) {
        isProbabilistic |=
            attribute.value().type() == AnyValueType.STRING
                && attribute.value().content().contentEquals(PROBABILISTIC_TYPE);
      }
    }
    return isProbabilistic ? Math.max(byRate, byProbability) : byRate;
  }

  /** The weight of {@code ot=th} or, without it, of {@code ot=p}; 1 if neither is valid. */
  public static double ofTraceState(Slice traceState) {
    return ofRate(SamplingThreshold.adjustedCount(traceState));
  }

  /** Returns 1 for an invalid rate, such as 0 or NaN. */
  public static double ofRate(double rate) {
    return rate >= 1 && rate <= MAX ? rate : 1;
  }

  /** Returns 1 for an invalid probability. */
  public static double ofProbability(double probability) {
    return ofRate(1 / probability);
  }

  /** Parses a string value, which is all that Zipkin and environment variables have; else NaN. */
  public static double number(String text) {
    return DECIMAL.matcher(text).matches() ? Double.parseDouble(text) : Double.NaN;
  }

  private static double number(AnyValueView value) {
    Slice text = value.content();
    return switch (value.type()) {
      case INT -> (double) value.intValue();
      case DOUBLE -> value.doubleValue();
      case STRING -> number(new String(text.array(), text.offset(), text.length(), UTF_8));
      default -> Double.NaN;
    };
  }
}
