package io.heliograph.storage.filter;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.regex.Regex;
import io.heliograph.regex.Requirement;
import io.heliograph.storage.attribute.AttributeTerms;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.index.Candidates;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Derives the pages that can contain a match of a filter: a superset, in the worst case all pages.
 *
 * <p>A page matches a row-wise conjunction only if it matches every part, so conjunctions and
 * disjunctions carry over. Negations do not, because a page that contains a term may also have rows
 * without it.
 */
public final class CandidateDerivation {

  private final IndexedFields fields;
  private final Tokenizer tokenizer = new Tokenizer();

  private CandidateDerivation(IndexedFields fields) {
    this.fields = fields;
  }

  /** The candidate pages of {@code filter}. */
  public static Candidates derive(Filter filter, IndexedFields fields) {
    return new CandidateDerivation(fields).of(filter);
  }

  private Candidates of(Filter filter) {
    return filter instanceof Filter.Leaf leaf
        ? Candidates.anyOf(List.of(byTerms(leaf), fields.stalePages(leaf)))
        : byTerms(filter);
  }

  private Candidates byTerms(Filter filter) {
    return switch (filter) {
      case Filter.All all -> Candidates.ALL;
      case Filter.None none -> Candidates.NONE;
      case Filter.And and -> Candidates.allOf(and.parts().stream().map(this::of).toList());
      case Filter.Or or -> Candidates.anyOf(or.parts().stream().map(this::of).toList());
      case Filter.Not(Filter.Exists(Field.Intrinsic(String name))) -> fields.absent(name);
      case Filter.Not not -> Candidates.ALL;
      case Filter.Compare compare ->
          compare(compare.field(), compare.comparison(), compare.value());
      case Filter.In in ->
          Candidates.anyOf(
              in.values().stream()
                  .map(value -> compare(in.field(), Filter.Comparison.EQUAL, value))
                  .toList());
      case Filter.Exists exists -> exists(exists.field(), EnumSet.allOf(ValueType.class));
      case Filter.Regex regex -> regex(regex.field(), Regex.compileWithAnyDot(regex.pattern()));
      case Filter.Word(Field field, String word) -> words(field, words(word));
      case Filter.Phrase(Field field, String text) -> words(field, words(text));
      case Filter.WordPrefix(Field field, String prefix) -> wordPrefix(field, words(prefix));
      case Filter.Substring(Field field, String text, boolean _) ->
          Candidates.allOf(List.of(wholeWords(field, text), fields.substring(field, text)));
    };
  }

  private Candidates regex(Field field, Regex regex) {
    return Candidates.allOf(
        List.of(
            text(field),
            required(regex.requirement(), text -> wholeWords(field, text)),
            required(regex.requirementInAnyCase(), text -> fields.substring(field, text))));
  }

  /** Pages that may contain the literals that a regular expression requires. */
  private static Candidates required(
      Requirement requirement, Function<String, Candidates> ofLiteral) {
    return switch (requirement) {
      case Requirement.Text text -> ofLiteral.apply(text.text());
      case Requirement.All all ->
          Candidates.allOf(all.parts().stream().map(part -> required(part, ofLiteral)).toList());
      case Requirement.Any any ->
          Candidates.anyOf(any.parts().stream().map(part -> required(part, ofLiteral)).toList());
    };
  }

  private Candidates wholeWords(Field field, String substring) {
    return words(field, WordsOfSubstring.of(Bytes.utf8(substring)));
  }

  private List<Bytes> words(String text) {
    return tokenizer.words(Bytes.utf8(text));
  }

  private Candidates compare(Field field, Filter.Comparison comparison, Value value) {
    return switch (field) {
      case Field.Intrinsic intrinsic -> fields.compare(intrinsic.name(), comparison, value);
      case Field.Attribute attribute ->
          comparison == Filter.Comparison.EQUAL
                  && AttributeTerms.hasValueTerms(Bytes.utf8(attribute.name()))
              ? equal(attribute, value)
              : exists(attribute, typesOf(value));
    };
  }

  private static Candidates equal(Field.Attribute attribute, Value value) {
    Bytes key = Bytes.utf8(attribute.name());
    return switch (value) {
      case Value.Text text ->
          new Candidates.Term(
              AttributeTerms.VALUE_FIELD,
              AttributeTerms.textTerm(key, text.utf8()),
              attribute.levels().equals(Set.of(Level.RESOURCE)));
      case Value.Binary binary -> valueTerm(AttributeTerms.binaryTerm(key, binary.bytes()));
      case Value.Bool bool -> valueTerm(AttributeTerms.boolTerm(key, bool.value()));
      case Value.Int number -> valueTerm(AttributeTerms.numberTerm(key, number.value()));
      case Value.Real real -> {
        Long whole = AttributeTerms.wholeNumber(real.value());
        yield whole == null
            ? keyTerms(attribute, EnumSet.of(ValueType.INT, ValueType.DOUBLE))
            : valueTerm(AttributeTerms.numberTerm(key, whole));
      }
    };
  }

  private static Candidates valueTerm(Bytes term) {
    return new Candidates.Term(AttributeTerms.VALUE_FIELD, term);
  }

  private static Set<ValueType> typesOf(Value value) {
    return switch (value) {
      case Value.Text text -> EnumSet.of(ValueType.STRING);
      case Value.Binary binary -> EnumSet.of(ValueType.BYTES);
      case Value.Bool bool -> EnumSet.of(ValueType.BOOL);
      case Value.Int number -> EnumSet.of(ValueType.INT, ValueType.DOUBLE);
      case Value.Real real -> EnumSet.of(ValueType.INT, ValueType.DOUBLE);
    };
  }

  private Candidates exists(Field field, Set<ValueType> types) {
    return switch (field) {
      case Field.Intrinsic intrinsic -> fields.exists(intrinsic.name());
      case Field.Attribute attribute -> keyTerms(attribute, types);
    };
  }

  private static Candidates keyTerms(Field.Attribute attribute, Set<ValueType> types) {
    Bytes key = Bytes.utf8(attribute.name());
    List<Candidates> terms = new ArrayList<>();
    for (Level level : attribute.levels()) {
      for (ValueType type : types) {
        terms.add(
            new Candidates.Term(
                AttributeTerms.KEY_FIELD, AttributeTerms.keyTerm(key, level, type)));
      }
    }
    return Candidates.anyOf(terms);
  }

  /** Includes arrays and maps, because the strings inside them are searched too. */
  private Candidates text(Field field) {
    return exists(field, EnumSet.of(ValueType.STRING, ValueType.ARRAY, ValueType.KVLIST));
  }

  private Candidates words(Field field, List<Bytes> words) {
    Candidates fieldCandidates =
        switch (field) {
          case Field.Intrinsic intrinsic -> fields.words(intrinsic.name(), words);
          case Field.Attribute attribute -> text(attribute);
        };
    return Candidates.allOf(List.of(fieldCandidates, fields.errorWords().candidates(field, words)));
  }

  private Candidates wordPrefix(Field field, List<Bytes> words) {
    if (words.isEmpty()) {
      return text(field);
    }
    Candidates last =
        field instanceof Field.Intrinsic(String name)
            ? fields.wordPrefix(name, words.getLast())
            : Candidates.ALL;
    return Candidates.allOf(
        List.of(
            words(field, words.subList(0, words.size() - 1)),
            last,
            fields.substring(field, words.getLast().utf8())));
  }
}
