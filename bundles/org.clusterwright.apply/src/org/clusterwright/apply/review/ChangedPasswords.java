package org.clusterwright.apply.review;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.state.WrittenPasswords;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.Review.Undone;
import org.clusterwright.model.effective.Secrets;

/**
 * Finds the files that a plan gives another password or key. The journal has no such value, so only the nodes' backups
 * can tell that an old copy of the design or of the secrets would bring one back.
 */
final class ChangedPasswords {
	/** A shorter one may be any word of a file. */
	private static final int SHORTEST = 4;
	private static final String BORDERS = "\\s\"'=:;,@<>()&/|}\\]\\\\";

	private final Draft draft;
	private final Map<FileChange, List<String>> newValues = new LinkedHashMap<>();

	ChangedPasswords(Draft draft) {
		this.draft = draft;
		List<String> members = draft.currentMembers();
		List<FileChange> files = draft.files(
				file -> members.contains(file.node()) && file.before().isPresent() && !file.isRemoved());
		List<String> written = files.isEmpty() ? List.of() : new WrittenPasswords(draft.design().parsed()).values();
		for (FileChange file : files) {
			String next = file.after().orElseThrow();
			List<String> values = new ArrayList<>(written.stream().filter(next::contains).toList());
			if (file.hasNewSecret()) {
				Secrets.namesIn(next).forEach(name -> draft.givenSecrets().value(name).ifPresent(values::add));
			}
			String now = draft.node(file.node()).file(file.path()).orElse("");
			values.removeIf(value -> value.length() < SHORTEST || holds(now, value));
			if (!values.isEmpty()) {
				newValues.put(file, values);
			}
		}
	}

	/** The CIB is left out, since its own comparison names each value that changes. */
	List<String> changes() {
		return newValues.keySet().stream().filter(file -> file.kind() != FileKind.CIB)
				.map(file -> file.path() + ": another password or key").distinct().toList();
	}

	List<Undone> undone(Shells shells, Undone.Kind kind) throws IOException {
		Map<String, Undone> undone = new LinkedHashMap<>();
		for (FileChange file : newValues.keySet()) {
			String old = undone.containsKey(file.path()) ? "" : oldVersions(shells, file);
			if (newValues.get(file).stream().anyMatch(value -> holds(old, value))) {
				undone.put(file.path(), new Undone(kind, "a change of a password or key", "", "", List.of(
						(file.kind() == FileKind.CIB ? "the CIB" : file.path()) + " gets one that it had before")));
			}
		}
		return List.copyOf(undone.values());
	}

	/** One password may begin as another does. */
	private static boolean holds(String text, String value) {
		return Pattern.compile(Pattern.quote(value) + "(?![^" + BORDERS + "])").matcher(text).find();
	}

	private String oldVersions(Shells shells, FileChange file) throws IOException {
		NodeShell.Result result = shells.query(file.node(), Scripts.resource(ChangedPasswords.class, "old-versions.sh")
				+ "old_versions " + Scripts.words(List.of(draft.design().name(), file.path())));
		if (!result.isOk()) {
			throw new Refusal(RefusalCode.UNSEEN, "the backups on " + file.node() + " cannot be read, so it is not "
					+ "known whether this brings back an old password: " + result.errors().strip());
		}
		return result.output();
	}
}
