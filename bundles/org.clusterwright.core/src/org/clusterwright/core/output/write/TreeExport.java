package org.clusterwright.core.output.write;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.clusterwright.core.output.plan.Plan;
import org.eclipse.core.runtime.IProgressMonitor;

/** Writes a plan into a directory with the values of secrets in place; what the desktop's "Generate" does. */
public final class TreeExport {
	private TreeExport() {
	}

	public sealed interface Result {
		/** {@code missing} are secrets without a value; the files that need them lie in {@link SecretInsertion#WAITING}. */
		record Written(TreeUpdate.Changes changes, Set<String> missing) implements Result {
			public Written {
				Objects.requireNonNull(changes);
				missing = new TreeSet<>(missing);
			}
		}

		/** Nothing was written; {@code reason} says why, for the user. */
		record Refused(String reason) implements Result {
		}
	}

	/** What {@link #write} would do now. */
	public static TreeUpdate compare(Plan plan, Path directory, TreeRequest.Edited edited, SecretSource secrets) throws IOException {
		return TreeWriter.compare(request(plan, directory, edited, SecretInsertion.into(plan, secrets)));
	}

	/**
	 * @throws IOException when the disk does not play along; the directory is then as it was
	 * @throws org.eclipse.core.runtime.OperationCanceledException when cancelled; the directory is then as it was
	 */
	public static Result write(Plan plan, Path directory, TreeRequest.Edited edited, SecretSource secrets, IProgressMonitor monitor) throws IOException {
		SecretInsertion filled = SecretInsertion.into(plan, secrets);
		List<SecretInsertion.Unwritable> unwritable = filled.unwritable();
		if (!unwritable.isEmpty()) {
			SecretInsertion.Unwritable first = unwritable.get(0);
			return new Result.Refused("the value of the secret " + first.secret() + " cannot be written in " + first.path() + ": " + first.reason());
		}
		return switch (TreeWriter.write(request(plan, directory, edited, filled), monitor)) {
			case TreeUpdate.Changes changes -> new Result.Written(changes, filled.missing());
			case TreeUpdate.Refused refused -> new Result.Refused(refused.reason());
		};
	}

	private static TreeRequest request(Plan plan, Path directory, TreeRequest.Edited edited, SecretInsertion filled) {
		return new TreeRequest(directory, plan.cluster(), SecretInsertion.withoutPlaceholders(filled.files()), path -> true, edited);
	}
}
