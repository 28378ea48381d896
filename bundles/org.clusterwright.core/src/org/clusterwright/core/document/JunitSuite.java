package org.clusterwright.core.document;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.text.XmlEscape;

/**
 * Tests as JUnit XML. It keeps to what both Ant's schema and that of Jenkins' xUnit plugin allow, so the evidence is in
 * the output of the suite, not of each test.
 */
public record JunitSuite(String suite, Instant begun, Duration took, Map<String, String> properties, List<Case> cases,
		String output) {
	private static final DateTimeFormatter TIMESTAMP = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss", Locale.ROOT)
			.withZone(ZoneOffset.UTC);

	/** Each but the first is named after its element. */
	public enum Outcome {
		PASSED, FAILURE, ERROR, SKIPPED
	}

	public record Case(String name, long millis, Outcome outcome, String type, String message, String detail) {
	}

	public String xml() {
		StringBuilder xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n");
		xml.append("  <testsuite").append(attribute("name", suite)).append(attribute("package", "clusterwright"))
				.append(attribute("id", 0)).append(attribute("tests", cases.size()))
				.append(attribute("failures", count(cases, Outcome.FAILURE)))
				.append(attribute("errors", count(cases, Outcome.ERROR)))
				.append(attribute("skipped", count(cases, Outcome.SKIPPED)))
				.append(attribute("time", seconds(took.toMillis())))
				.append(attribute("timestamp", TIMESTAMP.format(begun))).append(attribute("hostname", "localhost"))
				.append(">\n    <properties>\n");
		new TreeMap<>(properties).forEach((name, value) -> xml.append("      <property").append(attribute("name", name))
				.append(attribute("value", value)).append("/>\n"));
		xml.append("    </properties>\n");
		cases.forEach(one -> write(one, suite, xml));
		return xml.append("    <system-out>").append(XmlEscape.TEXT.escape(visible(output)))
				.append("</system-out>\n    <system-err/>\n  </testsuite>\n</testsuites>\n").toString();
	}

	private static void write(Case one, String suite, StringBuilder xml) {
		xml.append("    <testcase").append(attribute("name", one.name())).append(attribute("classname", suite))
				.append(attribute("time", seconds(one.millis())));
		if (one.outcome() == Outcome.PASSED) {
			xml.append("/>\n");
			return;
		}
		String element = one.outcome().name().toLowerCase(Locale.ROOT);
		xml.append(">\n      <").append(element).append(one.type().isEmpty() ? "" : attribute("type", one.type()))
				.append(attribute("message", one.message().strip())).append('>')
				.append(XmlEscape.TEXT.escape(visible(one.detail()))).append("</").append(element)
				.append(">\n    </testcase>\n");
	}

	private static long count(List<Case> cases, Outcome outcome) {
		return cases.stream().filter(one -> one.outcome() == outcome).count();
	}

	private static String seconds(long millis) {
		return String.format(Locale.ROOT, "%.3f", Math.max(0, millis) / 1000.0);
	}

	private static String attribute(String name, Object value) {
		return " " + name + "=\"" + XmlEscape.ATTRIBUTE.escape(visible(value.toString())) + "\"";
	}

	/** Logs may have control characters, which XML cannot hold. */
	private static String visible(String text) {
		return text.lines().map(VisibleText::of).collect(Collectors.joining("\n"));
	}
}
