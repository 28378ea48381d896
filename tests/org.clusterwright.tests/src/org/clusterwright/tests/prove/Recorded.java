package org.clusterwright.tests.prove;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.practice.Event;
import org.clusterwright.practice.PracticeException;
import org.clusterwright.prove.Attempts;
import org.clusterwright.prove.Basis;
import org.clusterwright.prove.Recording;
import org.clusterwright.prove.Subject;
import org.clusterwright.prove.TestResult;
import org.clusterwright.tests.Designs;

import com.google.gson.Gson;

/** A test as it ran on a practice cluster. testdata/prove/recorded has what {@code prove --logs} wrote, with the logs cut down to the cluster's own lines. */
record Recorded(Subject subject, PlannedTest test, Recording recording) {
	private static final Map<String, Subject> SUBJECTS = new HashMap<>();

	static Recorded of(String design, String number) throws PracticeException {
		if (!SUBJECTS.containsKey(design)) {
			SUBJECTS.put(design, Subject.of(Designs.LANGUAGE.parse(Designs.read("testdata/prove/" + design + ".cluster")), Designs.LANGUAGE));
		}
		String directory = "testdata/prove/recorded/" + design + "-" + number + "/";
		Recording read = new Gson().fromJson(Designs.read(directory + "recording.json"), Recording.class);
		Map<String, List<String>> logs = new LinkedHashMap<>();
		read.before().running().forEach(node -> logs.put(node, Designs.read(directory + node + ".log").lines().toList()));
		return new Recorded(SUBJECTS.get(design), null, read).with(read.journal(), logs, 0).as(number);
	}

	/** The same recording, judged as another test. */
	Recorded as(String number) {
		return new Recorded(subject, subject.tests().stream().filter(t -> t.number().equals(number)).findFirst().orElseThrow(), recording);
	}

	Recorded without(Predicate<Event> events) {
		return with(recording.journal().stream().filter(events.negate()).toList(), recording.logs(), recording.stall());
	}

	Recorded and(Event event) {
		return with(Stream.concat(recording.journal().stream(), Stream.of(event)).toList(), recording.logs(), recording.stall());
	}

	Recorded logging(UnaryOperator<String> change) {
		Map<String, List<String>> logs = new LinkedHashMap<>();
		recording.logs().forEach((node, lines) -> logs.put(node, lines.stream().map(change).toList()));
		return with(recording.journal(), logs, recording.stall());
	}

	Recorded stalled(long millis) {
		return with(recording.journal(), recording.logs(), millis);
	}

	Recorded answeringIn(long millis) {
		return new Recorded(subject, test, new Recording(recording.begun(), recording.ended(), recording.before(), recording.after(), recording.journal(), recording.logs(), 0, millis, List.of(), List.of()));
	}

	private Recorded with(List<Event> journal, Map<String, List<String>> logs, long stall) {
		return new Recorded(subject, test, new Recording(recording.begun(), recording.ended(), recording.before(), recording.after(), journal, logs, stall, 0, List.of(), List.of()));
	}

	/** With every attempt going like this one. */
	TestResult result() {
		return after(this, this, this, this);
	}

	/** Of as many of these attempts as are needed. */
	static TestResult after(Recorded... all) {
		Recorded first = all[0];
		Attempts attempts = new Attempts(first.subject, first.test.exercise());
		for (int i = 0; attempts.needsAnother(); i++) {
			attempts.add(all[i].recording);
		}
		return TestResult.of(first.subject, first.test, Basis.of(first.test.exercise(), first.subject), attempts);
	}
}
