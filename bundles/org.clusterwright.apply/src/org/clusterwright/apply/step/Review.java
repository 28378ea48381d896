package org.clusterwright.apply.step;

import java.util.List;

import org.clusterwright.model.text.Identified;

/**
 * What a colleague needs to know of a plan beside its steps. It holds no passwords.
 *
 * @param changes     against what the cluster has, in the design's words, with old and new values
 * @param isProtected whether deleting a service, and undoing another's change, each need consent
 */
public record Review(List<String> changes, List<Undone> undone, boolean isProtected, boolean isRollback) {
	public static final Review NONE = new Review(List.of(), List.of(), false, false);

	/**
	 * Earlier work that a plan takes back.
	 *
	 * @param what    completes "Undoes", with who and when
	 * @param who     empty if nothing records it
	 * @param when    as the nodes have recorded it; or empty
	 * @param changes those of the plan that undo it
	 */
	public record Undone(Kind kind, String what, String who, String when, List<String> changes) {
		public enum Kind implements Identified {
			/** A hand edit of the CIB. Who and when are those of its last write. */
			CIB,
			FILE,
			APPLY,
			/** An apply by the same user, from the same file, which that user is taking back. */
			OWN_APPLY,
			/** Such an apply, where an older copy seems to have taken the file's place. */
			OLD_COPY,
			/** The CIB is newer than an imported design, and nothing says in what. */
			UNKNOWN;

		}

		/** Without its changes, and without a period. */
		public String heading() {
			return (kind == Kind.UNKNOWN ? "May undo " : "Undoes ") + what;
		}

		public String sentence() {
			return heading() + (changes.isEmpty() ? "" : ": " + String.join("; ", changes)) + ".";
		}
	}

	/** Whether it undoes, or may undo, work that the user may not have in mind. */
	public boolean undoesUnseenWork() {
		return undone.stream().anyMatch(work -> work.kind() != Undone.Kind.OWN_APPLY);
	}

	/** For the closing sentence; empty if it undoes no such work. */
	public List<String> phrases() {
		if (undoes(Undone.Kind.CIB) || undoes(Undone.Kind.FILE) || undoes(Undone.Kind.APPLY)) {
			return List.of("undoes another's change");
		}
		if (undoes(Undone.Kind.OLD_COPY)) {
			return List.of("undoes newer work");
		}
		return undoes(Undone.Kind.UNKNOWN) ? List.of("may undo another's change") : List.of();
	}

	private boolean undoes(Undone.Kind kind) {
		return undone.stream().anyMatch(work -> work.kind() == kind);
	}
}
