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
import org.clusterwright.apply.review.ChangedCibPasswords.Parameter;
import org.clusterwright.apply.review.ChangedCibPasswords.Past;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.WrittenPasswords;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.Review.Undone;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.text.DataLines;

/**
 * Finds the files that a plan gives another password or key. The journal has no such value, so only the nodes' backups
 * can tell that an old copy of the design or of the secrets would bring one back.
 */
final class ChangedPasswords {
	/** A shorter one may be any word of a file. */
	private static final int SHORTEST = 4;
	private static final String CIB = "the CIB";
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

	/**
	 * @param isLastOwn whether the user made the last apply
	 * @param isEdited  whether the design differs from the applied one in more than its passwords
	 */
	List<Undone> undone(Shells shells, boolean isLastOwn, boolean isEdited) throws IOException {
		String lastApply = Scripts.STATE
				+ "/journal/%06d".formatted(draft.state().lastEntry().map(JournalEntry::number).orElse(0));
		// Only what their own last apply has replaced can users be taken to bring back on purpose.
		boolean mayBeOwn = isLastOwn && !isEdited;
		Undone.Kind other = isLastOwn ? Undone.Kind.OLD_COPY : Undone.Kind.APPLY;
		Map<String, Undone> undone = new LinkedHashMap<>();
		for (FileChange file : newValues.keySet()) {
			String place = file.kind() == FileKind.CIB ? CIB : file.path();
			String old = needsConsent(undone.get(place)) ? "" : oldVersions(shells, file, List.of());
			List<String> back = newValues.get(file).stream().filter(value -> holds(old, value)).toList();
			if (!back.isEmpty()) {
				String replaced = mayBeOwn ? oldVersions(shells, file, List.of(lastApply)) : "";
				boolean isOwn = back.stream().allMatch(value -> holds(replaced, value));
				undone.put(place, undoing(isOwn ? Undone.Kind.OWN_APPLY : other, place));
			}
		}
		// The copy of the CIB has already told of the passwords that the design writes out.
		boolean isTold = needsConsent(undone.get(CIB));
		for (Parameter parameter : isTold ? List.<Parameter>of() : ChangedCibPasswords.of(draft)) {
			Past past = ChangedCibPasswords.pastOf(parameter, shells, draft.currentMembers(), lastApply);
			if (past != Past.NEW) {
				undone.put(parameter.toString(), undoing(
						mayBeOwn && past == Past.JUST_REPLACED ? Undone.Kind.OWN_APPLY : other, parameter.toString()));
			}
		}
		return List.copyOf(undone.values());
	}

	private static boolean needsConsent(Undone work) {
		return work != null && work.kind() != Undone.Kind.OWN_APPLY;
	}

	private static Undone undoing(Undone.Kind kind, String place) {
		return new Undone(kind, "a change of a password or key", "", "",
				List.of(place + " gets one that it had before"));
	}

	/** One password may begin as another does. */
	static boolean holds(String text, String value) {
		return Pattern.compile(Pattern.quote(value) + "(?![^" + BORDERS + "])").matcher(text).find();
	}

	/** @param apply the directory of the only apply that counts; empty if all do */
	private String oldVersions(Shells shells, FileChange file, List<String> apply) throws IOException {
		NodeShell.Result result = shells.query(file.node(), DataLines.text(ChangedPasswords.class, "old-versions.sh")
				+ "old_versions " + Scripts.words(List.of(draft.design().name(), file.path())) + " "
				+ Scripts.words(apply));
		if (!result.isOk()) {
			throw new Refusal(RefusalCode.UNSEEN, "the backups on " + file.node() + " cannot be read, so it is not "
					+ "known whether this brings back an old password: " + result.errors().strip());
		}
		return result.output();
	}
}
