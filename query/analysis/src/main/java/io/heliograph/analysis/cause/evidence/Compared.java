package io.heliograph.analysis.cause.evidence;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Items of the analysed range and of the baseline. */
record Compared<T>(List<T> now, List<T> before) {

  /** Groups the items, in the order of their first occurrence. */
  <K> Map<K, Compared<T>> groupBy(Function<T, K> key) {
    Map<K, Compared<T>> groups = new LinkedHashMap<>();
    Function<K, Compared<T>> empty = _ -> new Compared<>(new ArrayList<>(), new ArrayList<>());
    now.forEach(item -> groups.computeIfAbsent(key.apply(item), empty).now.add(item));
    before.forEach(item -> groups.computeIfAbsent(key.apply(item), empty).before.add(item));
    return groups;
  }

  <R> Compared<R> map(Function<T, R> mapper) {
    return new Compared<>(now.stream().map(mapper).toList(), before.stream().map(mapper).toList());
  }

  <R> Compared<R> flatMap(Function<T, List<R>> mapper) {
    Compared<R> all = new Compared<>(new ArrayList<>(), new ArrayList<>());
    now.forEach(item -> all.now.addAll(mapper.apply(item)));
    before.forEach(item -> all.before.addAll(mapper.apply(item)));
    return all;
  }

  Compared<T> filter(Predicate<T> test) {
    return new Compared<>(
        now.stream().filter(test).toList(), before.stream().filter(test).toList());
  }

  Compared<T> plus(Compared<T> other) {
    return new Compared<>(
        Stream.concat(now.stream(), other.now.stream()).toList(),
        Stream.concat(before.stream(), other.before.stream()).toList());
  }

  Compared<T> limit(int size) {
    return new Compared<>(now.stream().limit(size).toList(), before.stream().limit(size).toList());
  }

  Stream<T> stream() {
    return Stream.concat(now.stream(), before.stream());
  }

  boolean hasBoth() {
    return !now.isEmpty() && !before.isEmpty();
  }
}
