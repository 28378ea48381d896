package org.clusterwright.apply.storage;

import java.util.List;
import java.util.Locale;

import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.model.stack.PafDatabase;
import org.clusterwright.model.text.VisibleText;

/** What one node has of a database under PAF, as paf-survey.sh prints it. */
record PafCopy(String node, List<String> lines) {
	enum Role {
		NONE, PRIMARY, STANDBY
	}

	/** What users have created, from the least to the most. */
	enum Content {
		NONE, OBJECTS, TABLES
	}

	/** Who has set up replication. */
	enum Setup {
		NONE, SCRIPT, HAND
	}

	static String heading(PafDatabase database) {
		return "paf " + database.primitive().id();
	}

	/** Never absent: a node without a database says so. */
	static Fact<PafCopy> of(SurveyedNode node, PafDatabase database) {
		Fact<String> answer = node.answer(heading(database));
		if (answer.isUnknown()) {
			return new Fact.Unknown<>(answer.whyUnknown().orElseThrow());
		}
		PafCopy copy = new PafCopy(node.name(), answer.ifKnown().orElse("").lines().map(VisibleText::of).toList());
		if (!copy.value("unknown").isEmpty()) {
			return new Fact.Unknown<>("on " + node.name() + ", " + copy.value("unknown"));
		}
		return copy.isWhole() ? new Fact.Known<>(copy)
				: Sections.unknown(node.name(), heading(database), "the answer cannot be read");
	}

	private boolean isWhole() {
		if (!lines.contains("end") || !value("content").matches("none|objects|tables")
				|| !value("setup").matches("none|script|hand") || !value("role").matches("none|primary|standby")) {
			return false;
		}
		return role() == Role.NONE || !identifier().isEmpty() && !position().isEmpty() && !value("running").isEmpty();
	}

	private List<String> values(String key) {
		return lines.stream().filter(line -> line.startsWith(key + " ")).map(line -> line.substring(key.length() + 1))
				.toList();
	}

	private String value(String key) {
		return String.join(", ", values(key));
	}

	Role role() {
		return Role.valueOf(value("role").toUpperCase(Locale.ROOT));
	}

	Content content() {
		return Content.valueOf(value("content").toUpperCase(Locale.ROOT));
	}

	Setup setup() {
		return Setup.valueOf(value("setup").toUpperCase(Locale.ROOT));
	}

	/** All copies of a database have the same. */
	String identifier() {
		return value("identifier");
	}

	/** The timeline and the last checkpoint, in a form that sorts as text. */
	String position() {
		return value("position");
	}

	/** A server that an interrupted run has left does not count. */
	boolean isRunning() {
		return value("running").equals("yes");
	}

	List<String> tablespaces() {
		return values("tablespace");
	}

	/** Empty unless pg_wal is a link. */
	String walDirectory() {
		return value("wal");
	}

	String listenAddresses() {
		return value("listens");
	}

	/** As NAME=VALUE, the settings of which a standby needs as much as its primary. */
	List<String> limits() {
		return values("limit");
	}

	List<String> whyNotSource() {
		return sentences("no-source");
	}

	List<String> whyNotTarget() {
		return sentences("no-target");
	}

	private List<String> sentences(String key) {
		return values(key).stream().map(clause -> "On " + node + ", " + clause + ".").toList();
	}

	/** A clause. */
	String description() {
		if (role() == Role.NONE) {
			return node + " has no database";
		}
		return node + " has a " + value("role") + (content() == Content.TABLES ? " with" : " without")
				+ " tables (system identifier " + identifier() + ", position " + position() + ")";
	}
}
