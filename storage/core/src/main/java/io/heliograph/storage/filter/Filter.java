package io.heliograph.storage.filter;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.base.tenant.ServiceId;
import io.heliograph.storage.attribute.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A condition on a row.
 *
 * <p>Every condition except {@link Not} needs a value: a row without the field matches no
 * comparison, {@code !=} included. A field may have several values in a row (an attribute of its
 * events, at more than one level, a key sent twice, the elements of an array); the row matches if
 * one of them does. Values of another type than the constant's don't match, except that integers
 * and doubles compare numerically. {@link Not} is the plain complement. Immutable.
 */
public sealed interface Filter {

  /** The six comparisons. */
  enum Comparison {
    EQUAL,
    NOT_EQUAL,
    LESS,
    LESS_OR_EQUAL,
    GREATER,
    GREATER_OR_EQUAL
  }

  /** A condition on one field. */
  sealed interface Leaf extends Filter {

    Field field();

    /** The constants that the field must equal; empty for any other kind of condition. */
    default Optional<List<Value>> equalValues() {
      return switch (this) {
        case Compare compare when compare.comparison() == Comparison.EQUAL ->
            Optional.of(List.of(compare.value()));
        case In in -> Optional.of(in.values());
        default -> Optional.empty();
      };
    }

    /** The text whose words the field must contain; empty for any other kind of condition. */
    default Optional<String> searchedWords() {
      return switch (this) {
        case Word word -> Optional.of(word.word());
        case Phrase phrase -> Optional.of(phrase.text());
        case WordPrefix prefix -> Optional.of(prefix.prefix());
        default -> Optional.empty();
      };
    }
  }

  /** Every row. */
  record All() implements Filter {}

  /** No row. */
  record None() implements Filter {}

  record And(List<Filter> parts) implements Filter {
    public And {
      parts = List.copyOf(parts);
    }
  }

  record Or(List<Filter> parts) implements Filter {
    public Or {
      parts = List.copyOf(parts);
    }
  }

  record Not(Filter part) implements Filter {}

  /** Compares a value of the field with a constant. */
  record Compare(Field field, Comparison comparison, Value value) implements Leaf {}

  /** A value of the field equals one of the constants. */
  record In(Field field, List<Value> values) implements Leaf {
    public In {
      values = List.copyOf(values);
    }
  }

  /** The row has the field, with any value. */
  record Exists(Field field) implements Leaf {}

  /**
   * A string of the field fully matches a regular expression in RE2 syntax. A dot matches any
   * character, including a line feed.
   */
  record Regex(Field field, String pattern) implements Leaf {}

  /** A string of the field contains a word, as defined by {@link Tokenizer}. */
  record Word(Field field, String word) implements Leaf {}

  /** A string of the field contains the words of {@code text} consecutively. */
  record Phrase(Field field, String text) implements Leaf {

    /** The matcher keeps one bit of a long for each word. */
    public static final int MAX_WORDS = Long.SIZE;
  }

  /** A string of the field contains a word that begins with {@code prefix}, ignoring case. */
  record WordPrefix(Field field, String prefix) implements Leaf {}

  /**
   * A string of the field contains {@code text}.
   *
   * @param ignoreCase whether ASCII letters match in either case
   */
  record Substring(Field field, String text, boolean ignoreCase) implements Leaf {
    public Substring {
      checkArgument(!text.isEmpty(), "substring must not be empty");
    }
  }

  Filter ALL = new All();
  Filter NONE = new None();

  /** The regular expressions in a filter. */
  static List<String> patterns(Filter filter) {
    return switch (filter) {
      case Regex regex -> List.of(regex.pattern());
      case And and -> and.parts().stream().flatMap(part -> patterns(part).stream()).toList();
      case Or or -> or.parts().stream().flatMap(part -> patterns(part).stream()).toList();
      case Not not -> patterns(not.part());
      default -> List.of();
    };
  }

  static Filter and(Filter... parts) {
    return new And(List.of(parts));
  }

  static Filter or(Filter... parts) {
    return new Or(List.of(parts));
  }

  static Filter not(Filter part) {
    return new Not(part);
  }

  static Filter equal(Field field, Value value) {
    return new Compare(field, Comparison.EQUAL, value);
  }

  static Filter compare(Field field, Comparison comparison, Value value) {
    return new Compare(field, comparison, value);
  }

  /** Selects services by their plain or qualified names; see {@link ServiceId#isSelectedBy}. */
  static Filter ofServices(Collection<String> names) {
    Field service = Field.intrinsic("service");
    Field namespace = Field.attribute(Level.RESOURCE, ServiceId.NAMESPACE);
    List<Filter> any =
        new ArrayList<>(List.of(new In(service, names.stream().map(Value::of).toList())));
    for (ServiceId id :
        names.stream().flatMap(name -> ServiceId.ofQualified(name).stream()).toList()) {
      Filter isEqual = equal(namespace, Value.of(id.namespace()));
      any.add(
          and(
              equal(service, Value.of(id.name())),
              id.namespace().isEmpty() ? or(isEqual, not(exists(namespace))) : isEqual));
    }
    return any.size() == 1 ? any.getFirst() : new Or(any);
  }

  static Filter exists(Field field) {
    return new Exists(field);
  }

  /** Visits the field of every leaf. */
  static void forEachField(Filter filter, Consumer<Field> visitor) {
    forEachLeaf(filter, leaf -> visitor.accept(leaf.field()));
  }

  /** Visits every condition on a field. */
  static void forEachLeaf(Filter filter, Consumer<Leaf> visitor) {
    switch (filter) {
      case All _, None _ -> {}
      case And and -> and.parts().forEach(part -> forEachLeaf(part, visitor));
      case Or or -> or.parts().forEach(part -> forEachLeaf(part, visitor));
      case Not not -> forEachLeaf(not.part(), visitor);
      case Leaf leaf -> visitor.accept(leaf);
    }
  }
}
