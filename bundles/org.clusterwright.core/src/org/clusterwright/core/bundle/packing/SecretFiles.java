package org.clusterwright.core.bundle.packing;

import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Passwords;
import org.clusterwright.formats.TracedSpan;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.model.secrets.RawSecrets;
import org.clusterwright.model.secrets.SecretContent;

/** Tells which generated files have a key or a password written out. A placeholder is neither. */
public final class SecretFiles {
	private static final int OTHERS = 07;

	private SecretFiles() {
	}

	/** Whether its own text has one for sure, or the design calls it private. */
	public static boolean isSecret(NativeFile file) {
		boolean isDeclared = file.access().mode().filter(mode -> (mode & OTHERS) == 0).isPresent()
				&& file.secrets().isEmpty();
		return isDeclared || file.isWithheld() || hasOwnLiteral(file);
	}

	/** Whether the text that the design gives it has one for sure. */
	public static boolean hasOwnLiteral(NativeFile file) {
		return file.content().spans().stream()
				.anyMatch(span -> span.origin().element() instanceof Raw raw && RawSecrets.holdsLiteral(raw));
	}

	/** Also where a name or a value only looks like one: sealing a file too many does no harm. */
	public static boolean mayBeSecret(NativeFile file) {
		// The CIB has a password's name apart from its value, so the name alone tells nothing.
		boolean hasNamed = file.keepsPlaceholders() ? !PasswordFinder.inFile("", file.content().text()).isEmpty()
				: Passwords.literalIn(file.content(), file.syntax());
		return hasNamed || isSecret(file) || SecretContent.holdsSecret(commandsAndOptions(file));
	}

	public static boolean mayBeIn(Plan plan) {
		return plan.trees().stream().flatMap(tree -> tree.files().stream()).anyMatch(SecretFiles::mayBeSecret);
	}

	/** The author's values that have room for a login in them, each on a line. */
	private static String commandsAndOptions(NativeFile file) {
		StringBuilder values = new StringBuilder();
		for (TracedSpan span : file.content().spans()) {
			if (span.origin() instanceof Origin.Set && !(span.origin().element() instanceof Raw)) {
				String value = file.content().text().substring(span.start(), span.end());
				if (value.contains(" ") || value.contains("@") || value.contains("=") || value.contains("://")) {
					values.append(value).append('\n');
				}
			}
		}
		return values.toString();
	}
}
