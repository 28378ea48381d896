package org.clusterwright.ui;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.preferences.IEclipsePreferences;
import org.eclipse.core.runtime.preferences.InstanceScope;
import org.osgi.service.prefs.BackingStoreException;

/** The user's choices under Preferences &gt; Clusterwright. Safe to call from any thread. */
public final class Preferences {
	public static final String NODE = "org.clusterwright.ui";
	public static final String STACK = "default.stack";
	public static final String DOMAIN = "default.domain";
	public static final String DESIGN_FOLDER = "folder.designs";
	public static final String OUTPUT_FOLDER = "folder.output";
	public static final String SECRETS_FILE = "secrets.file";
	public static final String FORMAT_ON_SAVE = "formatOnSave";
	/** Codes separated by spaces, or {@link #ALL}. */
	public static final String HIDDEN_NOTES = "notes.hidden";
	public static final String ALL = "*";

	private Preferences() {
	}

	public static IEclipsePreferences node() {
		return InstanceScope.INSTANCE.getNode(NODE);
	}

	public static void save() {
		try {
			node().flush();
		} catch (BackingStoreException e) {
			ILog.of(Preferences.class).error("Cannot save the preferences", e);
		}
	}

	/** The stack to propose for a new design. */
	public static Optional<StackName> stack() {
		return text(STACK).flatMap(StackName::of);
	}

	/** The DNS domain to propose for a new design. */
	public static Optional<String> domain() {
		return text(DOMAIN);
	}

	/** Where new designs are saved. */
	public static Optional<Path> designFolder() {
		return path(DESIGN_FOLDER);
	}

	/** Where generated files and bundles go; absent means next to the design. */
	public static Optional<Path> outputFolder() {
		return path(OUTPUT_FOLDER);
	}

	/** The secrets file for designs that have not used one yet. */
	public static Optional<Path> secretsFile() {
		return path(SECRETS_FILE);
	}

	public static boolean formatOnSave() {
		return node().getBoolean(FORMAT_ON_SAVE, false);
	}

	public static List<String> hiddenNotes() {
		return text(HIDDEN_NOTES).map(codes -> List.of(codes.split(" "))).orElse(List.of());
	}

	/** Errors and warnings are always shown. */
	public static boolean shows(Finding finding) {
		return finding.severity() != Severity.INFO || hiddenNotes().stream().noneMatch(code -> code.equals(ALL) || code.equals(finding.code().id()));
	}

	private static Optional<String> text(String key) {
		return Optional.of(node().get(key, "").strip()).filter(value -> !value.isEmpty());
	}

	private static Optional<Path> path(String key) {
		try {
			return text(key).map(Path::of).filter(Path::isAbsolute);
		} catch (InvalidPathException e) {
			return Optional.empty();
		}
	}
}
