package io.heliograph.logql.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.templates.TemplateException;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LineTemplateTest {

  /** A line at 2023-11-14 22:13:20.5 UTC. */
  private static final TemplateData DATA =
      new TemplateData() {
        private final Map<String, String> labels =
            new TreeMap<>(
                Map.of(
                    "path", "/a b/c",
                    "err", "ErrTimeout: no",
                    "queries", "[{\"query\": \"x\", \"n\": 55}, {\"query\": \"y\"}]"));

        @Override
        public String label(String name) {
          return labels.getOrDefault(name, "");
        }

        @Override
        public Map<String, String> labels() {
          return labels;
        }

        @Override
        public String line() {
          return "The Line";
        }

        @Override
        public long unixNanos() {
          return 1_700_000_000_500_000_000L;
        }

        @Override
        public Instant now() {
          return Instant.ofEpochSecond(1_600_000_000);
        }
      };

  private static String write(String template) {
    return LineTemplate.parse(template).apply(DATA);
  }

  /** The examples from Loki's documentation, and related cases. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '\u0001',
      value = {
        "a {{ .path | replace \" \" \"_\" | trunc 5 | upper }} → a /A_B/",
        "{{.missing}}|{{ . }} → |map[err:ErrTimeout: no path:/a b/c queries:[{\"query\": \"x\","
            + " \"n\": 55}, {\"query\": \"y\"}]]",
        "{{ if and (contains \"he\" \"hello\") (contains \"llo\" \"hello\") }}yes{{end}} → yes",
        "{{ if contains \"X\" .err }}1{{else if contains \"he\" \"hello\"}}2{{else}}3{{end}} → 2",
        "{{ if hasSuffix \"Timeout\" .err }}1{{ else }}{{ if hasPrefix \"Err\" .err"
            + " }}2{{end}}{{end}} → 2",
        "{{ __line__ | lower }} → the line",
        "{{ regexReplaceAll \"(a*)bc\" \"xaabcbc\" \"${1}a-$1b\" }} → xaaa-a-",
        "{{ regexReplaceAllLiteral \"(T)\" __line__ \"$1\" }} → $1he Line",
        "{{ regexReplaceAll \"a*\" \"baac\" \"x\" }} → xbxcx",
        "{{ title \"hello wo_rld\"}} → Hello Wo_rld",
        "{{ trunc 5 \"hello world\"}}{{ trunc -5 \"hello world\"}} → helloworld",
        "{{ substr 0 5 \"hello world\"}}{{ substr 6 11 \"hello world\"}}{{ substr 6 -1 \"hello"
            + " world\"}} → helloworldworld",
        "{{ replace \"hello\" \"world\" \"hello hello\" }} → world world",
        "{{ Replace \"a.b.c\" \".\" \"\" 1 }}{{ Replace \"a.b.c\" \".\" \"\" -1 }} → ab.cabc",
        "{{ trim \"  a \" }}{{ trimAll \"$\" \"$5.00$\" }}{{ trimSuffix \"-\" \"b-\" }}{{"
            + " trimPrefix \"-\" \"-c\" }} → a5.00bc",
        "{{ TrimLeft \"xxa\" \"x\" }}{{ TrimRight \"bxx\" \"x\" }}{{ Trim \"xcx\" \"x\" }}{{"
            + " ToUpper \"d\" }} → abcD",
        "[{{ alignLeft 5 \"hello world\"}}{{ alignLeft 5 \"hi\"}}{{ alignRight 5 \"hello"
            + " world\"}}{{ alignRight 5 \"hi\"}}] → [hellohi   world   hi]",
        "{{ indent 2 \"a\\nb\" | printf \"%q\" }}{{ nindent 1 \"a\" | printf \"%q\" }} → \"  a\\n"
            + "  b\"\"\\n"
            + " a\"",
        "{{ repeat 3 \"hello\" }} → hellohellohello",
        "{{ if eq \"ErrTimeout\" \"a\" \"ErrTimeout\" }}1{{end}}{{ if ne \"a\" \"b\" }}2{{end}}{{"
            + " if lt 1 2 }}3{{end}} → 123",
        "{{ add 3 2 5 }} {{ sub 5 2 }} {{ mul 5 2 3}} {{ div 10 2}} {{ mod 10 3}} → 10 3 30 5 1",
        "{{ addf 3.5 2 5 }} {{ subf  5.5 2 1.5 }} {{ mulf 5.5 2 2.5 }} {{ divf 10 2 4}} → 10.5 2"
            + " 27.5 1.25",
        "{{ max 1 2 3 }} {{ min 1 2 3 }} {{ maxf 1 2.5 3 }} {{ minf 1.5 2 3 }} → 3 1 3 1.5",
        "{{ ceil 123.001 }} {{ floor 123.9999 }} → 124 123",
        "{{ round 123.555555 3 }} {{ round 123.88571428571 5 .2 }} {{ round -1.5 0 }} → 123.556"
            + " 123.88572 -2",
        "{{ \"3\" | int }} {{ \"3.5\" | float64 }} {{ mulf 1000 1000 }} → 3 3.5 1e+06",
        "{{ range $q := fromJson .queries }}{{ $q.query }}={{ $q.n }};{{ end }} → x=55;y=<no"
            + " value>;",
        "{{ range $i, $q := fromJson .queries }}{{ $i }}{{ .query }}{{ $.path }}{{ end }} → 0x/a"
            + " b/c1y/a b/c",
        "{{ range fromJson \"[]\" }}a{{ else }}none{{ end }}{{ fromJson \"oops\" }} → none",
        "{{ with .err }}{{ . | trunc 3 }}{{ end }}{{ with .missing }}a{{ else }}b{{ end }} → Errb",
        "{{ $x := \"a\" }}{{ if true }}{{ $x = \"b\" }}{{ end }}{{ $x }} → b",
        "{{ index (fromJson .queries) 1 \"query\" }}{{ len \"abc\" }} → y3",
        "{{ now }} → 2020-09-13 12:26:40 +0000 UTC",
        "{{ toDate \"2006-01-02\" \"2021-11-02\" | unixEpoch }} → 1635811200",
        "{{ \"2021-11-02T10:00:00.5Z\" | toDateInZone \"2006-01-02T15:04:05.999999999Z\""
            + " \"Europe/Berlin\" | unixEpochMillis }} → 1635843600500",
        "{{ __timestamp__ | date \"2006-01-02T15:04:05.00Z-07:00\" }} →"
            + " 2023-11-14T22:13:20.50Z+00:00",
        "{{ date \"Mon Jan _2 3:04PM 06 MST .999\" __timestamp__ }} → Tue Nov 14 10:13PM 23 UTC .5",
        "{{ __timestamp__ | unixEpochNanos }} → 1700000000500000000",
        "{{ date \"2006-01-02\" (unixToTime \"1679577215\") }} {{ unixToTime \"1679577215123\" |"
            + " unixEpochMillis }} → 2023-03-23 1679577215123",
        "{{ default \"-\" \"\" }}{{ default \"-\" \"foo\" }} → -foo",
        "{{ count \"a|b\" \"abab\" }} {{ count \"o\" \"foo\" }} → 4 2",
        "{{ urlencode \"a b&*~\" }} {{ urldecode \"a+b%26\" }} → a+b%26%2A~ a b&",
        "{{ b64enc \"foo\" }} {{ b64dec \"Zm9v\" }} → Zm9v foo",
        "{{ bytes \"5MB\" }} {{ duration \"1m30s\" }} {{ duration_seconds \"1500ms\" }} → 5000000"
            + " 90 1.5",
        "[{{ printf \"%-6.4s|%5d|%05.1f|%x|%v%%\" \"abcdef\" 42 3.14159 255 true }}] → [abcd  |  "
            + " 42|003.1|ff|true%]",
        "{{ printf \"%d %s\" \"a\" }} → %!d(string=a) %!s(MISSING)",
        "a {{- \"b\" -}} c{{/* no */}}d {{- /* no */ -}} e → abcde",
        "{{ \"}}\" }}{{ `a\\b` }} → }}a\\b",
      })
  void template_writesText(String template, String expected) {
    assertThat(write(template)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '\u0001',
      value = {
        "a {{ .b → 1:8: unexpected end in action (expected: '}}')",
        "{{ foo }} → 1:4: unknown function 'foo'",
        "{{ lower }} → 1:4: arguments of lower: 0 (expected: 1)",
        "{{ if .a }} → 1:12: unexpected end in template (expected: {{end}})",
        "{{ end }} → 1:4: unexpected 'end' in template (expected: a block before it)",
        "{{ .a | .b }} → 1:9: '.b' with an argument (expected: a function)",
        "{{ (.a }} → 1:8: unexpected '}}' in parentheses (expected: ')')",
        "{{ .a .b }} → 1:4: '.a' with an argument (expected: a function)",
        "{{ \"a }} → 1:4: unexpected '\"' in action",
        "{{ 1x }} → 1:4: invalid number '1x' (expected: a number such as 1.5)",
        "{{ } }} → 1:4: unexpected '}' in action",
      })
  void error_hasItsCauseAndPosition(String template, String problem) {
    assertThatThrownBy(() -> LineTemplate.parse(template))
        .isInstanceOf(TemplateException.class)
        .hasMessage(problem);
  }

  /** No template can use unbounded memory or time for a line. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{{ repeat 1000000000 \"a\" }}",
        "{{ $a := repeat 1000000 \"a\" }}{{ replace \"a\" $a $a }}",
        "{{ $a := repeat 1000000 \"a\" }}{{ regexReplaceAll \"a\" $a $a }}",
        "{{ printf \"%999999999d\" 1 }}",
        "{{ alignLeft 999999999 \"\" }}",
        "{{ regexReplaceAll \"(a{1000}){1000}\" \"a\" \"b\" }}",
        "{{ range fromJson (printf \"[%s0]\" (repeat 1000 \"0,\")) }}"
            + "{{ regexReplaceAll \"(a{1000}){19}\" \"a\" \"b\" }}{{ end }}",
        "{{ div 1 0 }}",
        "{{ b64dec \"?\" }}",
        "{{ toDate \"2006\" \"x\" }}",
        "{{ eq 1 \"1\" }}",
        "{{ $a := fromJson (printf \"[%s0]\" (repeat 1000 \"0,\")) }}{{range $a}}{{range"
            + " $a}}{{range $a}}{{end}}{{end}}{{end}}",
      })
  void templateFailure_isReported(String template) {
    LineTemplate parsed = LineTemplate.parse(template);
    assertThatThrownBy(() -> parsed.apply(DATA)).isInstanceOf(TemplateException.class);
  }

  @Test
  void nesting_isBounded() {
    assertThatThrownBy(() -> LineTemplate.parse("{{" + "(".repeat(100_000)))
        .isInstanceOf(TemplateException.class);
    assertThatThrownBy(() -> LineTemplate.parse("{{if 1}}".repeat(10_000)))
        .hasMessageContaining("more than 100");
  }

  @Test
  void labels_thatAreRead_areKnown() {
    assertThat(LineTemplate.parse("{{.a}}{{if .b}}{{$.c | lower}}{{end}}").labels())
        .hasValueSatisfying(names -> assertThat(names).containsExactlyInAnyOrder("a", "b", "c"));
    assertThat(LineTemplate.parse("{{range $k, $v := .}}{{$k}}{{end}}").labels()).isEmpty();
  }
}
