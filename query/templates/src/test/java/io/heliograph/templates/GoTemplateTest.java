package io.heliograph.templates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Templates expand as they do in Go. */
class GoTemplateTest {

  private static final List<TemplateFunction> FUNCTIONS =
      List.of(
          TemplateFunction.from("list", 0, a -> a.values(0)),
          TemplateFunction.of("lower", 1, a -> a.string(0).toLowerCase(Locale.ROOT)),
          TemplateFunction.of(
              "repeat",
              2,
              a -> new BoundedStringBuilder().repeat(a.text(1), (long) a.value(0)).toString()),
          TemplateFunction.of("match", 2, a -> a.regex(0, a.text(1)).matcher(a.text(1)).find()),
          TemplateFunction.of(
              "time", 0, a -> Instant.ofEpochMilli(1_353_755_652_500L).atZone(ZoneId.of("UTC"))),
          TemplateFunction.of("nanos", 1, a -> Duration.ofNanos((long) a.value(0))),
          TemplateFunction.of("context", 0, Arguments::context),
          TemplateFunction.of(
              "fail",
              0,
              a -> {
                throw new IllegalStateException("no such series");
              }));

  private static final Dialect DIALECT = Dialect.of(FUNCTIONS, Map.of("$host", "host"), false);

  private static final Dialect STRICT = Dialect.of(FUNCTIONS, Map.of(), true);

  /** A map with another one and two series. */
  private static final Map<String, Object> DATA =
      new TreeMap<>(
          Map.of(
              "host",
              "db-1:80",
              "empty",
              "",
              "value",
              1_234_567.5,
              "by",
              new TreeMap<>(Map.of("region", "eu", "zone", "a")),
              "series",
              List.of(series("b", 21), series("a", 11)),
              "none",
              List.of()));

  private static Struct series(String name, double value) {
    return new Struct(new TreeMap<>(Map.of("Name", name, "Value", value)), "");
  }

  private static String expand(String template) {
    return GoTemplate.parse(template, DIALECT).expand(DATA, "context");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      value = {
        "plain {text} => plain {text}",
        "{{ .host }} is {{ .value }} => db-1:80 is 1.2345675e+06",
        "{{ $host }} {{ $.host }} {{ $.by.region }} => db-1:80 db-1:80 eu",
        "{{ .missing }} {{ print .missing }}. {{ .by }} => <no value> <nil>. map[region:eu zone:a]",
        "{{ .series }} {{ list 1 (list \"a\" nil) }} => [{b 21} {a 11}] [1 [a <nil>]]",
        "a {{- 1 -}} b{{- \"c\" }} => a1bc",
        "a {{- /* comment */ -}} b => ab",
        "a {{/* comment */}}b{{ }} => a b",
        "a{{ -1 }} {{- -2 -}} b => a-1-2b",
        "{{ \"}}\" }}{{ `a\\b` }}{{ \"\\u00e4\\\"\" }} => }}a\\bä\"",
        "{{ 1 }} {{ 1.50 }} {{ 0x10 }} {{ 'a' }} {{ true }} {{ nil }} => 1 1.5 16 97 true <no"
            + " value>",
        "{{ 1e3 }} {{ 1e-7 }} {{ .5 }} {{ -3 }} {{ 0b101 }} {{ 0o17 }} {{ 017 }} {{ 1_000 }}"
            + " => 1000 1e-07 0.5 -3 5 15 15 1000",
        "{{ context }} => context"
      })
  void action_isReplacedByItsValue(String template, String text) {
    assertThat(expand(template)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      value = {
        "{{ if gt .value 100.0 }}high{{ else }}low{{ end }} => high",
        "{{ if eq .host \"x\" }}x{{ else if .empty }}y{{ else }}z{{ end }} => z",
        "{{ if .empty }}a{{ else with .host }}{{ . }}{{ else }}b{{ end }} => db-1:80",
        "{{ with .host }}<{{ . }}>{{ end }}{{ with .empty }}-{{ else }}+{{ end }} => <db-1:80>+",
        "{{ with $x := .by.zone }}{{ $x }}{{ . }}{{ end }}{{ with $x := \"\" }}{{ else }}[{{ $x }}]"
            + "{{ end }} => aa[]",
        "{{ range .series }}{{ .Name }}={{ .Value }};{{ end }} => b=21;a=11;",
        "{{ range $i, $s := .series }}{{ $i }}:{{ $s.Name }}{{ $.host }};{{ end }}"
            + " => 0:bdb-1:80;1:adb-1:80;",
        "{{ range .none }}x{{ else }}none{{ end }} => none",
        "{{ range .none }}x{{ else if .host }}y{{ end }}{{ range -1 }}x{{ else }}z{{ end }} => yz",
        "{{ range $k, $v := .by }}{{ $k }}:{{ $v }};{{ end }} => region:eu;zone:a;",
        "{{ range $v := .by }}{{ $v }}{{ break }}{{ end }} => eu",
        "{{ range 5 }}{{ if eq . 1 }}{{ continue }}{{ end }}"
            + "{{ if eq . 3 }}{{ break }}{{ end }}{{ . }}{{ end }} => 02",
        "{{ range 2 }}{{ range 9 }}{{ break }}{{ end }}{{ . }}{{ end }} => 01",
        "{{ $x := 1 }}{{ if true }}{{ $x = 2 }}{{ end }}{{ $x }} => 2",
        "{{ $x := 1 }}{{ if true }}{{ $x := 2 }}{{ end }}{{ $x }}{{ ($y := 3) }}{{ $y }} => 133",
        "{{ $x := 0 }}{{ $i := 0 }}{{ range $i, $x = .series }}{{ end }}{{ $i }}{{ $x.Name }} =>"
            + " 1a",
        "{{ define \"x\" }}{{ .zone }}-{{ $.zone }}{{ end }}{{ template \"x\" .by }} => a-a",
        "{{ template `x` }}{{ define `x` }}{{ . }}{{ end }} => <no value>",
        "{{ block \"y\" .host }}[{{ . }}]{{ end }}{{ template \"y\" 1 }} => [db-1:80][1]"
      })
  void control_choosesAndRepeats(String template, String text) {
    assertThat(expand(template)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      value = {
        "{{ .host | lower | printf \"%s-%s\" \"a\" }} => a-db-1:80",
        "{{ and .empty (fail) }}. {{ or .host (fail) }} => . db-1:80",
        "{{ or .empty \"unknown\" }} {{ and 1 2 }} {{ \"x\" | and 1 }} => unknown 2 x",
        "{{ not true }} {{ ne 1 2 }} {{ le 1 1 }} {{ ge \"b\" \"a\" }} {{ lt 1.5 1.5 }} {{ gt 2 1"
            + " }} => false true true true false true",
        "{{ eq 3 1 2 3 }} {{ eq \"a\" \"b\" }} {{ eq true true }} {{ eq nil 1 }} => true false true"
            + " false",
        "{{ len \"aä\" }} {{ len .series }} {{ len .by }} => 3 2 2",
        "{{ index .by \"zone\" }} {{ (index .series 1).Name }} {{ index .by \"x\" }} {{ index \"a\""
            + " 0 }} => a a <no value> 97",
        "{{ slice \"abcdef\" 1 3 }} {{ slice \"abc\" 1 }} {{ slice (list 1 2 3) 1 }} => bc bc [2"
            + " 3]",
        "{{ print 1 2 \"a\" 3 }} {{ println 1 \"a\" | printf \"%q\" }} => 1 2a3 \"1 a\\n\"",
        "{{ html \"<a b='c'>\" }} {{ js \"'<\" }} {{ urlquery \"a b/*~\" }}"
            + " => &lt;a b=&#39;c&#39;&gt; \\'\\u003C a+b%2F%2A~"
      })
  void function_returnsTheSameAsInGo(String template, String text) {
    assertThat(expand(template)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      value = {
        "\"%.2f%% of %5d, %-4s, %q\" 12.345 42 \"ab\" \"c\" => 12.35% of    42, ab  , \"c\"",
        "\"%05.1f %+d %e %.3g %x\" -2.25 7 1234.5 0.00001234 \"az\""
            + " => -02.2 +7 1.234500e+03 1.23e-05 617a",
        "\"%-6.4s|%5d|%05.1f|%x|%v%%\" \"abcdef\" 42 3.14159 255 true => abcd  |  "
            + " 42|003.1|ff|true%",
        "\"%d %s\" 1.5 => %!d(float64=1.5) %!s(MISSING)",
        "\"%d %s\" \"a\" => %!d(string=a) %!s(MISSING)",
        "\"%s %s %t\" 1.5 nil 1 => %!s(float64=1.5) %!s(<nil>) %!t(int=1)",
        "\"a\" 1 \"b\" => a%!(EXTRA int=1, string=b)",
        "\"a%\" => a%!(NOVERB)",
        "\"[%5t|%-5v|%05d|%+.1f|% d|%-05d|\" true 1 -42 2.0 7 3 => [ true|1    |-0042|+2.0| 7|3   "
            + " |",
        "\"%x %X %#x %o %b %c %q %.3d %#o\" -255 255 255 8 5 97 97 7 8"
            + " => -ff FF 0xff 10 101 a 'a' 007 010",
        "\"|%010.3d|%08q|%05s|%+010d\" -1 \"abc\" \"abc\" 12 => |"
            + "      -001|000\"abc\"|00abc|+000000012",
        "\"%.0f %.0f %.2f %.1f %f\" 0.5 1.5 0.125 -0.01 1.0 => 0 2 0.12 -0.0 1.000000",
        "\"%g %G %.3g %.3g %E %v\" 1e21 1e-7 12345.0 100.0 0.0 1000000.0"
            + " => 1e+21 1E-07 1.23e+04 100 0.000000E+00 1e+06",
        "\"%v %q %03d %s\" .by (list \"a\") (list 1 2) (nanos 90000000000)"
            + " => map[region:eu zone:a] [\"a\"] [001 002] 1m30s",
        "\"[%6.2v|%X|%05s\" \"abc\" \"ä\" \"ab\" => [    ab|C3A4|000ab"
      })
  void printf_writesAsInGo(String arguments, String text) {
    assertThat(expand("{{ printf " + arguments + " }}")).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      value = {
        "time => 2012-11-24 11:14:12.5 +0000 UTC",
        "time.Unix => 1353755652",
        "time.Format \"Mon Jan _2 15:04:05 2006\" => Sat Nov 24 11:14:12 2012",
        "time.Format \"2006-01-02T3:04PM Z07:00 .000\" => 2012-11-24T11:14AM Z .500",
        "time.Format \"05,999999 pm __2 002\" => 12,5 am 329 329",
        "(time.Add (nanos 3600000000000)).Hour => 12",
        "(time.Add (nanos 1)).Sub time => 1ns",
        "time.Before (time.Add (nanos 1)) => true",
        "printf \"%v %v %v %v %v\" time.Month time.Weekday time.Day time.YearDay time.UnixMilli"
            + " => November Saturday 24 329 1353755652500",
        "nanos 5400000000000 => 1h30m0s",
        "nanos 1500000 => 1.5ms",
        "nanos -1500 => -1.5µs",
        "nanos 0 => 0s",
        "(nanos 90000000000).Minutes => 1.5"
      })
  void time_hasTheMethodsOfGo(String expression, String text) {
    assertThat(expand("{{ " + expression + " }}")).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      value = {
        "a {{ .b => 1:8: unexpected end in action",
        "{{ $label.a }} => 1:4: unknown variable '$label'",
        "{{ $x = 1 }} => 1:4: unknown variable '$x'",
        "{{ .quantile * 100 }} => 1:14: unexpected '*'",
        "a\\n{{ nope }} => 2:4: unknown function 'nope'",
        "{{ if true }}x => 1:15: unexpected end in template (expected: {{end}})",
        "{{ if true }}{{ else }}{{ else }}{{ end }} => 1:27: unexpected 'else' in template",
        "{{ if true }}{{ else x }}{{ end }} => 1:22: unexpected 'x' in else",
        "{{ end }} => 1:4: unexpected 'end' in template (expected: a block before it)",
        "{{ break }} => 1:4: break outside of a range",
        "{{ range 1 }}{{ define \"x\" }}{{ continue }} => continue outside of a range",
        "{{ $v := 1 }}{{ define \"x\" }}{{ $v }}{{ end }} => 1:33: unknown variable '$v'",
        "{{ define \"x\" }}{{ end }}{{ define \"x\" }}{{ end }} => template 'x' is defined"
            + " more than once",
        "{{ template x }} => 1:13: unexpected 'x' in action (expected: a template's name in"
            + " quotes)",
        "{{ 1 2 }} => 1:4: '1' with an argument (expected: a function)",
        "{{ 1 | 2 }} => 1:8: '2' with an argument (expected: a function)",
        "{{ \"a\".b }} => 1:7: cannot access field '.b' on a constant",
        "{{ (.a }} => 1:8: unexpected '}}' in parentheses (expected: ')')",
        "{{ .a | }} => 1:9: unexpected '}}' in action (expected: a value)",
        "{{ \"a }} => 1:4: unexpected '\"'",
        "{{ \"\\z\" }} => 1:4: string with an unknown escape",
        "{{ 1x }} => 1:4: invalid number '1x' (expected: a number such as 1.5)",
        "{{ 99999999999999999999 }} => 1:4: invalid number",
        "{{ } }} => 1:4: unexpected '}'",
        "{{ range $a, 1 := .b }} => 1:14: unexpected '1' in range (expected: a variable)"
      })
  void invalidTemplate_isRejectedWithItsPosition(String template, String problem) {
    assertThatThrownBy(() -> GoTemplate.parse(template.replace("\\n", "\n"), DIALECT))
        .isInstanceOf(TemplateException.class)
        .hasMessageContaining(problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      value = {
        "{{ 1 | fail }} => 1:8: arguments of fail: 1 (expected: 0)",
        "{{ lower }} => 1:4: arguments of lower: 0 (expected: 1)",
        "{{ slice 1 2 3 4 }} => 1:4: arguments of slice: 4 (expected: 1 to 3)",
        "{{ .a | .b }} => 1:9: '.b' with an argument (expected: a function)",
        "{{ .a .b }} => 1:4: '.a' with an argument (expected: a function)"
      })
  void errorThatGoFindsAtRuntime_isRejectedAtOnceIfTheDialectRequiresIt(
      String template, String problem) {
    assertThatThrownBy(() -> GoTemplate.parse(template, STRICT)).hasMessage(problem);
    assertThatThrownBy(() -> expand(template)).hasMessage(problem);
    assertThat(expand("{{ if .empty }}" + template + "{{ end }}")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      value = {
        "a {{ lower (fail) }} => 1:13: fail: no such series",
        "{{ range .series }}{{ .Foo }}{{ end }} => 1:23: Foo: no field or method Foo in type"
            + " struct",
        "{{ .host.a }} => 1:9: a: no field or method a in type string",
        "{{ gt .value 1 }} => gt: incompatible types for comparison: float64 and int",
        "{{ eq 1 \"1\" }} => eq: incompatible types for comparison: int and string",
        "{{ lt true false }} => lt: incompatible types",
        "{{ eq .by .by }} => eq: incompatible types",
        "{{ template \"x\" }} => template 'x' is not defined",
        "{{ index .series 2 }} => index 2 (expected: 0 to 1)",
        "{{ slice \"abc\" 2 1 }} => index 2 (expected: 0 to 1)",
        "{{ len 1 }} => len of type int",
        "{{ lower 1 }} => lower: int (expected: a string)",
        "{{ range .host }}{{ end }} => range can't iterate over string"
      })
  void evaluationError_isReportedWithItsPosition(String template, String problem) {
    assertThatThrownBy(() -> expand(template))
        .isInstanceOf(TemplateException.class)
        .hasMessageContaining(problem);
  }

  /** No template can use unbounded time, memory or stack, and the error names the limit. */
  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '~',
      value = {
        "{{ range 1000000000 }}{{ range 1000000000 }}{{ end }}{{ end }} => template: more than"
            + " 1000000 steps",
        "{{ range 1000 }}{{ range 1000 }}{{ range 1000 }}{{ end }}{{ end }}{{ end }} => steps",
        "{{ $a := repeat 1000000 \"a\" }}{{ range 1000 }}{{ $b := lower $a }}{{ end }} => steps",
        "{{ $a := list (repeat 1000000 \"a\") }}{{ range 1000 }}{{ $b := match \"b\" $a }}{{ end }}"
            + " => steps",
        "{{ match (repeat 10000 \"a?\") (repeat 1000000 \"a\") }} => steps",
        "{{ range 1000000 }}abcdef{{ end }} => template output is longer than 1048576 characters",
        "{{ repeat 1000000000 \"ab\" }} => template output is longer",
        "{{ repeat 9223372036854775807 \"ab\" }} => template output is longer",
        "{{ printf \"%999999999d\" 1 }} => width",
        "{{ printf \"%999999d%999999d\" 1 2 }} => template output is longer",
        "{{ $a := list 1 }}{{ range 99 }}{{ $a = list $a $a }}{{ end }}{{ $a }} => template output is longer",
        "{{ $a := 1 }}{{ range 999 }}{{ $a = list $a }}{{ end }}{{ $a }} => more than 500 nested lists",
        "{{ define \"x\" }}{{ template \"x\" }}{{ end }}{{ template \"x\" }} => template: more than"
            + " 500 nested blocks and values"
      })
  void template_overItsBudget_isReported(String template, String limit) {
    GoTemplate parsed = GoTemplate.parse(template, DIALECT);
    assertThatThrownBy(() -> parsed.expand(DATA, ""))
        .isInstanceOf(TemplateException.class)
        .hasMessageContaining(limit);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"(", "{{if 1}}", "1|not", ".a", "not not", "{{if 1}}{{else if 1}}", "\"a\""})
  void nesting_isBounded(String part) {
    for (String template : List.of("{{" + part.repeat(5_000), "{{" + part.repeat(5_000) + "}}")) {
      assertThatThrownBy(() -> expand(template)).isInstanceOf(TemplateException.class);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      value = {
        "{{.a}}{{if .b}}{{$.c | lower}}{{end}} => [a, b, c]",
        "{{with .a}}{{.}}{{.x}}{{$.b}}{{end}}{{range $k, $v := .c}}{{.}}{{$v.d}}{{end}} => [a, b,"
            + " c]",
        "{{template \"x\" .a.b}}{{define \"x\"}}{{.}}{{$}}{{.c}}{{end}} => [a]"
      })
  void members_thatAreRead_areKnown(String template, String members) {
    assertThat(GoTemplate.parse(template, STRICT).members())
        .hasValueSatisfying(read -> assertThat(new TreeSet<>(read)).hasToString(members));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{{range $k, $v := .}}{{$k}}{{end}}",
        "{{with .a}}{{$}}{{end}}",
        "{{index . \"a\"}}",
        "{{template \"x\" .}}"
      })
  void members_areUnknown_ifTheDataIsPassedOn(String template) {
    assertThat(GoTemplate.parse(template, STRICT).members()).isEmpty();
  }

  @Test
  void variables_ofTheDialect_countAsRead() {
    assertThat(GoTemplate.parse("{{ $host }}", DIALECT).members().orElseThrow())
        .containsOnly("host");
  }
}
